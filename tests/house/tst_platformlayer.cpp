// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

//! System headers and conditional compilation stay in the system folders of models/base/platform.
class TestPlatformLayer : public QObject
{
    Q_OBJECT

    //! The system headers that \a text includes, and the extensions that it uses through standard headers.
    static QStringList systemUses(const QString &text)
    {
        // Most headers of Qt and the C++ library have no suffix. Any other that is not of a known library is the
        // system's.
        static const QRegularExpression use(
            uR"(^\s*#\s*include\s*<(?!openssl/|rabbitmq-c/|librdkafka/|google/protobuf/|qt6keychain/|)"
            uR"((?:zlib|zstd|zstd_errors|lz4frame|snappy(?:-sinksource)?|qdrawutil)\.h>))"
            uR"((?:[^>]+\.h|csignal)>|\b(?:__int128\b|(?:gmtime_r|localtime_r|timegm|setenv|fileno|strcasecmp)\([^)]))"
            uR"(|^\s*#\s*(?:if|include\s*(?:<Qt?DBus|\x22base/platform/\w+/)))"_s,
            QRegularExpression::MultilineOption);
        QStringList found;
        for (const auto &match : use.globalMatch(text))
            found << match.captured().trimmed();
        return found;
    }

private Q_SLOTS:
    void recognizesSystemUses_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<bool>("isSystem");
        QTest::newRow("POSIX") << u"#include <unistd.h>"_s << true;
        QTest::newRow("in a folder") << u"#  include <sys/stat.h>"_s << true;
        QTest::newRow("signals") << u"#include <csignal>"_s << true;
        QTest::newRow("Windows") << u"#include <windows.h>"_s << true;
        QTest::newRow("extension") << u"gmtime_r(&now, &parts);"_s << true;
        QTest::newRow("conditional") << u"#ifdef Q_OS_WIN"_s << true;
        QTest::newRow("D-Bus") << u"#include <QDBusConnection>"_s << true;
        QTest::newRow("one system's") << u"#include \"base/platform/windows/win32.h\""_s << true;
        QTest::newRow("standard") << u"#include <cerrno>"_s << false;
        QTest::newRow("Qt") << u"#include <QFile>"_s << false;
        QTest::newRow("library") << u"#include <openssl/evp.h>"_s << false;
        QTest::newRow("ours") << u"#include \"base/platform/files.h\""_s << false;
    }

    void recognizesSystemUses()
    {
        QFETCH(QString, line);
        QFETCH(bool, isSystem);
        QCOMPARE(!systemUses(line).isEmpty(), isSystem);
    }

    void onlyTheLayerUsesTheSystem()
    {
        const QDir root(QStringLiteral(DLO_SOURCE_DIR));
        bool sawLayer = false;
        for (const auto &top : {u"app"_s, u"models"_s, u"views"_s}) {
            QDirIterator files(root.filePath(top), {u"*.h"_s, u"*.cpp"_s}, QDir::Files, QDirIterator::Subdirectories);
            while (files.hasNext()) {
                QFile file(files.next());
                QVERIFY(file.open(QIODevice::ReadOnly));
                const auto uses = systemUses(QString::fromUtf8(file.readAll()));
                const auto name = root.relativeFilePath(file.fileName());
                if (name.startsWith("models/base/platform/linux/"_L1)
                    || name.startsWith("models/base/platform/windows/"_L1))
                    sawLayer |= !uses.isEmpty();
                else
                    QVERIFY2(uses.isEmpty(), qPrintable(name + u": "_s + uses.join(u", "_s)));
            }
        }
        QVERIFY(sawLayer);
    }
};

QTEST_GUILESS_MAIN(TestPlatformLayer)
#include "tst_platformlayer.moc"
