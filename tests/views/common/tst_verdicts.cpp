// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/sentences.h"

#include <QLocale>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

//! What is said of how an action ended.
class TestVerdicts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale::c()); }

    void nothingIsSentInADeletion()
    {
        const Verdict verdict{.action = RedriveAction::Remove, .outcome = Outcome::Unknown};
        QVERIFY2(!sentences::ofVerdict(verdict).next.contains(u"send"_s), "advice on a deletion");
    }

    void verdictsSayWhatHappened_data()
    {
        QTest::addColumn<int>("action");
        QTest::addColumn<int>("outcome");
        QTest::addColumn<QString>("says");
        QTest::addColumn<bool>("hasAdvice");
        const auto row = [](const char *name, RedriveAction action, Outcome outcome, const QString &says, bool advice) {
            QTest::newRow(name) << int(action) << int(outcome) << says << advice;
        };
        row("replayed", RedriveAction::Replay, Outcome::Done, u"Replayed to orders, partition 8812"_s, true);
        row("republished", RedriveAction::Republish, Outcome::Done, u"transaction ID: fix-1"_s, true);
        row("deleted", RedriveAction::Remove, Outcome::Done, u"Deleted"_s, false);
        row("refused", RedriveAction::Replay, Outcome::Refused, u"Nothing changed"_s, false);
        row("failed", RedriveAction::Republish, Outcome::Failed, u"Nothing changed"_s, true);
        row("gone", RedriveAction::Replay, Outcome::Gone, u"not found in the DLQ"_s, true);
        row("duplicate", RedriveAction::Republish, Outcome::Duplicate, u"a proxy repeated the request"_s, true);
        row("duplicate replay", RedriveAction::Replay, Outcome::Duplicate, u"someone else's"_s, true);
        row("half", RedriveAction::Republish, Outcome::SentNotRemoved, u"was not deleted"_s, true);
        row("unknown send", RedriveAction::Replay, Outcome::Unknown, u"unknown whether the message was sent"_s, true);
        row("unknown removal", RedriveAction::Remove, Outcome::Unknown,
            u"unknown whether the dead letter was deleted"_s, true);
    }

    void verdictsSayWhatHappened()
    {
        QFETCH(int, action);
        QFETCH(int, outcome);
        QFETCH(QString, says);
        QFETCH(bool, hasAdvice);
        Verdict verdict;
        verdict.action = RedriveAction(action);
        verdict.outcome = Outcome(outcome);
        verdict.to = {u"orders"_s, u"8812"_s};
        verdict.newTransactionId = u"fix-1"_s;
        verdict.letter.group = u"billing"_s;
        const auto message = sentences::ofVerdict(verdict);
        QVERIFY2(message.what.contains(says), qPrintable(message.what));
        QCOMPARE(!message.next.isEmpty(), hasAdvice);
    }

    void aRemovalAndWhatWentWithItIsSaid_data()
    {
        QTest::addColumn<int>("action");
        QTest::addColumn<QStringList>("groups");
        QTest::addColumn<bool>("mayBeMore");
        QTest::addColumn<qint64>("rows"); // -1: the broker does not count
        QTest::addColumn<QString>("says");
        const auto republish = int(RedriveAction::Republish);
        const auto one = QStringList{u"audit"_s};
        const auto two = QStringList{u"audit"_s, u"__QUEUE_MODE__"_s};
        const auto row = [&](const char *name, const QStringList &groups, bool more, qint64 rows, const QString &says) {
            QTest::newRow(name) << republish << groups << more << rows
                                << u"Republished to orders, partition 8812. The dead letter was deleted. "_s + says
                    + u"New transaction ID: fix-1."_s;
        };
        row("alone", {}, false, -1, {});
        row("alone, counted", one, false, 1, {});
        row("one", one, false, -1, u"Also deleted the dead letter of audit with the same transaction ID. "_s);
        row("two", two, false, 3,
            u"Also deleted the dead letters of audit, no consumer group (queue mode) with the same transaction ID. "_s);
        row("perhaps more", one, true, -1,
            u"Also deleted other consumer groups' dead letters with the same transaction ID: audit, and possibly more. "_s);
        row("more, counted", one, true, 2, u"Also deleted the dead letter of audit with the same transaction ID. "_s);
        row("only a count", {}, true, 2,
            u"Also deleted 1 other dead letter with the same transaction ID. The trash has its message. "_s);
        row("count beside names", one, true, 4,
            u"Also deleted 3 other dead letters with the same transaction ID. The trash has their messages. "_s);
        row("not known", {}, true, -1,
            u"Any dead letters of other consumer groups with the same transaction ID were also deleted. "_s);
        QTest::newRow("deleted")
            << int(RedriveAction::Remove) << one << false << qint64(-1)
            << u"Deleted. Also deleted the dead letter of audit with the same transaction ID. Copies are "
               "kept in the trash; decrypted payloads only if the connection is set to keep them."_s;
        QTest::newRow("replayed")
            << int(RedriveAction::Replay) << one << false << qint64(-1)
            << u"Replayed to orders, partition 8812. The dead letter was deleted. Also deleted the dead "
               "letter of audit with the same transaction ID. New transaction ID: "
               "fix-1."_s;
    }

    void aRemovalAndWhatWentWithItIsSaid()
    {
        QFETCH(int, action);
        QFETCH(qint64, rows);
        Verdict verdict;
        verdict.action = RedriveAction(action);
        verdict.outcome = Outcome::Done;
        verdict.to = {u"orders"_s, u"8812"_s};
        verdict.newTransactionId = u"fix-1"_s;
        verdict.letter.group = u"billing"_s;
        verdict.letterGone = verdict.removed = true;
        verdict.takesOthers = true;
        verdict.otherGroups = *static_cast<const QStringList *>(QTest::qData("groups", qMetaTypeId<QStringList>()));
        verdict.otherGroupsMayBeMore = *static_cast<const bool *>(QTest::qData("mayBeMore", qMetaTypeId<bool>()));
        if (rows >= 0)
            verdict.rowsRemoved = rows;
        QTEST(sentences::ofVerdict(verdict).what, "says");
        verdict.takesOthers = false;
        QVERIFY(!sentences::ofVerdict(verdict).what.contains(u"with the same transaction ID"_s));
        verdict.removed = verdict.letterGone = false;
        QCOMPARE(sentences::ofVerdict(verdict).what.contains(u"The dead letter was kept."_s),
                 action == int(RedriveAction::Republish));
    }

    void everyCodeHasItsOwnSentence_data()
    {
        QTest::addColumn<int>("action");
        QTest::addColumn<int>("outcome");
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("says");
        const auto row = [](RedriveAction action, Outcome outcome, const QString &code, const QString &says) {
            QTest::addRow("%s %d %d", qPrintable(code), int(action), int(outcome))
                << int(action) << int(outcome) << code << says;
        };
        using enum Outcome;
        const auto replay = RedriveAction::Replay;
        const auto republish = RedriveAction::Republish;
        const auto remove = RedriveAction::Remove;
        row(republish, Refused, u"read-only"_s, u"read-only"_s);
        row(republish, Refused, u"not-connected"_s, u"not connected"_s);
        row(republish, SentNotRemoved, u"not-connected"_s, u"closed before the dead letter was deleted"_s);
        row(republish, Unknown, u"not-connected"_s, u"closed before the outcome was resolved"_s);
        row(republish, Failed, u"not-connected"_s, u"closed before anything was sent"_s);
        row(republish, Refused, u"not-permitted"_s, u"do not allow"_s);
        row(republish, Refused, u"other-broker"_s, u"another broker"_s);
        row(republish, Refused, u"no-destination"_s, u"no destination queue"_s);
        row(republish, Refused, u"settled"_s, u"already been resolved, possibly together"_s);
        row(republish, Refused, u"sent-before"_s, u"already sent"_s);
        row(republish, Refused, u"journal"_s, u"journal is unavailable"_s);
        row(republish, Refused, u"busy"_s, u"already in progress"_s);
        row(republish, Refused, u"claimed"_s, u"another window"_s);
        row(republish, Refused, u"unresolved"_s, u"unknown outcome"_s);
        row(republish, Refused, u"not-addressable"_s, u"a different message could be affected"_s);
        row(republish, Done, u"settled-by-hand"_s, u"manually in the journal: the message arrived"_s);
        row(remove, Done, u"settled-by-hand"_s, u"manually in the journal: the dead letter was deleted"_s);
        row(republish, Failed, u"settled-by-hand"_s, u"manually in the journal: the message did not arrive"_s);
        row(remove, Failed, u"settled-by-hand"_s, u"manually in the journal: the dead letter was not deleted"_s);
        row(republish, SentNotRemoved, u"settled-by-hand"_s, u"has not been deleted yet"_s);
        row(republish, Done, u"was-gone"_s, u"already left the DLQ"_s);
        row(replay, Done, u"was-gone"_s, u"no longer in the DLQ"_s);
        row(remove, Done, u"was-gone"_s, u"by someone else"_s);
        row(republish, Done, u"already-there"_s, u"no duplicate was created"_s);
        row(republish, SentNotRemoved, u"already-there"_s, u"no duplicate was created"_s);
        row(republish, Unknown, u"journal-behind"_s, u"lists the outcome as unknown"_s);
        row(republish, Gone, u"taken-along"_s, u"deleted together with another"_s);
        row(republish, Done, u"sent-now"_s, u"has now been sent"_s);
        row(republish, SentNotRemoved, u"sent-now"_s,
            u"now been sent to orders, partition 8812. The dead letter was not deleted"_s);
        row(replay, Failed, u"still-there"_s, u"was not replayed"_s);
        row(replay, Unknown, u"still-there"_s, u"does not show whether"_s);
        row(replay, Done, u"replay-found"_s, u"replayed message was found"_s);
        row(replay, Unknown, u"too-early"_s, u"request is recent"_s);
        row(republish, Unknown, u"read-only"_s, u"locked before the outcome was resolved"_s);
        row(republish, Failed, u"read-only"_s, u"locked before anything was sent"_s);
        row(republish, Unknown, u"row-gone"_s, u"not found in the DLQ"_s);
        row(republish, Unknown, u"too-late"_s, u"might not detect a duplicate"_s);
        row(republish, Unknown, u"payload-not-kept"_s, u"encrypted and was not kept"_s);
        row(republish, Unknown, u"buffered"_s, u"buffered the message"_s);
        row(republish, Unknown, u"other-transaction"_s, u"different transaction ID"_s);
        row(republish, Unknown, u"journal"_s, u"still lists this action as unfinished"_s);
        row(republish, Done, u"journal"_s, u"still lists this action as unfinished"_s);
        row(republish, SentNotRemoved, u"journal"_s, u"not deleted because the journal"_s);
        row(republish, Done, u"gone-meanwhile"_s, u"there may be a duplicate"_s);
        row(republish, SentNotRemoved, u"gone-meanwhile"_s, u"there may be a duplicate"_s);
        row(republish, Unknown, u"gone-meanwhile"_s, u"there may be a duplicate"_s);
        row(replay, Unknown, u"gone-unproven"_s, u"does not prove"_s);
        row(remove, Done, u"gone-unproven"_s, u"unknown whether this action or someone else"_s);
        row(republish, Gone, u"gone-unproven"_s, u"does not prove"_s);
    }

    void everyCodeHasItsOwnSentence()
    {
        QFETCH(int, action);
        QFETCH(int, outcome);
        QFETCH(QString, code);
        QFETCH(QString, says);
        Verdict verdict;
        verdict.action = RedriveAction(action);
        verdict.outcome = Outcome(outcome);
        verdict.to = {u"orders"_s, u"8812"_s};
        verdict.newTransactionId = u"fix-1"_s;
        verdict.letter.group = u"billing"_s;
        const auto plain = sentences::ofVerdict(verdict).what;
        verdict.code = verdictCodeOf(code);
        const auto what = sentences::ofVerdict(verdict).what;
        QVERIFY2(what.contains(says), qPrintable(what));
        QVERIFY2(what != plain && !what.contains(code + u')') && !what.contains(u'%'), qPrintable(what));
        verdict.code = VerdictCode::NoEntry;
        QVERIFY(what != sentences::ofVerdict(verdict).what);
    }

    //! Of one that is gone by our own doing nobody else is blamed.
    void goneByUs_data()
    {
        QTest::addColumn<int>("action");
        QTest::addColumn<QString>("says");
        QTest::newRow("replayed") << int(RedriveAction::Replay) << u"Dead Letter Office already replayed it on "_s;
        QTest::newRow("deleted") << int(RedriveAction::Remove) << u"Dead Letter Office already deleted it on "_s;
        QTest::newRow("republished") << int(RedriveAction::Republish)
                                     << u"Dead Letter Office already republished and deleted it on "_s;
        QTest::newRow("purged") << int(RedriveAction::Purge) << u"Dead Letter Office already purged its DLQ on "_s;
    }
    void goneByUs()
    {
        QFETCH(const int, action);
        QFETCH(const QString, says);
        constexpr EpochMs at = 1'795'942'800'000;
        Verdict verdict{.outcome = Outcome::Gone, .code = VerdictCode::GoneByUs};
        verdict.earlier = PriorRemoval{.entry = 7, .action = RedriveAction(action), .at = at, .run = 0};
        const QString single = sentences::ofVerdict(verdict).what;
        QVERIFY2(single.startsWith(says + sentences::localTime(at)), qPrintable(single));
        QVERIFY(single.endsWith(u"Nothing was done this time."_s));
        QVERIFY(!single.contains(u"omeone else"_s) && !single.contains(u"run"_s));
        verdict.earlier->run = 12;
        QCOMPARE(sentences::ofVerdict(verdict).what.contains(u"(run 12)"_s), action != int(RedriveAction::Purge));
    }
};

QTEST_GUILESS_MAIN(TestVerdicts)
#include "tst_verdicts.moc"
