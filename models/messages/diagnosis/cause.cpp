// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause.h"

#include "payload/chain/decoderchain.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/brokenrule.h"
#include "messages/diagnosis/cause/cachecontext.h"
#include "messages/diagnosis/cause/databasemessage.h"
#include "messages/diagnosis/cause/errormask.h"
#include "messages/diagnosis/cause/eventtype.h"
#include "messages/diagnosis/cause/failurereading.h"
#include "messages/diagnosis/cause/maskedkey.h"
#include "messages/diagnosis/cause/messagetype.h"
#include "messages/diagnosis/readablepayload.h"
#include "messages/diagnosis/migration/signatures.h"
#include "messages/diagnosis/violationplace.h"
#include "payload/masking/omittedpayload.h"

#include <QCache>
#include <QCryptographicHash>

namespace dlo {

namespace {

//! Keys and decisions are stored, and a decrypted value must not reach the disk.
QString storableType(const QString &type, const LetterEntry &letter, const std::optional<ReadablePayload> &payload)
{
    if (letter.protection() == Protection::Plain && !(payload && payload->isDecrypted))
        return type;
    return u'#'
        + QString::fromLatin1(QCryptographicHash::hash(type.toUtf8(), QCryptographicHash::Sha256).toHex().first(6));
}

qsizetype mostIndexesInAPath(const QString &rules)
{
    qsizetype most = 0;
    for (const QStringView rule : QStringView(rules).split(u"; "))
        most = std::max(most, rule.count(u"/*"));
    return most;
}

//! Derives the key of one message. Its payload is decoded at most once, and only if the key depends on it.
class CauseBuilder
{
public:
    //! Without \a letter, the error is all that is known.
    CauseBuilder(FailureReading failure, const LetterEntry &letter, const MessageDecoder &decoder)
        : m_failure(std::move(failure))
        , m_letter(letter)
        , m_decoder(decoder)
        , m_cause{.kind = m_failure.error.kind, .failureClass = m_failure.failureClass}
        , m_key{.statement = m_failure.maskedStatement.isEmpty() ? CauseKey::noError : m_failure.maskedStatement}
    {
        if (letter && letter.group().isEmpty()) // a consumer group's dead letter has a source only in a plan
            m_key.source = CauseKey::sourceFor(letter.queue(), letter.sourceQueue());
    }

    FailureCause build(const Expectations &expected = {})
    {
        if (m_cause.kind == ErrorReading::Kind::Silent)
            describeWithoutError(expected);
        else if (m_cause.kind != ErrorReading::Kind::Validation || !describeViolation())
            describeError();
        addAliasOfEncodedTask();
        m_cause.key = m_key.text();
        return std::move(m_cause);
    }

private:
    const ReadablePayload *payload()
    {
        if (!std::exchange(m_hasRead, true) && m_letter && m_letter.payload())
            m_payload = readPayload(m_letter.letter(), m_decoder);
        return m_payload ? &*m_payload : nullptr;
    }

    [[nodiscard]] bool isPlainJson() const { return m_letter && isStoredAsJson(m_letter, m_decoder); }

    QByteArrayView json()
    {
        return isPlainJson() ? *m_letter.payload() : payload() ? QByteArrayView(payload()->text) : QByteArrayView();
    }

    QString ruleInPayload(const Expectations &expected)
    {
        if (!payload())
            return {};
        Diagnosis diagnosis = diagnose(m_failure.error, m_failure.errorText, payload()->text, expected);
        diagnosis.doubtNulls(expected);
        return diagnosedRule(diagnosis);
    }

    //! The key so far becomes an alias.
    void refine(const QString &statement)
    {
        if (m_key.statement == statement)
            return;
        m_cause.aliases += m_key.text();
        m_key.statement = statement;
    }

    void takeRule(const QString &rule)
    {
        refine(rule);
        m_cause.isRule = true;
        m_cause.failureClass = FailureClass::BadData;
    }

    //! The key that \a rule would give, under which notes may have been stored.
    void addAliasOf(const QString &rule)
    {
        CauseKey believed = m_key;
        believed.statement = rule;
        m_cause.aliases += believed.text();
    }

