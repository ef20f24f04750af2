// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/decisionstore.h"
#include "support/loadedstore.h"
#include "support/system.h"

#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

class TestDecisionStore : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;
    const DecisionScope m_scope{.connections = {u"c"_s}, .broker = u"b"_s};

    [[nodiscard]] QString folder() const { return m_dir->filePath(u"data"_s); }
    [[nodiscard]] QString file() const { return folder() + u"/decisions.sqlite"_s; }
    [[nodiscard]] std::unique_ptr<DecisionStore> loaded() const { return test::loadedStore(folder()); }
    [[nodiscard]] DecisionRows rows() const { return DecisionTable(folder()).read().value().rows; }
    static NoteId id(const QByteArray &key, const QString &queue = u"q"_s) { return {u"signature"_s, key, queue}; }
    [[nodiscard]] CauseNotes notesIn(const DecisionStore &store) const
    {
        return store.causeNotes(m_scope).ofQueue(u"q"_s);
    }
    void addWait(DecisionStore &store, const QString &label, const QString &account = {}) const
    {
        const Decision wait{.cause = u"boom"_s, .broker = u"b"_s, .account = account, .label = label};
        store.changeDecisions(m_scope, u"q"_s, [wait](DecisionsByCause &all) { all[wait.cause].push_back(wait); });
    }
    [[nodiscard]] static QStringList labelsIn(const DecisionStore &store, const DecisionScope &scope)
    {
        QStringList labels;
        for (const Decision &decision : store.decisions(scope).value(u"q"_s).value(u"boom"_s))
            labels += decision.unreadable.isEmpty() ? decision.label : u"?"_s;
        return labels;
    }

