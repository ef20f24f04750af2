// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/causeshare.h"
#include "triage/decisions/signaturemigration.h"
#include "monitoring/depth/failurehistory.h"
#include "support/loadedstore.h"

#include <QFile>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

#include <memory>
#include <ranges>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The notes, statuses, decisions and fixes that releases up to 0.4.0 have stored in files.
class TestDecisionMigration : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;
    const DecisionScope m_scope{.connections = {u"c"_s}, .broker = u"b"_s};

    static QByteArray bytesOf(const QString &name)
    {
        QFile file(name);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static QByteArray storedFixes() { return bytesOf(QStringLiteral(DLO_TEST_DATA "/fixes/fixes-1.json")); }
    [[nodiscard]] bool put(const QString &name, const QByteArray &bytes) const
    {
        QFile file(m_dir->filePath(name));
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size();
    }
    //! One entry of the queue "q", with further \a members.
    [[nodiscard]] bool putEntry(const QByteArray &key, const QByteArray &members) const
    {
        const QByteArray entry = R"({"connection":"c","by":"signature","queue":"q","key":"KEY",MEMBERS})";
        const QByteArray file = R"({"version":1,"notes":[],"queueNotes":[ENTRY]})";
        return put(u"group-notes.json"_s,
                   QByteArray(file).replace("ENTRY", entry).replace("KEY", key).replace("MEMBERS", members));
    }
    [[nodiscard]] std::unique_ptr<DecisionStore> loaded() const { return test::loadedStore(m_dir->path()); }
    [[nodiscard]] CauseShare shareOf(const QString &cause, const QStringList &otherNames = {}) const
    {
        const DecisionsByCause decisions = loaded()->decisions(m_scope).value(u"q"_s);
        return sharesOf({{MessageKind::ofType({}), 1, 1}}, {u"q"_s, decisions, cause, otherNames}).front();
    }

private Q_SLOTS:
    void init() { m_dir = std::make_unique<QTemporaryDir>(); }

    void theDecisionsOfRelease040AreAllThere()
    {
        const QByteArray stored = bytesOf(QStringLiteral(DLO_TEST_DATA "/fixes/group-notes-8131dd98.json"));
        QVERIFY(put(u"group-notes.json"_s, stored));
        const DecisionScope scope{.connections = {u"2e52ffa1-5b9c-42ba-8621-b91fc8e36bb9"_s},
                                  .broker = u"queen http://127.0.0.1:26664"_s};
        QStringList kinds;
        for (const Decision &decision : loaded()->decisions(scope).value(u"orders"_s) | std::views::join)
            kinds += decision.unreadable.isEmpty() ? QString(storedName(decision.kind)) : u"?"_s;
        kinds.sort();
        QCOMPARE(kinds.join(u' '), u"delete fix redrive wait wait wait"_s);
        QCOMPARE(loaded()->offeredFixes(scope).size(), 1U);
        const CauseNotes notes = loaded()->causeNotes(scope).ofQueue(u"orders"_s);
        QCOMPARE(notes.values(), (QList<CauseNote>{{u"fixture-note"_s, u"Billing team"_s, u"SHOP-10"_s}}));
        QCOMPARE(bytesOf(m_dir->filePath(u"group-notes.json"_s)), stored);
    }

    void itHappensOnce()
    {
        QVERIFY(putEntry("tv2|boom", R"("note":"old")") && put(u"fixes.json"_s, storedFixes()));
        QCOMPARE(loaded()->fixes().size(), 2U);
        loaded()->setNotes(m_scope, {{{u"signature"_s, "tv2|boom", u"q"_s}, {}}});
        loaded()->removeFix(u"Größe"_s);
        QVERIFY(loaded()->causeNotes(m_scope).isEmpty());
        QCOMPARE(loaded()->fixes().size(), 1U);
    }

    void signaturesAreConvertedOnceTheirMessagesAreRead()
    {
        QVERIFY(putEntry("tHTTP %3Cn%3E", R"("note":"gateway")"));
        loaded()->addFix({u"fix"_s, u"q"_s, u"no user <email>"_s, Change::of({.steps = {step::Merge{"{}"}}}).value()});
        FailureHistory history{.causes = {{.text = u"HTTP 503"_s, .aliases = {u"HTTP <n>"_s}},
                                          {.text = u"HTTP 404"_s, .aliases = {u"HTTP <n>"_s}},
                                          {.text = u"no user <*>"_s, .aliases = {u"no user <email>"_s}}}};
        const auto needsThemAfter = [&](const QString &queue) {
            const auto store = loaded();
            migrateSignatures(*store, m_scope, queue, history);
            return areSignaturesNeeded();
        };
        QVERIFY(needsThemAfter(u"q"_s)); // other messages may have them too
        history.isComplete = true;
        QVERIFY(needsThemAfter(u"other"_s));
        history.causes[0].hasDecryptedValues = true;
        QVERIFY(needsThemAfter(u"q"_s));
        history.causes[0].hasDecryptedValues = false;
        for (int pass = 0; pass < 2; ++pass) {
            QVERIFY(!needsThemAfter(u"q"_s));
            const CauseNotes expected{{"tv2|HTTP 503", {u"gateway"_s}}, {"tv2|HTTP 404", {u"gateway"_s}}};
            QVERIFY(loaded()->causeNotes(m_scope).ofQueue(u"q"_s) == expected);
            QCOMPARE(loaded()->fixes().at(0).cause, u"v2|no user <*>"_s);
        }
    }

    void anOpenStatusBecomesAWait()
    {
        for (const QByteArray status : {"investigating", "fix-ready", "wont-fix"}) {
            init();
            QVERIFY(putEntry("tv2|boom", QByteArray(R"("status":"STATUS")").replace("STATUS", status)));
            QCOMPARE(shareOf(u"boom"_s).state, CauseShare::State::Waiting);
            QCOMPARE(shareOf(u"other"_s).state, CauseShare::State::Undecided);
        }
        init();
        QVERIFY(putEntry("tHTTP %3Cn%3E", R"("status":"wont-fix")")); // a signature
        QCOMPARE(shareOf(u"HTTP 503"_s, {u"HTTP <n>"_s}).state, CauseShare::State::Waiting);
    }

    void anyOtherStatusIsOnlyShown()
    {
        for (const QByteArray members : {R"("status":"resolved")", R"("status":"wont-fix","untied":true)"}) {
            init();
            QVERIFY(putEntry("tv2|boom", members));
            QCOMPARE(shareOf(u"boom"_s).state, CauseShare::State::Undecided);
            const CauseNote note = loaded()->causeNotes(m_scope).find(u"q"_s, u"boom"_s, {});
            QVERIFY(!note.tag.isEmpty() && members.contains(note.tag.toUtf8()));
        }
    }

    void anUnreadableDecisionBlocksItsCause()
    {
        QVERIFY(putEntry("tv2|boom", R"("decisions":[{"kind":"of a later release"}])"));
        QCOMPARE(shareOf(u"boom"_s).reason, CauseShare::Reason::Unreadable);
        QCOMPARE(shareOf(u"other"_s).reason, CauseShare::Reason::None);
    }

    void damagedNotesAreReportedUntilTheyAreRepaired()
    {
        for (const QByteArray bytes :
             {R"({"version":1,"notes":[{"key":1)", "[1,2]", "", R"({"notes":7})", R"({"notes":[],"queueNotes":7})"}) {
            QVERIFY(put(u"group-notes.json"_s, bytes));
            const Error error = loaded()->error().value_or(Error());
            QCOMPARE(error.code, u"notes-unreadable"_s);
            QVERIFY(error.serverText.contains(u"group-notes.json"));
        }
        loaded()->setNotes(m_scope, {{{u"signature"_s, "tv2|new", u"q"_s}, {.text = u"meanwhile"_s}}});
        QVERIFY(putEntry("tv2|boom", R"("note":"old")"));
        QVERIFY(!loaded()->error());
        QCOMPARE(loaded()->causeNotes(m_scope).ofQueue(u"q"_s).size(), 2);
    }

    void fixesAsOtherEditorsSaveThem_data()
    {
        const QByteArray stored = storedFixes();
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
    void fixesAsOtherEditorsSaveThem()
    {
        QFETCH(const QByteArray, bytes);
        QVERIFY(put(u"fixes.json"_s, bytes));
        const auto fixes = loaded()->fixes();
        QCOMPARE(fixes.size(), 2U);
        QCOMPARE((QStringList{fixes[0].name, fixes[0].queue, fixes[0].cause, fixes[1].name}),
                 (QStringList{u"Version 7 → 3"_s, u"orders"_s, u"unknown payload version <n>"_s, u"Größe"_s}));
        QCOMPARE(fixes[0].change.apply(R"({"version":7})").value().bytes, R"({"version":3})");
    }

    void damagedFixesAreReportedAndBlockNothingElse_data()
    {
        const QByteArray stored = storedFixes();
        const auto with = [&](const char *from, const char *to) { return QByteArray(stored).replace(from, to); };
        const QString damaged = u"fixes-damaged"_s;
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("code");
        QTest::newRow("empty") << QByteArray() << damaged;
        QTest::newRow("cut") << stored.first(stored.size() / 2) << damaged;
        QTest::newRow("array") << "[]"_ba << damaged;
        QTest::newRow("other format") << with("office/fixes", "office/plan") << damaged;
        QTest::newRow("Latin-1") << with("\xc3\xb6", "\xf6") << damaged;
        QTest::newRow("wrong type") << with(R"("orders")", "null") << damaged;
        QTest::newRow("invalid patch") << with("replace", "swap") << damaged;
        QTest::newRow("newer file") << with(R"("version": 1)", R"("version": 2)") << u"fixes-newer"_s;
        QTest::newRow("newer change") << with(R"("version":2)", R"("version":99)") << u"fixes-newer"_s;
    }
    void damagedFixesAreReportedAndBlockNothingElse()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, code);
        QVERIFY(put(u"fixes.json"_s, bytes));
        const auto store = loaded();
        QVERIFY(!store->error() && store->fixes().empty());
        const Error error = store->fixesError().value_or(Error());
        QCOMPARE(error.code, code);
        QVERIFY(error.serverText.contains(u"fixes.json"));
    }
};

QTEST_GUILESS_MAIN(TestDecisionMigration)
#include "tst_decisionmigration.moc"