    //! In a failed batch, a valid value may equal the rejected one but for its type: 6 and "6".
    bool takeRuleUnlessKept(const QString &rule)
    {
        const bool isKept = diagnoseChecked(m_failure.error, m_failure.errorText, payload()->text, {}).verdict
            == Diagnosis::Verdict::LooksValid;
        if (isKept)
            addAliasOf(rule);
        else
            takeRule(rule);
        return !isKept;
    }

    //! The stated rules, with the paths that their fields have in the payload. Empty if it lacks one.
    QString ruleAtOwnFields()
    {
        const auto document = JsonIndex::of(payload() ? payload()->text : QByteArray());
        Diagnosis placed;
        for (const Violation &violation : m_failure.error.violations) {
            const NamedValues named = document ? valuesNamedBy(violation, *document) : NamedValues();
            if (!named.isCertain)
                return {};
            placed.faults.push_back(
                {.violation = violation, .field = pointerpattern::of(*document, named.pointers.constFirst())});
        }
        return diagnosedRule(placed);
    }

    //! Takes the names that are not the payload's out of the key, in the same way for all messages of a failed batch.
    void dropForeignNames(const QString &stated)
    {
        const auto isOfBatch
            = [&stated](const QString &rule) { return mostIndexesInAPath(rule) < mostIndexesInAPath(stated); };
        const QString found = ruleInPayload({});
        const bool isShorter = dropsUnionTag(found, stated);
        if (isShorter && isOfBatch(found)) // only the error is the same for all of them
            return addAliasOf(found);
        if (isShorter ? takeRuleUnlessKept(found) : !found.isEmpty())
            return;
        if (const QString placed = ruleAtOwnFields(); dropsUnionTag(placed, stated) && !isOfBatch(placed))
            takeRule(placed);
    }

    //! A function was called wrongly, with something that the payload does not have.
    bool isAboutAnArgument()
    {
        return m_failure.statement.contains(u"argument") && payload() && ruleInPayload({}).isEmpty();
    }

    bool describeViolation()
    {
        const auto stated = statedRule(m_failure.error, m_failure.errorText);
        if (stated && m_failure.statement.startsWith(u"KeyError: ")) // the dictionary need not be the payload
            return false;
        if (stated && isAboutAnArgument()) {
            m_cause.kind = ErrorReading::Kind::Other;
            m_cause.failureClass = FailureClass::Bug;
            return false;
        }
        if (stated) {
            m_key.statement = stated->text;
            if (m_failure.statement.contains(u"null", Qt::CaseInsensitive)) // a database takes an empty text
                m_key.statement.replace(QLatin1StringView("must not be empty"), QLatin1StringView("must not be null"));
            m_cause.isRule = true;
        }
        if (stated && (stated->isFinal || stated->text.count(u'/') <= 1))
            return true;
        if (stated)
            dropForeignNames(stated->text);
        else if (const QString found = ruleInPayload({}); !found.isEmpty())
            takeRuleUnlessKept(found);
        const auto isSyntax = [](const Violation &each) { return each.rule == Violation::Rule::Syntax; };
        if (!m_cause.isRule && payload() && std::ranges::all_of(m_failure.error.violations, isSyntax))
            m_cause.failureClass = FailureClass::Unclassified; // another document is broken, such as a response
        return m_cause.isRule;
    }

