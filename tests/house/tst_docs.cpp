// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

QString inProject(const QString &path)
{
    return QStringLiteral(DLO_SOURCE_DIR "/") + path;
}

//! Empty if there is no such file.
QString textOf(const QString &path)
{
    QFile file(path);
    return file.open(QFile::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

QStringList filesBelow(const QStringList &folders, const QStringList &patterns)
{
    QStringList files;
    for (const QString &folder : folders) {
        for (QDirIterator it(inProject(folder), patterns, QDir::Files, QDirIterator::Subdirectories); it.hasNext();)
            files.append(it.next());
    }
    return files;
}

QStringList allPages()
{
    QStringList pages = filesBelow({u"app"_s, u"docs"_s, u"models"_s, u"packaging"_s, u"views"_s}, {u"*.md"_s});
    for (const QFileInfo &page : QDir(inProject({})).entryInfoList({u"*.md"_s}, QDir::Files))
        pages.append(page.filePath());
    return pages;
}

//! Counts as wc -w does.
qsizetype wordCount(const QString &text)
{
    return text.simplified().split(u' ', Qt::SkipEmptyParts).size();
}

} // namespace

class DocsTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void linksLeadToFiles()
    {
        const QRegularExpression link(u"(?:\\]\\(|src=\")([^\\s:#)\"]+)[#)\"]"_s);
        int links = 0;
        for (const QString &page : allPages()) {
            for (const auto &match : link.globalMatch(textOf(page))) {
                QVERIFY2(QFileInfo(page).dir().exists(match.captured(1)),
                         qPrintable(page + u": "_s + match.captured(1)));
                ++links;
            }
        }
        QCOMPARE_GT(links, 50);
    }

    void theGuideStaysShort()
    {
        qsizetype words = 0;
        for (const QString &page : filesBelow({u"docs/guide"_s}, {u"*.md"_s}))
            words += wordCount(textOf(page));
        QCOMPARE_GT(words, 1000);
        QCOMPARE_LE(words, 6000);
    }

    void theReadmeStaysShort() { QCOMPARE_LE(wordCount(textOf(inProject(u"README.md"_s))), 900); }

    //! A page name in lower case is a protocol note, or a path from the top of the project.
    void commentsCiteExistingSections()
    {
        const QRegularExpression citation(uR"(\b([a-z][a-z0-9./-]*\.md)\b(?:,? (?:section )?(\d+(?:\.\d+)?)\b)?)"_s);
        const QString protocols = u"docs/development/protocols/"_s;
        int sections = 0;
        for (const QString &source : filesBelow({u"app"_s, u"models"_s, u"views"_s}, {u"*.h"_s, u"*.cpp"_s})) {
            for (const auto &match : citation.globalMatch(textOf(source))) {
                const QString name = match.captured(1);
                const QString page = textOf(inProject(name.contains(u'/') ? name : protocols + name));
                const QString where = source + u": "_s + match.captured();
                QVERIFY2(!page.isEmpty(), qPrintable(where));
                if (!match.hasCaptured(2))
                    continue;
                const QRegularExpression heading(u"(?m)^#+ "_s + QRegularExpression::escape(match.captured(2))
                                                 + u"[. ]"_s);
                QVERIFY2(page.contains(heading), qPrintable(where));
                ++sections;
            }
        }
        QCOMPARE_GT(sections, 100);
    }
};

QTEST_GUILESS_MAIN(DocsTest)
#include "tst_docs.moc"
