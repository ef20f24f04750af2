// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthsaver.h"

#include "base/core/job.h"
#include "monitoring/depth/depthkeeper.h"
#include "views/common/dialogparts.h"
#include "views/common/text/visibletext.h"
#include "base/core/savefile.h"

#include <QBuffer>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QFuture>
#include <QWidget>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr qreal pictureScale = 2; //!< sharp also on screens with more pixels

//! Empty: written.
QString written(const QString &file, const QByteArray &bytes)
{
    SaveFile out(file, FileAccess::Folder);
    if (out.open(QIODevice::WriteOnly) && out.write(bytes) == bytes.size() && out.commit())
        return {};
    return out.errorString().isEmpty() ? u"?"_s : out.errorString();
}

QByteArray png(const QImage &image)
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    image.save(&buffer, "PNG");
    return bytes;
}

} // namespace

DepthSaver::DepthSaver(MakePicture picture, const QString &title, const QString &name, QWidget *parent)
    : QObject(parent)
    , m_picture(std::move(picture))
    , m_title(title)
    , m_name(name)
    , m_parent(parent)
{ }

DepthSaver::~DepthSaver()
{
    m_stop.request_stop();
}

void DepthSaver::ask(const Figures &figures)
{
    if (m_dialog) {
        m_dialog->activateWindow();
        return;
    }
    QFileDialog *dialog = saveFileDialog("depthFileDialog"_L1, m_title, m_parent);
    if (!m_folder.isEmpty())
        dialog->setDirectory(m_folder);
    QStringList filters{tr("PNG image (*.png)"), tr("SVG image (*.svg)")};
    if (figures.keeper)
        filters += tr("CSV data (*.csv)");
    dialog->setNameFilters(filters);
    dialog->setDefaultSuffix(u"png"_s);
    dialog->selectFile(m_name + u".png"_s);
    connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &filter) {
        const QString suffix = filter.section(u"*."_s, -1).chopped(1);
        dialog->setDefaultSuffix(suffix);
        const auto chosen = dialog->selectedFiles();
        if (!chosen.isEmpty())
            dialog->selectFile(QFileInfo(chosen.first()).completeBaseName() + u'.' + suffix);
    });
    connect(dialog, &QFileDialog::fileSelected, this, [this, figures](const QString &file) { save(file, figures); });
    m_dialog = dialog;
    dialog->open();
}

void DepthSaver::save(const QString &file, const Figures &figures)
{
    m_folder = QFileInfo(file).absolutePath();
    const QString suffix = QFileInfo(file).suffix().toLower();
    if (suffix == "csv"_L1 && figures.keeper)
        QCoro::connect(exportCsv(file, figures), this, [] { });
    else if (suffix == "svg"_L1)
        write(file, [bytes = m_picture().svg()] { return bytes; });
    else if (suffix == "png"_L1)
        write(file, [image = m_picture().image(pictureScale)] { return png(image); });
    else
        Q_EMIT failed(
            {tr("Could not save %1: unknown file format.").arg(visible(file)),
             figures.keeper ? tr("Use the extension .png, .svg or .csv.") : tr("Use the extension .png or .svg.")});
}

void DepthSaver::write(const QString &file, std::function<QByteArray()> bytes)
{
    onWorker([file, make = std::move(bytes)] {
        return written(file, make());
    }).then(this, [this, file](const QString &error) {
        if (error.isEmpty())
            Q_EMIT saved({tr("Image saved to %1.").arg(visible(QDir::toNativeSeparators(file))), {}});
        else
            Q_EMIT failed(
                {tr("Could not save the image to %1: %2").arg(visible(QDir::toNativeSeparators(file)), visible(error)),
                 tr("Fix the cause, or save elsewhere.")});
    });
}

QCoro::Task<void> DepthSaver::exportCsv(QString file, Figures figures)
{
    const QPointer<DepthSaver> self(this);
    const auto rows = co_await figures.keeper->exportCsv(figures.broker, figures.span.from, figures.span.to, file,
                                                         m_stop.get_token());
    if (!self)
        co_return;
    const QString shown = visible(QDir::toNativeSeparators(file));
    if (rows)
        Q_EMIT saved({tr("%Ln row(s) saved to %1.", nullptr, int(*rows)).arg(shown), {}});
    else if (rows.error().kind != ErrorKind::Cancelled)
        Q_EMIT failed({tr("Could not save the data to %1: %2").arg(shown, visible(rows.error().serverText)),
                       tr("Fix the cause, or save elsewhere.")});
}

} // namespace dlo
