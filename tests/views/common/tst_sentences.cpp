// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/sentences.h"
#include "views/common/text/componentsentences.h"
#include "views/common/text/fidelitysentences.h"
#include "views/common/text/preflightsentences.h"

#include <QLocale>
#include <QSet>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

class TestSentences : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale::c()); }

    void everyReasonHasItsOwnSentence()
    {
        QVERIFY(sentences::whyNot(Reason::None).isEmpty());
        QSet<QString> seen;
        for (int i = int(Reason::None) + 1; i <= int(Reason::NoMessagingPort); ++i) {
            const auto text = sentences::whyNot(Reason(i));
            QVERIFY2(text.endsWith(u'.'), qPrintable(QString::number(i)));
            QVERIFY2(!seen.contains(text), qPrintable(text));
            seen.insert(text);
        }
    }

    void everyErrorKindHasItsOwnSentence()
    {
        QSet<QString> seen;
        for (int i = 0; i <= int(ErrorKind::Cancelled); ++i) {
            const auto message = sentences::ofError({.kind = ErrorKind(i)});
            QVERIFY(!message.what.isEmpty());
            QVERIFY2(!seen.contains(message.what), qPrintable(message.what));
            seen.insert(message.what);
        }
    }

    void everyErrorNamesItsComponent_data()
    {
        QTest::addColumn<Component>("component");
        const auto row = [](const char *name, Component component) { QTest::newRow(name) << component; };
        row("Dead Letter Office", Component::Program);
        row("keychain", Component::Keychain);
        row("journal", Component::Journal);
        row("drafts", Component::Drafts);
        row("depth history", Component::DepthHistory);
        row("settings file", Component::Settings);
        row("The file", Component::File);
        row("practice broker", Component::PracticeBroker);
        row("Schema Registry", Component::SchemaRegistry);
        row("AWS sign-in", Component::AwsSignIn);
        row("identity provider", Component::IdentityProvider);
    }

    void everyErrorNamesItsComponent()
    {
        QFETCH(const Component, component);
        const QString name = QString::fromLatin1(QTest::currentDataTag());
        for (int kind = 0; kind < int(ErrorKind::Cancelled); ++kind) {
            const Error error{.kind = ErrorKind(kind), .serverText = u"cause %1"_s, .component = component};
            const auto message = sentences::ofError(error);
            QVERIFY2(message.what.contains(name) && message.what.contains(u"cause %1"_s), qPrintable(message.what));
            QVERIFY2(!message.next.isEmpty(), qPrintable(message.what));
            QVERIFY2(!QString(message.what + message.next).remove(name).contains(u"broker"_s),
                     qPrintable(message.what));
            QVERIFY(!sentences::isBrokerFailure(error));
        }
    }

    void aProxyIsNamedOnTheWayToAnyComponent()
    {
        for (const auto component : {Component::Broker, Component::SchemaRegistry, Component::AwsSignIn}) {
            const Error error{.kind = ErrorKind::Network, .code = u"proxy-refused"_s, .component = component};
            QVERIFY(sentences::ofError(error).what.startsWith(u"The proxy"_s));
            QVERIFY(!sentences::isBrokerFailure(error));
        }
    }

    void aKeychainFailureSaysWhatBecameOfThePassword()
    {
        const Error missing = noKeychainError(u"dbus-launch"_s);
        Error locked = missing;
        locked.code = u"keychain-denied"_s;
        QCOMPARE(sentences::ofPassword(SecretOperation::Save, missing).what,
                 u"The password was not saved: no keychain is available."_s);
        QSet<QString> seen;
        for (const auto operation : {SecretOperation::Read, SecretOperation::Save, SecretOperation::Remove}) {
            for (const Error &error : {missing, locked}) {
                const auto message = sentences::ofPassword(operation, error);
                QVERIFY(message.what.contains(u"keychain"_s) && !message.next.isEmpty());
                seen.insert(message.what);
            }
        }
        QCOMPARE(seen.size(), 6);
    }

    void aRefusalHasItsOwnPositionOrNone()
    {
        for (const QString &code : {u"invalid-utf8"_s, u"lone-surrogate"_s, u"nul-character"_s, u"number-overflow"_s,
                                    u"character-not-allowed"_s, u"too-deep"_s}) {
            Verdict verdict{.outcome = Outcome::Refused, .code = VerdictCode::BrokerRule, .detail = code};
            const LetterRefusal refusal{verdict.code, code};
            PreflightReport report;
            QVERIFY2(!sentences::ofVerdict(verdict).what.contains(u"byte"_s), qPrintable(code));
            QVERIFY2(!sentences::ofRefusal(refusal, report).contains(u"byte"_s), qPrintable(code));
            verdict.offset = report.offsets[refusal] = 17;
            QVERIFY2(sentences::ofVerdict(verdict).what.contains(u"byte 17"_s), qPrintable(code));
            QVERIFY2(sentences::ofRefusal(refusal, report).contains(u"byte 17"_s), qPrintable(code));
        }
    }

    void whatMayHaveHappenedIsNotCalledAFailure()
    {
        const auto message = sentences::ofError({.kind = ErrorKind::Timeout, .mayHaveHappened = true});
        QVERIFY(message.what.contains(u"is unknown"_s));
        QVERIFY(message.next.contains(u"Do not retry"_s));
    }

    void anotherClusterIsNamedBesideAnUnknownOutcome()
    {
        for (const auto code : {ErrorCode::OtherCluster, ErrorCode::KafkaOtherCluster}) {
            Error error{.kind = ErrorKind::Rejected, .code = code, .serverText = u"staging\nproduction"_s};
            QVERIFY(!sentences::ofError(error).what.contains(u"is unknown"));
            error.mayHaveHappened = true;
            const QString what = sentences::ofError(error).what;
            QVERIFY2(what.contains(u"bound to cluster staging") && what.contains(u"is unknown"), qPrintable(what));
        }
    }

    void serverWordsAreQuotedAndNeverAFormat()
    {
        const auto message = sentences::ofError(
            {.kind = ErrorKind::Rejected, .httpStatus = 400, .serverText = u"bad %1 %2 %3 %n <b>x</b>"_s});
        QVERIFY(message.what.contains(u"“bad %1 %2 %3 %n <b>x</b>”"_s));
        QVERIFY(message.what.contains(u"HTTP 400"_s));
    }

    void redirectsAreNamed()
    {
        const auto refused = sentences::ofError({.kind = ErrorKind::Rejected, .httpStatus = 302}).what;
        for (const char *code : {"too-many-redirects", "redirect-refused"}) {
            const auto what = sentences::ofError({.kind = ErrorKind::Rejected, .code = QString::fromLatin1(code)}).what;
            QVERIFY(what.contains(u"redirect"_s));
            QVERIFY(what != refused);
        }
    }

    void aStrangeAnswerOfABrokerIsNotCalledAWebPage_data()
    {
        QTest::addColumn<QString>("code");
        QTest::addColumn<bool>("otherPage");
        QTest::newRow("web page") << u"html"_s << true;
        QTest::newRow("other server") << u"not-queen"_s << true;
        QTest::newRow("no HTTP") << u"not-http"_s << true;
        QTest::newRow("no JSON") << u"invalid-json"_s << true;
        QTest::newRow("JSON of another form") << u"wrong-member"_s << false;
        QTest::newRow("never ends") << u"endless-pages"_s << false;
        QTest::newRow("badly packed") << u"decompression"_s << false;
    }
    void aStrangeAnswerOfABrokerIsNotCalledAWebPage()
    {
        QFETCH(const QString, code);
        QFETCH(const bool, otherPage);
        const auto message = sentences::ofError({.kind = ErrorKind::Malformed, .code = code});
        QVERIFY(!message.next.isEmpty());
        QCOMPARE(message.next.contains(u"website"_s), otherPage);
        QCOMPARE(message.what.contains(u"not from this type of broker"_s), otherPage);
    }
    void ourWordForAPlaceIsNotTheServers()
    {
        const auto message = sentences::ofError(
            {.kind = ErrorKind::Malformed, .httpStatus = 200, .code = u"wrong-member"_s, .serverText = u"messages"_s});
        QVERIFY(message.what.contains(u"“messages”"_s));
        QVERIFY(!message.what.contains(u"Response (HTTP"_s));
    }

    void aRetryTimeIsSaid()
    {
        const auto message
            = sentences::ofError({.kind = ErrorKind::RateLimited, .retryAfter = std::chrono::milliseconds(1500)});
        QCOMPARE(message.next, u"Try again in 2 s."_s);
    }

    void connectionsFile_data()
    {
        QTest::addColumn<Error>("error");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *name, ErrorKind kind, const QString &code, const QString &says) {
            QTest::newRow(name) << Error{.kind = kind, .code = code, .serverText = u"/a place/%1"_s} << says;
        };
        row("damaged", ErrorKind::Malformed, u"profiles-unreadable"_s, u"damaged and was left unchanged"_s);
        row("faulty entry", ErrorKind::Malformed, u"profiles-faulty"_s, u"/a place/"_s);
        row("cannot be read", ErrorKind::Unavailable, u"profiles-unreadable"_s, u"cannot be read"_s);
        row("not saved", ErrorKind::Unavailable, u"profiles-not-saved"_s, u"could not be saved"_s);
    }

    void connectionsFile()
    {
        QFETCH(Error, error);
        QFETCH(QString, says);
        const auto message = sentences::ofError(error);
        QVERIFY2(message.what.contains(says) && message.what.contains(u"/a place/%1"_s), qPrintable(message.what));
        QVERIFY2(!message.what.contains(u"broker"_s) && !message.next.isEmpty(), qPrintable(message.what));
    }

    void journalTroubles()
    {
        QSet<QString> seen;
        for (const char *code :
             {"journal", "journal-corrupt", "journal-foreign", "journal-newer", "journal-older", "journal-gone"}) {
            const Error error{.kind = ErrorKind::Unavailable,
                              .code = QString::fromLatin1(code),
                              .serverText = u"%2"_s,
                              .component = Component::Journal};
            const auto message = sentences::ofJournal(error, u"/data/%1.sqlite"_s);
            QVERIFY2(message.what.contains(u"/data/%1.sqlite"_s), code);
            QVERIFY2(message.what.contains(u"can be read, but not sent"_s), code);
            QVERIFY2(!message.next.isEmpty() && !seen.contains(message.what), code);
            seen.insert(message.what);
            QCOMPARE(sentences::canBeKeptAside(error), error.code != u"journal"_s);
            QCOMPARE(message.next.contains(u"start a new journal"_s), error.code != u"journal"_s);
            QVERIFY2(sentences::ofError(error).what.startsWith(u"The journal is unavailable."_s), code);
        }
        // Refusals of ours are not the broker's.
        for (const auto &code : {u"busy"_s, u"journal-in-use"_s, u"journal-works"_s})
            QVERIFY(!sentences::ofError({.kind = ErrorKind::Conflict, .code = code}).what.contains(u"broker"_s));
        QVERIFY(!sentences::whyNot(Reason::JournalUnusable).isEmpty());
    }

    void whatIsNotKnownIsNotClaimed()
    {
        Verdict verdict;
        verdict.action = RedriveAction::Republish;
        verdict.to = {u"orders"_s, u"8812"_s};
        verdict.outcome = Outcome::SentNotRemoved;
        verdict.error = Error{.kind = ErrorKind::Timeout, .mayHaveHappened = true};
        auto what = sentences::ofVerdict(verdict).what;
        QVERIFY2(what.contains(u"It is unknown whether the dead letter was deleted"_s), qPrintable(what));
        QVERIFY2(!what.contains(u"still in the DLQ"_s) && !what.contains(u"not deleted"_s), qPrintable(what));
        // The removal was asked for, and only its last line could not be written.
        verdict.code = VerdictCode::Journal;
        what = sentences::ofVerdict(verdict).what;
        QVERIFY2(what.contains(u"is unknown"_s) && !what.contains(u"not deleted because the journal"_s),
                 qPrintable(what));
        verdict.error = Error{.kind = ErrorKind::Unavailable, .code = u"journal"_s};
        what = sentences::ofVerdict(verdict).what;
        QVERIFY2(what.contains(u"not deleted because the journal"_s), qPrintable(what));
        verdict.code = VerdictCode::None;
        verdict.outcome = Outcome::Refused;
        verdict.error = Error{.kind = ErrorKind::NotFound, .httpStatus = 404};
        what = sentences::ofVerdict(verdict).what;
        QVERIFY2(!what.contains(u"still in the DLQ"_s), qPrintable(what));
        // A payload that was decrypted is not in the journal.
        verdict = {};
        verdict.action = RedriveAction::Remove;
        verdict.outcome = Outcome::Done;
        what = sentences::ofVerdict(verdict).what;
        QVERIFY2(what.contains(u"decrypted payloads only if"_s), qPrintable(what));
        // C++ 0.15 rounds.
        QVERIFY(sentences::fateReason(FateReason::BrokerRewrites).contains(u"rounded"_s));
    }

    void findingsNameTheirGroups()
    {
        const QString groups = namelist::ofGroups({{u"audit"_s, 24}, {u"__QUEUE_MODE__"_s, 1}});
        const auto text = sentences::ofFinding({finding::sideEffects, 25, {groups}});
        QVERIFY(text.contains(u"audit (24)"_s) && text.contains(u"no consumer group (queue mode)"_s));
    }

    void everyDifferenceIsSaid()
    {
        QSet<QString> seen;
        const auto isNew = [&seen](const QString &text) {
            const bool fresh = !text.isEmpty() && !seen.contains(text);
            seen.insert(text);
            return fresh;
        };
        for (int i = 0; i < int(Trait::TraitCount); ++i)
            QVERIFY2(isNew(sentences::trait(Trait(i))), qPrintable(QString::number(i)));
        for (int i = 0; i <= int(Fate::Unknown); ++i)
            QVERIFY2(isNew(sentences::fate(Fate(i))), qPrintable(QString::number(i)));
        for (int i = 0; i <= int(FateReason::RedriveHeaders); ++i)
            QVERIFY2(isNew(sentences::fateReason(FateReason(i))), qPrintable(QString::number(i)));
        QVERIFY(sentences::fidelityLine({{Trait::Payload, Fate::Kept, FateReason::BytesKept}}).isEmpty());
        const auto line = sentences::fidelityLine({{Trait::TransactionId, Fate::New, FateReason::FromRow},
                                                   {Trait::Payload, Fate::Kept, FateReason::BytesKept},
                                                   {Trait::MessageId, Fate::New, FateReason::BrokerMakesIt},
                                                   {Trait::TraceId, Fate::Lost, FateReason::NotCarried}});
        QCOMPARE(line, u"Lost: trace ID. New: transaction ID, message ID."_s);
    }

    void jsonErrorsNameThePlace()
    {
        for (int i = 0; i <= int(JsonError::Code::ByteOrderMark); ++i) {
            const auto text = sentences::jsonError({.code = JsonError::Code(i), .line = 3, .column = 5});
            QVERIFY2(text.startsWith(u"Line 3, column 5: "_s) && text.size() > 25, qPrintable(text));
        }
    }

    void refusalsAreSaid()
    {
        QVERIFY(sentences::refusal({u"nul-character"_s, 7}).contains(u"byte 7"_s));
        QVERIFY(sentences::refusal({u"made-up"_s, 7}).contains(u"made-up"_s));
    }

    void brokersAreNamed()
    {
        QCOMPARE(sentences::generation({.product = u"Queen"_s, .generation = u"C++ 0.15"_s}), u"Queen C++ 0.15"_s);
        QCOMPARE(sentences::generation({.product = u"Queen"_s, .generation = u"1.6"_s, .throughProxy = true}),
                 u"Queen 1.6 via proxy"_s);
    }

    void quantities()
    {
        QCOMPARE(sentences::size(27), u"27 B"_s);
        QCOMPARE(sentences::size(1536), u"1.5 KiB"_s);
        const EpochMs now = 1'800'000'000'000;
        QCOMPARE(sentences::ago(now + 5000, now), u"just now"_s);
        QCOMPARE(sentences::ago(now - 59'000, now), u"just now"_s);
        QCOMPARE(sentences::ago(now - 120'000, now), u"2 min ago"_s);
        QCOMPARE(sentences::ago(now - 3 * 3'600'000, now), u"3 h ago"_s);
        QCOMPARE(sentences::ago(now - 3 * 86'400'000LL, now), u"3 d ago"_s);
        QCOMPARE(sentences::utcTime(0), u"1970-01-01T00:00:00.000Z"_s);
    }
};

QTEST_GUILESS_MAIN(TestSentences)
#include "tst_sentences.moc"