private Q_SLOTS:
    void init() { m_dir = std::make_unique<QTemporaryDir>(); }

    void readingCreatesNothing()
    {
        QVERIFY(!loaded()->error());
        QVERIFY(!QFile::exists(folder()));
    }

    void keepsEveryKindOfRecord()
    {
        const QByteArray odd = "s\0\xff%/ \"\n\xe2\x82\xac"_ba;
        QueueAnswers answers;
        answers.add({u"q"_s, Question::ToleratesRepeats, u"mail\t50% \nü"_s});
        answers.add({u"q"_s, Question::IndependentEvents});
        const SavedFix fix{u"a"_s, u"q"_s, u"v2|boom"_s,
                           Change::of({.steps = {step::Merge{R"({"p": 1.10})"}}}).value()};
        const QSet<quint64> left{1, ~quint64(0)};
        {
            DecisionStore store(folder());
            store.setNotes(m_scope,
                           {{id(odd), {.text = u"one 💥 \"x\"\nline"_s}}, {id("long"), {u"x"_s.repeated(5000)}}});
            store.setAnswers(m_scope, answers);
            store.addFix(fix);
            store.setLeftBehind(m_scope, u"q"_s, left);
            addWait(store, u"Monday"_s);
            QCOMPARE(labelsIn(store, m_scope), QStringList{u"Monday"_s}); // at once
        }
        const auto store = loaded();
        QCOMPARE(notesIn(*store).value(odd).text, u"one 💥 \"x\"\nline"_s);
        QCOMPARE(notesIn(*store).value("long").text.size(), CauseNote::longestText);
        QVERIFY(store->answers(m_scope) == answers);
        QVERIFY(store->fixes() == std::vector{fix});
        QCOMPARE(store->leftBehind(m_scope).value(u"q"_s), left);
        QCOMPARE(labelsIn(*store, {.broker = u"b"_s}), QStringList{u"Monday"_s}); // for every connection to the broker
        const DecisionScope other{.connections = {u"d"_s}, .broker = u"other"_s};
        QVERIFY(store->decisions(other).isEmpty() && store->causeNotes(other).isEmpty());
        QVERIFY(store->answers(other).all().empty());
        QCOMPARE(rows().size(), 7U);
        QVERIFY(test::isPrivate(file()));
    }

    void aRowKeepsItsIdAndCountsItsChanges()
    {
        addWait(*loaded(), u"Monday"_s);
        const DecisionRow first = rows().at(0);
        QCOMPARE(first.id.size(), 36);
        loaded()->changeDecisions(m_scope, u"q"_s, [](DecisionsByCause &all) { all.first().front().dailyCounts += 3; });
        loaded()->changeDecisions(m_scope, u"q"_s, [](DecisionsByCause &) { });
        QCOMPARE(rows().size(), 1U);
        QCOMPARE(std::pair(rows().at(0).id, rows().at(0).revision), std::pair(first.id, qint64(2)));
    }

    void processesLoseNothingOfEachOther()
    {
        const auto one = loaded();
        const auto other = loaded();
        addWait(*one, u"first"_s);
        QVERIFY(await(one->sync()));
        other->setNotes(m_scope, {{id("tv2|boom"), {.text = u"a note"_s}}});
        addWait(*other, u"second"_s);
        for (int i = 0; i < 40; ++i)
            (i % 2 == 0 ? one : other)->setNotes(m_scope, {{id(QByteArray::number(i)), {.text = u"x"_s}}});
        QVERIFY(await(other->sync()) && await(one->sync()));
        QCOMPARE(labelsIn(*one, m_scope), (QStringList{u"first"_s, u"second"_s}));
        QCOMPARE(notesIn(*one).size(), 41);
    }

    void anotherAccountAtTheSameAddressHasItsOwnDecisions()
    {
        addWait(*loaded(), u"ours"_s, u"111"_s);
        const DecisionScope theirs{.broker = u"b"_s, .identity = {.id = u"222"_s}};
        QVERIFY(loaded()->decisions(theirs).isEmpty());
        loaded()->changeDecisions(theirs, u"q"_s, [](DecisionsByCause &all) { all.clear(); });
        QCOMPARE(labelsIn(*loaded(), {.broker = u"b"_s, .identity = {.id = u"111"_s}}), QStringList{u"ours"_s});
    }

    void aTemporaryConnectionStoresNothing()
    {
        {
            DecisionStore store(folder());
            store.setNotes({.connections = {u"c"_s}, .isKept = false}, {{id("a"), {.text = u"x"_s}}});
            QVERIFY(await(store.sync()));
            QCOMPARE(notesIn(store).value("a").text, u"x"_s);
        }
        QVERIFY(!QFile::exists(file()));
    }

    void whatCannotBeReadIsKept()
    {
        addWait(*loaded(), u"first"_s);
        QVERIFY(DecisionTable(folder()).update({[](DecisionRows &all) {
            all.front().body.insert(1, R"("onlyOnSundays":1.10,)");
            all.push_back(
                {.kind = u"of a later release"_s, .scope = u"b"_s, .queue = u"q"_s, .position = 9, .body = "?"});
        }}));
        const DecisionRows before = rows();
        addWait(*loaded(), u"second"_s);
        QCOMPARE(labelsIn(*loaded(), m_scope), (QStringList{u"?"_s, u"second"_s}));
        QVERIFY(std::ranges::contains(rows(), before.at(0)) && std::ranges::contains(rows(), before.at(1)));
    }

    void aFailedWriteIsReportedAndTriedAgain()
    {
        // Where the folder should be there is a file: nothing can be written, whoever runs this.
        QFile inTheWay(folder());
        QVERIFY(inTheWay.open(QIODevice::WriteOnly));
        inTheWay.close();
        DecisionStore store(folder());
        const QSignalSpy failed(&store, &DecisionStore::failed);
        store.setNotes(m_scope, {{id("a"), {.text = u"x"_s}}});
        QTRY_COMPARE(failed.size(), 1);
        QCOMPARE(failed.first().first().value<Error>().code, u"notes-not-saved"_s);
        QCOMPARE(notesIn(store).value("a").text, u"x"_s);
        QVERIFY(inTheWay.remove());
        QVERIFY(await(store.sync()));
        QCOMPARE(notesIn(*loaded()).size(), 1);
    }

    void aDamagedDatabaseIsReportedAndLeftAlone()
    {
        addWait(*loaded(), u"first"_s);
        QVERIFY(QFile::resize(file(), 150));
        const Error error = loaded()->error().value_or(Error());
        QCOMPARE(error.code, u"notes-unreadable"_s);
        QVERIFY(error.serverText.contains(u"decisions.sqlite"));
        QCOMPARE(QFile(file()).size(), 150);
    }

    void fixesGetDistinctNames()
    {
        DecisionStore store(folder());
        const Change change = Change::of({.steps = {step::Merge{"{}"}}}).value();
        for (const QString &queue : {u"a"_s, u"b"_s, u"a"_s})
            store.addFix({u" Fix "_s, queue, u"v2|boom"_s, change});
        QCOMPARE(store.fixes().size(), 2U);
        store.removeFix(u"Fix"_s);
        QCOMPARE(store.fixes().at(0).name, u"Fix (2)"_s);
    }

    void removingAnUntiedNoteKeepsTheTiedOnes()
    {
        DecisionStore store(folder());
        store.setNotes(m_scope,
                       {{id("a", {}), {.text = u"old"_s}},
                        {id("a", u"imported"_s), {.text = u"old"_s, .isUntied = true}},
                        {id("a", u"tied"_s), {.text = u"old"_s}}});
        const NoteEdit edit{.notes = {{u"edited"_s, {.text = u"new"_s}}}, .removesUntied = true};
        store.setNotes(m_scope, store.causeNotes(m_scope).changesFor(id("a"), edit, {}));
        const NotesByQueue expected{
            {u"edited"_s, {.text = u"new"_s}}, {u"imported"_s, {}}, {u"other"_s, {}}, {u"tied"_s, {.text = u"old"_s}}};
        QCOMPARE(store.causeNotes(m_scope).ofCause("a", {expected.keyBegin(), expected.keyEnd()}), expected);
    }

    void onlyAWebAddressIsALink()
    {
        for (const QString &ticket : {u"https://jira.example.com/browse/PAY-7?a=b#c"_s, u"HTTP://tickets:8080/7"_s})
            QVERIFY2(CauseNote{.ticket = ticket}.ticketUrl(), qPrintable(ticket));
        for (const QString &ticket :
             {QString(), u"PAY-7"_s, u"file:///tmp/a"_s, u"javascript:void(0)"_s, u"dlo://a/b"_s, u"https:"_s,
              u"//example.com"_s, u"https://jira.example.com@other.example/"_s, u"https://example.com/a b"_s})
            QVERIFY2(!CauseNote{.ticket = ticket}.ticketUrl(), qPrintable(ticket));
    }
};

QTEST_GUILESS_MAIN(TestDecisionStore)
#include "tst_decisionstore.moc"
