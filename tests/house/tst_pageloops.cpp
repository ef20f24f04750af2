// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

//! Whether \a source asks a LetterReader for a page, or gets one from a broker.
bool usesLetterReader(const QString &source)
{
    static const QRegularExpression call(uR"(\bnextPacked\(|co_await [\w>.-]*[rR]eader->next\(\))"
                                         uR"(|(?:[bB]roker|[cC]lient|[sS]ession)(?:\(\))?(?:->|\.)read\()"
                                         uR"(|\b(?:read|makeReader)\([^;]*ReadAhead::)"_s);
    return source.contains(call);
}

} // namespace

class PageLoopsTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void callsAreRecognised()
    {
        QVERIFY(usesLetterReader(u"auto page = co_await pass->reader->next();"_s));
        QVERIFY(usesLetterReader(u"auto pass = context->broker()->read(query, ahead);"_s));
        QVERIFY(usesLetterReader(u"auto pass = read(query,\n ReadAhead::None);"_s));
        QVERIFY(!usesLetterReader(u"co_await scan.next(); reader.next(); file.read(4);"_s));
    }

    void otherCodeReadsThroughDlqScan()
    {
        const QStringList allowed{
            u"models/brokers/dlqscan.cpp"_s,
            u"models/brokers/failures/failurereader.cpp"_s,
            u"models/brokers/letterreader.cpp"_s,
            u"models/brokers/markhandled.cpp"_s,
            u"models/brokers/queen/queenmergedreader.cpp"_s,
            u"models/brokers/sourceresolver.cpp"_s,
            u"models/messages/list/letterloader.cpp"_s,
        };
        const QDir root(QStringLiteral(DLO_SOURCE_DIR));
        QStringList found;
        for (const auto &top : {u"app"_s, u"models"_s, u"views"_s}) {
            for (QDirIterator it(root.filePath(top), {u"*.cpp"_s}, QDir::Files, QDirIterator::Subdirectories);
                 it.hasNext();) {
                QFile file(it.next());
                QVERIFY(file.open(QIODevice::ReadOnly));
                if (usesLetterReader(QString::fromUtf8(file.readAll())))
                    found += root.relativeFilePath(file.fileName());
            }
        }
        found.sort();
        QVERIFY2(found == allowed, qPrintable(found.join(u'\n')));
    }
};

QTEST_GUILESS_MAIN(PageLoopsTest)
#include "tst_pageloops.moc"
