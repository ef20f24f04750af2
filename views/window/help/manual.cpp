// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/help/manual.h"

#include <QDir>
#include <QDirIterator>
#include <QGuiApplication>
#include <QHash>
#include <QImage>
#include <QRegularExpression>
#include <QTextBlock>
#include <QTextDocument>
#include <QTextTable>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::manual {

namespace {

constexpr auto resourceRoot = ":/manual/"_L1;

std::unique_ptr<QTextDocument> parsePage(const QString &page)
{
    auto document = std::make_unique<QTextDocument>();
    document->setUndoRedoEnabled(false);
    if (QFile file(resource(page)); file.open(QIODevice::ReadOnly))
        document->setMarkdown(QString::fromUtf8(file.readAll()));
    return document;
}

//! \a used counts the anchors of the page so far; a repeated heading gets a number.
QString anchorFor(const QString &heading, QHash<QString, int> &used)
{
    static const QRegularExpression punctuation(u"[^\\w\\- ]"_s, QRegularExpression::UseUnicodePropertiesOption);
    const QString anchor = heading.toLower().remove(punctuation).replace(u' ', u'-');
    const int before = used[anchor]++;
    return before == 0 ? anchor : anchor + u'-' + QString::number(before);
}

struct Section
{
    Entry entry;
    QString text;
};

QList<Section> sectionsOf(const QString &page)
{
    const auto document = parsePage(page);
    QList<Section> sections;
    QHash<QString, int> used;
    for (QTextBlock block = document->begin(); block.isValid(); block = block.next()) {
        if (block.blockFormat().headingLevel() > 0) {
            const QString anchor = anchorFor(block.text(), used);
            sections.append({sections.isEmpty()
                                 ? Entry{{page, {}}, block.text()}
                                 : Entry{{page, anchor}, sections.first().entry.title + u" › "_s + block.text()},
                             {}});
        } else if (!sections.isEmpty()) {
            sections.last().text += block.text() + u'\n';
        }
    }
    return sections;
}

void formatHeadings(QTextDocument &document)
{
    QHash<QString, int> used;
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        if (block.blockFormat().headingLevel() == 0)
            continue;
        QTextCursor cursor(block);
        QTextBlockFormat spacing;
        spacing.setTopMargin(block == document.begin() ? 0 : 18);
        spacing.setBottomMargin(6);
        cursor.mergeBlockFormat(spacing);
        cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor);
        QTextCharFormat anchor;
        anchor.setAnchor(true);
        anchor.setAnchorNames({anchorFor(block.text(), used)});
        cursor.mergeCharFormat(anchor);
    }
}

void formatTables(QTextDocument &document, const QColor &rule)
{
    for (QTextFrame *frame : document.rootFrame()->childFrames()) {
        if (auto *table = qobject_cast<QTextTable *>(frame)) {
            QTextTableFormat format = table->format();
            format.setBorder(1);
            format.setBorderCollapse(true);
            format.setBorderBrush(rule);
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setCellPadding(4);
            format.setTopMargin(6);
            format.setBottomMargin(6);
            table->setFormat(format);
        }
    }
}

//! Points each image at its resource, and keeps it within the page's width.
void formatImages(QTextDocument &document, const QString &page)
{
    QTextCursor cursor(&document);
    while (!(cursor = document.find(QString(QChar::ObjectReplacementCharacter), cursor)).isNull()) {
        QTextImageFormat image = cursor.charFormat().toImageFormat();
        if (!image.isValid())
            continue;
        const QString file = resource(resolve(page, image.name()).location.page);
        image.setName(u"qrc"_s + file);
        // QTextDocument scales without smoothing, so it gets the image at the size of a default window's page.
        constexpr int pageWidth = 700;
        const qreal scale = qGuiApp->devicePixelRatio();
        if (QImage picture(file); picture.width() > pageWidth) {
            picture = picture.scaledToWidth(qRound(pageWidth * scale), Qt::SmoothTransformation);
            picture.setDevicePixelRatio(scale);
            document.addResource(QTextDocument::ImageResource, QUrl(image.name()), picture);
        }
        image.setMaximumWidth(QTextLength(QTextLength::PercentageLength, 100));
        cursor.setCharFormat(image);
    }
}

} // namespace