    void describeError()
    {
        // An outage hits whichever function runs, and is not worth decoding each payload for.
        const bool isOutage = m_cause.failureClass == FailureClass::Outage;
        if (!isOutage && m_cause.kind != ErrorReading::Kind::Validation)
            m_key.function = m_failure.function;
        const bool isStoredJson = isPlainJson();
        const OmittedPayload encrypted = encryptedPayload(isStoredJson);
        const bool readsPayload = !isOutage || isStoredJson || !encrypted.isEmpty();
        const QByteArrayView text = !readsPayload ? QByteArrayView() : isStoredJson ? *m_letter.payload() : json();
        const auto maskValues = [&](ErrorMask &mask) {
            if (readsPayload && mask.addPayload(text))
                refine(mask.masked());
            if (!encrypted.isEmpty() && mask.addEncrypted(encrypted, text))
                refine(mask.masked());
        };
        if (readsPayload) {
            ErrorMask mask(m_failure.statement);
            maskValues(mask);
        }
        // The key so far is the one that notes about such an error may have.
        const QStringView constraint = constraintIn(m_failure.databaseMessage);
        if (m_failure.databaseMessage.isEmpty()
            || (m_failure.databaseMessage == m_failure.statement && constraintIn(m_key.statement) == constraint))
            return;
        ErrorMask mask(m_failure.databaseMessage);
        mask.keepConstraint();
        refine(mask.masked());
        maskValues(mask);
    }

    //! Empty without a payload, because the journal and plans have masked the error already.
    OmittedPayload encryptedPayload(bool isStoredJson)
    {
        if (!m_letter || !m_letter.payload())
            return {};
        if (m_letter.protection() == Protection::Plain) {
            const auto chain
                = isStoredJson || !m_decoder.hasChain(m_letter) ? nullptr : m_decoder.chainOf(m_letter.letter());
            if (!chain || !chain->mayDecrypt())
                return {};
        }
        return payload() && payload()->isDecrypted ? OmittedPayload(MessagePart::of(payload()->text))
                                                   : OmittedPayload::ofEncrypted(m_letter.letter(), m_decoder);
    }

    void describeWithoutError(const Expectations &expected)
    {
        if (!m_letter)
            return;
        const bool isPlainAndValid = expected.isEmpty() && isPlainJson() && jsontext::validate(json());
        const QString rule = isPlainAndValid ? QString() : ruleInPayload(expected);
        // The type explains nothing if the JSON is broken, or if the consumer accepts other messages of that type.
        const MessageType type = MessageType::of(m_letter, m_decoder, m_payload);
        using enum MessageType::Place;
        if ((rule.isEmpty() || jsontext::validate(json()))
            && (type.place != Payload || !expected.hasEventType(type.name)))
            m_key.eventType = type.isInBody() ? storableType(type.name, m_letter, m_payload) : type.name;
        if (!rule.isEmpty())
            takeRule(rule);
        // Keys lacked the types in these places up to release 0.4.0, and notes are stored under those keys.
        if (!m_key.eventType.isEmpty() && (type.place == Envelope || type.place == FrameworkHeader)) {
            for (const QString &key : m_cause.aliases + QStringList{m_key.text()})
                m_cause.aliases += CauseKey::untyped(key);
        }
    }

    //! Releases up to 0.4.0 read no error in an encoded task, and notes are stored under the key without one.
    void addAliasOfEncodedTask()
    {
        const QByteArrayView stored = m_letter ? m_letter.payload().value_or(QByteArrayView()) : QByteArrayView();
        if (stored.startsWith("eyJ") && !m_letter.exceptionType().isEmpty()
            && FailureRules().read({}, stored).error == m_letter.error())
            m_cause.aliases += CauseKey{.statement = CauseKey::noError, .source = m_key.source}.text();
    }

