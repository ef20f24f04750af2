// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/savedfixes.h"
#include "support/await.h"
#include "support/system.h"

#include <QDir>
#include <QSignalSpy>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

class SavedFixesTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;

    [[nodiscard]] QString path() const { return m_dir->filePath(u"data/fixes.json"_s); }
    static QByteArray bytesOf(const QString &name)
    {
        QFile file(name);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static QString storedFile() { return QStringLiteral(DLO_TEST_DATA "/fixes/fixes-1.json"); }
    [[nodiscard]] bool put(const QByteArray &bytes) const
    {
        QFile file(path());
        return QDir(m_dir->path()).mkpath(u"data"_s) && file.open(QIODevice::WriteOnly)
            && file.write(bytes) == bytes.size();
    }
    static SavedFix fix(const QString &name, const QString &cause = u"timeout"_s, bool decrypted = false)
    {
        const ChangeSpecification patch{.steps = {step::Merge{"{\"p\": 1.10}"}}, .decrypted = decrypted};
        return {.name = name, .queue = u"orders"_s, .cause = cause, .change = Change::of(patch).value()};
    }
    static QString namesOf(const std::vector<SavedFix> &fixes)
    {
        QStringList names;
        for (const SavedFix &each : fixes)
            names << each.name;
        return names.join(u',');
    }
    template <typename T>
    static QString codeOf(const Result<T> &result)
    {
        return result ? u"ok"_s : result.error().code.text();
    }

private Q_SLOTS:
    void init() { m_dir = std::make_unique<QTemporaryDir>(); }

    void areFoundByCauseAfterARestart()
    {
        SavedFixes first(path());
        QVERIFY(await(first.load()));
        QVERIFY(!QFile::exists(path()));
        for (const SavedFix &each : {fix(u"a"_s), fix(u"b"_s, u"\"other\"\n"_s), fix(u"c"_s)})
            QVERIFY(await(first.save(each)));
        QVERIFY(test::isPrivate(path()));

        SavedFixes second(path());
        const QSignalSpy changed(&second, &SavedFixes::changed);
        QVERIFY(await(second.load()));
        QVERIFY(await(second.load()));
        QCOMPARE(changed.size(), 1);
        QVERIFY(second.fixes() == first.fixes());
    }

    void namesAreUnique()
    {
        SavedFixes fixes(path());
        QVERIFY(await(fixes.save(fix(u" a "_s))));
        QVERIFY(await(fixes.save(fix(u"b"_s))));
        QCOMPARE(codeOf(await(fixes.save(fix(u"a"_s, u"new"_s)))), u"fix-name-taken"_s);
        QCOMPARE(codeOf(await(fixes.save(fix(u" "_s)))), u"fix-name-invalid"_s);
        QCOMPARE(codeOf(await(fixes.remove(u"x"_s))), u"fix-not-found"_s);
        QCOMPARE(namesOf(SavedFixesFile(path()).read().value()), u"a,b"_s);

        QVERIFY(await(fixes.save(fix(u"a"_s, u"new"_s), {.replace = true})));
        QVERIFY(await(fixes.remove(u"b"_s)));
        QVERIFY(fixes.fixes() == std::vector{fix(u"a"_s, u"new"_s)});
        QVERIFY(await(fixes.remove(u"a"_s)));
        QVERIFY(SavedFixesFile(path()).read().value().empty());
    }

    void decryptedValuesAreSavedOnlyOnRequest()
    {
        const SavedFixesFile file(path());
        QCOMPARE(codeOf(file.save(fix(u"a"_s, {}, true))), u"fix-decrypted"_s);
        QVERIFY(!QFile::exists(path()));
        QVERIFY(file.save(fix(u"a"_s, {}, true), {.decrypted = true}));
        QVERIFY(file.read().value().at(0).change.specification().decrypted);
    }

    void twoWritersLoseNothing()
    {
        std::vector<QCoro::Task<Result<void>>> saving;
        {
            SavedFixes one(path());
            SavedFixes other(path());
            for (int i = 0; i < 4; ++i) {
                saving.push_back(one.save(fix(u"one %1"_s.arg(i))));
                saving.push_back(other.save(fix(u"other %1"_s.arg(i))));
            }
        }
        QCOMPARE(SavedFixesFile(path()).read().value().size(), size_t(8));
        for (auto &task : saving)
            QVERIFY(QStringList({u"ok"_s, u"closed"_s}).contains(codeOf(await(std::move(task)))));
    }

    void version1IsReadAndWritten()
    {
        const auto fixes = SavedFixesFile(storedFile()).read().value();
        QCOMPARE(namesOf(fixes), u"Version 7 \u2192 3,Gr\u00f6\u00dfe"_s);
        QCOMPARE(fixes[0].queue, u"orders"_s);
        QCOMPARE(fixes[0].cause, u"unknown payload version <n>"_s);
        QCOMPARE(fixes[0].change.apply("{\"version\":7}").value().bytes, "{\"version\":3}");
        for (const SavedFix &each : fixes)
            QVERIFY(SavedFixesFile(path()).save(each, {.decrypted = true}));
        QCOMPARE(bytesOf(path()), bytesOf(storedFile()));
    }

    void asOtherEditorsSaveIt_data()
    {
        const QByteArray stored = bytesOf(storedFile());
        const auto marked = [&](QStringConverter::Encoding encoding) -> QByteArray {
            return QStringEncoder(encoding, QStringConverter::Flag::WriteBom)(QString::fromUtf8(stored));
        };
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("CRLF") << QByteArray(stored).replace("\n", "\r\n");
        QTest::newRow("tabs") << QByteArray(stored).replace("\n  ", "\n\t");
        QTest::newRow("one line") << QByteArray(stored).replace("\n", "");
        QTest::newRow("blank lines") << QByteArray("\n\n" + stored + " \n\n");
        QTest::newRow("escapes") << QByteArray(stored).replace("\xc3\xb6", "\\u00f6").replace("/", "\\/");
        QTest::newRow("UTF-8 with a mark") << marked(QStringConverter::Utf8);
        QTest::newRow("UTF-16LE") << marked(QStringConverter::Utf16LE);
        QTest::newRow("UTF-16BE") << marked(QStringConverter::Utf16BE);
    }
    void asOtherEditorsSaveIt()
    {
        QFETCH(const QByteArray, bytes);
        QVERIFY(put(bytes));
        const auto fixes = SavedFixesFile(path()).read();
        QCOMPARE(codeOf(fixes), u"ok"_s);
        QVERIFY(*fixes == SavedFixesFile(storedFile()).read().value());
    }

    void anUnreadableFileIsNeverWritten_data()
    {
        const QByteArray stored = bytesOf(storedFile());
        const auto with = [&](const char *from, const char *to) { return QByteArray(stored).replace(from, to); };
        const QString damaged = u"fixes-damaged"_s;
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("code");
        QTest::newRow("empty") << QByteArray() << damaged;
        QTest::newRow("cut") << stored.first(stored.size() / 2) << damaged;
        QTest::newRow("array") << "[]"_ba << damaged;
        QTest::newRow("other format") << with("office/fixes", "office/plan") << damaged;
        QTest::newRow("Latin-1") << with("\xc3\xb6", "\xf6") << damaged;
        QTest::newRow("Latin-1 after a mark") << with("\xc3\xb6", "\xf6").prepend("\xef\xbb\xbf") << damaged;
        QTest::newRow("version as text") << with("\"version\": 1", "\"version\": \"1\"") << damaged;
        QTest::newRow("unknown member") << with("\"queue\":", "\"note\": 1, \"queue\":") << damaged;
        QTest::newRow("member twice") << with("\"queue\":", "\"queue\": \"q\", \"queue\":") << damaged;
        QTest::newRow("wrong type") << with("\"orders\"", "null") << damaged;
        QTest::newRow("name twice") << with("Gr\xc3\xb6\xc3\x9f"
                                            "e",
                                            "Version 7 \xe2\x86\x92 3")
                                    << damaged;
        QTest::newRow("invalid patch") << with("replace", "swap") << damaged;
        QTest::newRow("newer file") << with("\"version\": 1", "\"version\": 2, \"x\": 1") << u"fixes-newer"_s;
        QTest::newRow("newer change") << with("\"version\":2", "\"version\":7") << u"fixes-newer"_s;
    }
    void anUnreadableFileIsNeverWritten()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, code);
        QVERIFY(put(bytes));
        SavedFixes fixes(path());
        const auto loaded = await(fixes.load());
        QCOMPARE(codeOf(loaded), code);
        const QString said = loaded.error().serverText;
        QVERIFY(said.contains(path()));
        QVERIFY2(said.contains(", column "_L1) || bytes.isEmpty() || code == "fixes-newer"_L1, qPrintable(said));
        QCOMPARE(codeOf(await(fixes.save(fix(u"a"_s)))), code);
        QCOMPARE(codeOf(await(fixes.remove(u"a"_s))), code);
        QCOMPARE(bytesOf(path()), bytes);
    }

    void aFolderInItsPlaceIsReported()
    {
        QVERIFY(QDir().mkpath(path()));
        QCOMPARE(codeOf(SavedFixesFile(path()).save(fix(u"a"_s))), u"fixes-unreadable"_s);
    }
};

QTEST_GUILESS_MAIN(SavedFixesTest)
#include "tst_savedfixes.moc"
