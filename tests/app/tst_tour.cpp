// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QDir>
#include <QImage>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

//! Runs the built program's tour.
class TestTour : public QObject
{
    Q_OBJECT

    //! The value of the line "name: value", or -1.
    static int figure(const QByteArray &output, const QString &name)
    {
        const QRegularExpression line(u"^%1: (\\d+)$"_s.arg(name), QRegularExpression::MultilineOption);
        const auto match = line.match(QString::fromUtf8(output));
        return match.hasMatch() ? match.captured(1).toInt() : -1;
    }

private Q_SLOTS:
    void performs_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<bool>("deletesLiveMessages"); // so Review all leaves the routine out
        if (qEnvironmentVariable("DLO_TEST_SLOW") != u"1") {
            QTest::newRow("light") << QStringList{} << false;
            return;
        }
        QTest::newRow("Queen C++ 0.15") << QStringList{u"--profile"_s, u"cpp-0.15"_s} << true;
        QTest::newRow("Queen 1.6, dark") << QStringList{u"--profile"_s, u"pg-1.6"_s, u"--dark"_s} << false;
    }
    void performs()
    {
        QFETCH(QStringList, arguments);
        QFETCH(bool, deletesLiveMessages);
        const QTemporaryDir folder;
        QProcess program;
        program.setProcessChannelMode(QProcess::MergedChannels);
        program.start(QStringLiteral(DLO_PROGRAM), QStringList{u"--tour"_s, folder.path()} + arguments);
        const bool finished = program.waitForFinished(900'000);
        const auto output = program.readAll();
        const QByteArray end = output.right(3000); // Qt Test cuts long messages
        QVERIFY2(finished, end.constData());
        QVERIFY2(program.exitStatus() == QProcess::NormalExit && program.exitCode() == 0, end.constData());
        QVERIFY2(!output.contains("FAILED") && output.contains("Tour passed"), output.constData());
        QVERIFY2(!output.contains("QObject::") && !output.contains("qt.core"),
                 output.constData()); // no warning of Qt's either

        QVERIFY2(output.contains("ok: 73 messages arrived once each"), output.constData());
        QVERIFY2(output.contains("ok: 14 messages arrived once each"), output.constData());
        QCOMPARE(figure(output, u"review_warnings"_s), 0);
        QCOMPARE_GE(figure(output, u"review_words"_s), 20);
        QCOMPARE_LE(figure(output, u"review_words"_s), 70);
        // Exactly, so that a counter which misses events fails too.
        QCOMPARE(figure(output, u"incident_clicks"_s), 4);
        QCOMPARE(figure(output, u"incident_dialogs"_s), 1);
        QCOMPARE(output.contains("ok: it leaves all of them out"), deletesLiveMessages);
        if (!deletesLiveMessages) {
            QCOMPARE(figure(output, u"routine_warnings"_s), 0);
            QCOMPARE(figure(output, u"routine_clicks"_s), 2);
            QCOMPARE(figure(output, u"routine_dialogs"_s), 1);
        }
        QCOMPARE_LE(figure(output, u"menu_items"_s), 66);
        QCOMPARE_GE(figure(output, u"visible_rows"_s), 15);
        QCOMPARE_GE(figure(output, u"editor_lines"_s), 25);

        const auto pictures = QDir(folder.path()).entryList({u"*.png"_s}, QDir::Files);
        QCOMPARE(pictures.size(), deletesLiveMessages ? 23 : 24);
        for (const auto &name : pictures) {
            const QImage picture(folder.filePath(name));
            if (name.contains("overview-"_L1))
                QVERIFY2(picture.width() >= 1024 && picture.height() >= 700, qPrintable(name));
            else
                QCOMPARE(picture.size(), QSize(1366, 768));
        }
    }

    void saysWhyItCannotStart()
    {
        QProcess program;
        program.start(QStringLiteral(DLO_PROGRAM), {u"--nonsense"_s});
        QVERIFY(program.waitForFinished());
        QCOMPARE(program.exitCode(), 2);
        QVERIFY(program.readAllStandardError().contains("nonsense"));
    }
};

QTEST_GUILESS_MAIN(TestTour)
#include "tst_tour.moc"
