// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/plainlabel.h"
#include "views/window/help/manualwindow.h"

#include <QAbstractTextDocumentLayout>
#include <QAction>
#include <QDir>
#include <QDirIterator>
#include <QLineEdit>
#include <QListWidget>
#include <QScrollBar>
#include <QTest>
#include <QTextBlock>
#include <QTextBrowser>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

QList<QTextCharFormat> formatsOf(const QTextDocument &document)
{
    QList<QTextCharFormat> formats;
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        for (const QTextLayout::FormatRange &range : block.textFormats())
            formats.append(range.format);
    }
    return formats;
}

QStringList anchorsOf(const QString &page)
{
    QStringList anchors;
    for (const QTextCharFormat &format : formatsOf(*manual::render(page, Qt::gray)))
        anchors += format.anchorNames();
    return anchors;
}

QByteArray bytesOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class TestManual : public QObject
{
    Q_OBJECT

    const QDir m_source{QStringLiteral(DLO_SOURCE_DIR)};
    std::unique_ptr<QWidget> m_owner;
    ManualWindow *m_window = nullptr;

    QTextBrowser *text() { return m_window->findChild<QTextBrowser *>(u"manualText"_s); }
    QListWidget *list() { return m_window->findChild<QListWidget *>(u"manualPages"_s); }
    QString topLine() { return text()->cursorForPosition({40, 10}).block().text(); }
    void openWindow()
    {
        m_owner = std::make_unique<QWidget>();
        m_window = ManualWindow::open(m_owner.get());
        m_window->resize(700, 300);
        QVERIFY(QTest::qWaitForWindowActive(m_window));
        QTRY_COMPARE(m_window->page(), u"docs/guide/README.md"_s);
        QTRY_COMPARE(list()->count(), manual::pages().size());
    }

private Q_SLOTS:
    void cleanup() { m_owner.reset(); }

    void everyUserPageIsBundled()
    {
        QDirIterator it(m_source.filePath(u"docs"_s), {u"*.md"_s}, QDir::Files, QDirIterator::Subdirectories);
        QVERIFY(it.hasNext());
        while (it.hasNext()) {
            const QString page = m_source.relativeFilePath(it.next());
            QVERIFY2(manual::pages().contains(page) != page.startsWith("docs/development/"_L1), qPrintable(page));
        }
        for (const QString &page : manual::pages()) {
            const QByteArray bundled = bytesOf(manual::resource(page));
            QVERIFY2(!bundled.isEmpty() && bundled == bytesOf(m_source.filePath(page)), qPrintable(page));
        }
    }

    void everyLinkResolves()
    {
        QStringList broken;
        int anchors = 0;
        for (const QString &page : manual::pages()) {
            for (const QTextCharFormat &format : formatsOf(*manual::render(page, Qt::gray))) {
                if (format.isImageFormat() && QImage(format.toImageFormat().name().sliced(3)).isNull())
                    broken.append(page + u": "_s + format.toImageFormat().name());
                if (format.anchorHref().isEmpty())
                    continue;
                const auto [kind, to] = manual::resolve(page, format.anchorHref());
                const bool hasAnchor = kind == manual::Link::Kind::Page && !to.anchor.isEmpty();
                anchors += hasAnchor ? 1 : 0;
                if ((hasAnchor && !anchorsOf(to.page).contains(to.anchor))
                    || (kind == manual::Link::Kind::SourceFile && !m_source.exists(to.page)))
                    broken.append(page + u": "_s + format.anchorHref());
            }
        }
        QCOMPARE(broken.join(u", "_s), QString());
        QCOMPARE_GT(anchors, 5);
    }

    void linksAnchorsAndBack()
    {
        openWindow();
        QCOMPARE(ManualWindow::open(m_owner.get()), m_window);
        QVERIFY(!m_window->isModal());
        auto *back = m_window->findChild<QAction *>(u"manualBack"_s);
        QVERIFY(!back->isEnabled());
        Q_EMIT text()->anchorClicked(QUrl(u"window.md"_s));
        QTRY_COMPARE(m_window->page(), u"docs/guide/window.md"_s);
        Q_EMIT text()->anchorClicked(QUrl(u"#keyboard"_s));
        QTRY_COMPARE(topLine(), u"Keyboard"_s);
        const int position = text()->verticalScrollBar()->value();
        Q_EMIT text()->anchorClicked(QUrl(u"../reference/brokers/sqs.md"_s));
        QTRY_COMPARE(m_window->page(), u"docs/reference/brokers/sqs.md"_s);
        QCOMPARE(text()->verticalScrollBar()->value(), 0);
        QVERIFY(list()->currentItem()->text().contains(u"SQS"_s));
        QTest::keyClick(m_window, Qt::Key_Left, Qt::AltModifier);
        QTRY_COMPARE(m_window->page(), u"docs/guide/window.md"_s);
        QCOMPARE(text()->verticalScrollBar()->value(), position);
    }

    void linksOutOfTheManualAreOnlyNamed()
    {
        openWindow();
        QVERIFY(!text()->openLinks() && !text()->openExternalLinks());
        const auto *notice = m_window->findChild<QWidget *>(u"manualNotice"_s);
        for (const QString &href : {u"https://example.invalid/page.md"_s, u"../development/architecture.md"_s}) {
            const QString address = QString(href).replace("../"_L1, "docs/"_L1);
            Q_EMIT text()->anchorClicked(QUrl(href));
            QVERIFY(notice->isVisible());
            QVERIFY(std::ranges::any_of(notice->findChildren<PlainLabel *>(),
                                        [&](const PlainLabel *label) { return label->fullText().endsWith(address); }));
            QVERIFY(!m_window->findChild<QAction *>(u"manualBack"_s)->isEnabled());
        }
    }

    void searchFindsSections()
    {
        openWindow();
        auto *search = m_window->findChild<QLineEdit *>(u"manualSearch"_s);
        search->setText(u"PALETTE command"_s);
        QTRY_COMPARE(list()->item(0)->text(), u"The window › Command palette"_s);
        QTest::keyClick(search, Qt::Key_Return);
        QTRY_COMPARE(topLine(), u"Command palette"_s);
        QVERIFY(!text()->extraSelections().isEmpty());
        search->setText(u"xyzzy"_s);
        QTRY_COMPARE(list()->item(0)->text(), u"No matches."_s);
        QTest::keyClick(search, Qt::Key_Return);
        search->clear();
        QTRY_COMPARE(list()->count(), manual::pages().size());
    }
};

QTEST_MAIN(TestManual)
#include "tst_manual.moc"