    FailureReading m_failure;
    const LetterEntry &m_letter;
    const MessageDecoder &m_decoder;
    FailureCause m_cause;
    CauseKey m_key;
    std::optional<ReadablePayload> m_payload;
    bool m_hasRead = false;
};

} // namespace

const FailureCause &failureCauseOf(const LetterEntry &letter, const MessageDecoder &decoder)
{
    const auto cached = [&](CacheInput input, const Expectations &expected) -> const FailureCause & {
        return letter.block().causes().get(cacheContextOf(decoder, input), letter.at(), [&] {
            return CauseBuilder(FailureReading::of(letter, decoder), letter, decoder).build(expected);
        });
    };
    const FailureCause &own = cached(CacheInput::Message, {});
    if (own.kind != ErrorReading::Kind::Silent || own.isRule)
        return own;
    const Expectations expected = expectationsFor(letter, decoder);
    return expected.isEmpty() ? own : cached(CacheInput::HealthyMessages, expected);
}

QString causeOf(const LetterEntry &letter, const MessageDecoder &decoder)
{
    return failureCauseOf(letter, decoder).key;
}

QString causeOf(const DeadLetter &letter, const MessageDecoder &decoder)
{
    return causeOf(LetterEntry::of(letter), decoder);
}

FailureCause causeOfError(const QString &error)
{
    constexpr qsizetype mostCharacters = 100'000;
    thread_local QCache<QString, FailureCause> recent(mostCharacters);
    if (const FailureCause *known = recent.object(error))
        return *known;
    FailureCause cause = CauseBuilder(FailureReading::of(error), {}, {}).build();
    recent.insert(error, new FailureCause(cause), error.size() + 100);
    return cause;
}

const FailureCause &causeOfError(const LetterEntry &letter)
{
    return letter.block().causes().get(errorTextContext, letter.at(),
                                       [&letter] { return causeOfError(letter.error()); });
}

QString eventTypeOf(const LetterEntry &letter, const MessageDecoder &decoder)
{
    std::optional<ReadablePayload> decoded;
    QByteArrayView json;
    if (isStoredAsJson(letter, decoder))
        json = *letter.payload();
    else if (letter.payload())
        decoded = readPayload(letter.letter(), decoder);
    if (decoded)
        json = decoded->text;
    if (const MessageType type = MessageType::of(letter, decoder, decoded); !type.name.isEmpty())
        return type.isInBody() ? storableType(type.name, letter, decoded) : type.name;
    const QString code = eventCodeInPayload(json);
    return code.isEmpty() ? code : storableType(code, letter, decoded);
}

QString typedCauseOf(const LetterEntry &letter, const MessageDecoder &decoder)
{
    CauseKey key = CauseKey::parse(causeOf(letter, decoder));
    key.eventType = eventTypeOf(letter, decoder);
    return key.text();
}

bool mayHaveCause(const FailureCause &cause, const QString &keyWithoutPayload)
{
    if (cause.kind != ErrorReading::Kind::Silent)
        return matchesMaskedKey(keyWithoutPayload, cause.key)
            || std::ranges::any_of(cause.aliases, std::bind_front(matchesMaskedKey, keyWithoutPayload));
    const CauseKey own = CauseKey::parse(cause.key);
    const CauseKey other = CauseKey::parse(keyWithoutPayload);
    return other.statement == CauseKey::noError && other.source == own.source
        && (other.eventType.isEmpty() || other.eventType == own.eventType);
}

bool differsOnlyInEventType(const FailureCause &one, const FailureCause &other)
{
    const auto isUnexplained
        = [](const FailureCause &cause) { return cause.kind == ErrorReading::Kind::Silent && !cause.isRule; };
    if (!isUnexplained(one) || !isUnexplained(other))
        return false;
    CauseKey key = CauseKey::parse(one.key);
    key.eventType = CauseKey::parse(other.key).eventType;
    return key.text() == other.key;
}

QString storedCauseOf(const DeadLetter &letter, const MessageDecoder &decoder)
{
    return CauseKey::versioned(causeOf(letter, decoder));
}

QStringList otherNamesOf(const LetterEntry &letter, const MessageDecoder &decoder)
{
    const FailureCause &cause = failureCauseOf(letter, decoder);
    QStringList names = areSignaturesNeeded() ? signaturesOf(letter, decoder) : QStringList();
    if (!names.contains(cause.key)) // as an incident file has it
        names += cause.key;
    std::ranges::transform(cause.aliases, std::back_inserter(names), CauseKey::versioned);
    return names;
}

bool hasCause(const LetterEntry &letter, const QString &stored, const MessageDecoder &decoder)
{
    const FailureCause &cause = failureCauseOf(letter, decoder);
    if (!CauseKey::isVersioned(stored))
        return cause.key == stored || signaturesOf(letter, decoder).contains(stored);
    const QString key = CauseKey::unversioned(stored);
    return cause.key == key || cause.aliases.contains(key);
}

} // namespace dlo
