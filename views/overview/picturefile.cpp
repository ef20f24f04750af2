// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/picturefile.h"

#include "core/savefile.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QPainter>
#include <QPixmap>
#include <QSvgGenerator>
#include <QWidget>

using namespace Qt::StringLiterals;

namespace dlo::picturefile {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QByteArray svg(QWidget &widget)
{
    QBuffer buffer;
    QSvgGenerator generator;
    generator.setOutputDevice(&buffer);
    generator.setSize(widget.size());
    generator.setViewBox(widget.rect());
    generator.setResolution(widget.logicalDpiX()); // or letters in points come out in another size
    generator.setTitle(widget.windowTitle());
    QPainter painter(&generator);
    widget.render(&painter, {}, {}, QWidget::DrawWindowBackground | QWidget::DrawChildren);
    painter.end();
    return buffer.data();
}

QByteArray png(QWidget &widget)
{
    QBuffer buffer;
    return widget.grab().save(&buffer, "PNG") ? buffer.data() : QByteArray();
}

} // namespace

QStringList nameFilters()
{
    return {Tr::tr("PNG image (*.png)"), Tr::tr("SVG image (*.svg)")};
}

Result<void> save(QWidget &widget, const QString &file)
{
    const bool isSvg = file.endsWith(".svg"_L1, Qt::CaseInsensitive);
    const QByteArray picture = isSvg ? svg(widget) : png(widget);
    SaveFile out(file, FileAccess::Folder);
    if (!picture.isEmpty() && out.open(QIODevice::WriteOnly) && out.write(picture) == picture.size() && out.commit())
        return {};
    return fail({.kind = ErrorKind::Unavailable,
                 .code = u"picture-not-written"_s,
                 .serverText = out.errorString(),
                 .component = Component::File});
}

} // namespace dlo::picturefile