QStringList pages()
{
    static const QStringList order{
        u"docs/guide/README.md"_s,
        u"docs/guide/connecting.md"_s,
        u"docs/guide/watching.md"_s,
        u"docs/guide/finding.md"_s,
        u"docs/guide/repairing.md"_s,
        u"docs/guide/redriving.md"_s,
        u"docs/guide/recovering.md"_s,
        u"docs/guide/searching.md"_s,
        u"docs/guide/sharing.md"_s,
        u"docs/guide/team.md"_s,
        u"docs/guide/window.md"_s,
        u"docs/reference/README.md"_s,
        u"docs/reference/install.md"_s,
        u"docs/reference/connections.md"_s,
        u"CHANGELOG.md"_s,
        u"docs/reference/searching.md"_s,
        u"docs/reference/payloads.md"_s,
        u"docs/reference/redrive.md"_s,
        u"docs/reference/recovery.md"_s,
        u"docs/reference/monitoring.md"_s,
        u"docs/reference/team.md"_s,
        u"docs/reference/brokers/queen.md"_s,
        u"docs/reference/brokers/kafka.md"_s,
        u"docs/reference/brokers/rabbitmq.md"_s,
        u"docs/reference/brokers/sqs.md"_s,
        u"docs/reference/brokers/ezgh.md"_s,
        u"docs/reference/practice-broker.md"_s,
        u"docs/reference/command-line.md"_s,
        u"docs/reference/scripting.md"_s,
        u"docs/reference/findings.md"_s,
        u"docs/reference/failure-reasons.md"_s,
        u"docs/reference/file-formats.md"_s,
        u"docs/reference/limits.md"_s,
        u"docs/reference/heuristics.md"_s,
        u"docs/reference/glossary.md"_s,
    };
    QStringList others;
    for (QDirIterator it(resourceRoot, {u"*.md"_s}, QDir::Files, QDirIterator::Subdirectories); it.hasNext();) {
        if (const QString page = it.next().sliced(resourceRoot.size()); !order.contains(page))
            others.append(page);
    }
    others.sort();
    return order + others;
}

QString resource(const QString &path)
{
    return resourceRoot + path;
}

Link resolve(const QString &fromPage, const QString &href)
{
    const QUrl url(href);
    if (!url.isRelative() || !url.host().isEmpty())
        return {Link::Kind::External, {href, {}}};
    const QString path
        = url.path().isEmpty() ? fromPage : QDir::cleanPath(QFileInfo(fromPage).path() + u'/' + url.path());
    const bool bundled = path.endsWith(".md"_L1) && QFile::exists(resource(path));
    return {bundled ? Link::Kind::Page : Link::Kind::SourceFile, {path, url.fragment()}};
}

QList<Entry> search(const QString &query)
{
    static const QList<Section> all = [] {
        QList<Section> sections;
        for (const QString &page : pages())
            sections += sectionsOf(page);
        return sections;
    }();
    const QStringList words = query.simplified().split(u' ', Qt::SkipEmptyParts);
    const auto matches = [&words](const QString &text) {
        return std::ranges::all_of(words,
                                   [&](const QString &word) { return text.contains(word, Qt::CaseInsensitive); });
    };
    QList<Entry> inHeading;
    QList<Entry> inText;
    for (const auto &[entry, text] : all) {
        if (words.isEmpty() ? entry.location.anchor.isEmpty() : matches(entry.title))
            inHeading.append(entry);
        else if (!words.isEmpty() && matches(entry.title + u'\n' + text))
            inText.append(entry);
    }
    return inHeading + inText;
}

std::unique_ptr<QTextDocument> render(const QString &page, const QColor &rule)
{
    auto document = parsePage(page);
    document->setDocumentMargin(16);
    formatHeadings(*document);
    formatTables(*document, rule);
    formatImages(*document, page);
    return document;
}

} // namespace dlo::manual
