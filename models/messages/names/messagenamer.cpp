// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/names/messagenamer.h"

#include "base/core/job.h"
#include "brokers/headerrules.h"
#include "payload/chain/queuedecoders.h"
#include "payload/fields/namefields.h"
#include "messages/names/nameguess.h"
#include "messages/names/namescore.h"
#include "messages/names/namevalue.h"
#include "payload/masking/maskedmessage.h"
#include "messages/exchange/letterline.h"
#include "messages/names/sharedname.h"

#include <QCoreApplication>

namespace dlo {

QString MessageName::label() const
{
    const bool isNumber = !field.isEmpty() && std::ranges::all_of(text, [](QChar c) { return c.isDigit(); });
    return isNumber ? MessageNamer::titleOf(field) + u' ' + text : text;
}

struct MessageNamer::Guesses
{
    struct OfQueue
    {
        FieldPath field = {};
        size_t tried = 0; //!< messages
    };
    QMutex mutex;
    QHash<NameFields::Origin, OfQueue> queues;
};

MessageNamer::MessageNamer(MessageDecoder decoder, MaskRules masks, Decrypted decrypted)
    : m_decoder(std::move(decoder))
    , m_masks(std::move(masks))
    , m_decrypted(decrypted)
    , m_guesses(std::make_shared<Guesses>())
{ }

std::optional<FieldPath> MessageNamer::knownField(const QString &dlq, const QString &source) const
{
    if (const auto fields = NameFields::of(m_decoder)) {
        if (auto saved = fields->field({dlq, source}))
            return saved;
    }
    const QMutexLocker lock(&m_guesses->mutex);
    const auto guess = m_guesses->queues.value({dlq, source});
    return guess.field != FieldPath() || guess.tried >= NameGuess::sampleSize ? std::optional(guess.field)
                                                                              : std::nullopt;
}

//! The keychain is not asked for the sake of a name that would be omitted.
bool MessageNamer::mayRead(const LetterEntry &letter) const
{
    if (m_decrypted == Decrypted::Shown)
        return true;
    if (letter.protection() != Protection::Plain)
        return false;
    const auto chain = m_decoder.hasChain(letter) ? m_decoder.chainOf(letter.letter()) : nullptr;
    return !chain || !chain->mayDecrypt();
}

void MessageNamer::learn(std::span<const LetterEntry> letters) const
{
    QHash<NameFields::Origin, std::vector<LetterEntry>> samples;
    for (const LetterEntry &letter : letters) {
        auto &sample = samples[{letter.queue(), letter.sourceQueue()}];
        if (sample.size() < NameGuess::sampleSize && letter.payload()
            && !knownField(letter.queue(), letter.sourceQueue()) && mayRead(letter))
            sample.push_back(letter);
    }
    for (const auto &[origin, sample] : std::as_const(samples).asKeyValueRange()) {
        const FieldPath field = NameGuess::of(sample, m_decoder).best();
        const QMutexLocker lock(&m_guesses->mutex);
        auto &guess = m_guesses->queues[origin];
        guess.tried += sample.size();
        if (guess.field == FieldPath())
            guess.field = field;
    }
}

std::optional<FieldPath> MessageNamer::fieldOf(const LetterEntry &letter) const
{
    auto field = knownField(letter.queue(), letter.sourceQueue());
    if (!field) {
        learn({&letter, 1});
        field = knownField(letter.queue(), letter.sourceQueue());
    }
    return field == FieldPath() ? std::nullopt : field;
}

MessageName MessageNamer::nameOf(const LetterEntry &letter) const
{
    if (const DeadLetter message = letter.payload() ? DeadLetter() : letter.letter(); sharedname::of(message))
        return nameOf(message);
    if (const auto field = fieldOf(letter); field && mayRead(letter)) {
        FieldReader message(letter, m_decoder);
        const QString text = m_masks.isEmpty() ? nameValue(message, *field).shown()
                                               : nameText(message, *ShownMessage(letter, m_decoder, m_masks), *field);
        const bool isDecrypted = dlo::isDecrypted(letter.protection())
            || (field->header().isEmpty() && message.decoded() && message.decoded()->isDecrypted());
        if (!text.isEmpty() && (!isDecrypted || m_decrypted == Decrypted::Shown))
            return {text, field->text(), isDecrypted};
    }
    const DeadLetter ids{.rowId = letter.rowId(),
                         .messageId = letter.messageId(),
                         .transactionId = letter.transactionId(),
                         .address = {.group = letter.group()}};
    return {ids.name()};
}

MessageName MessageNamer::nameOf(const DeadLetter &letter) const
{
    if (const auto shared = sharedname::of(letter)) {
        const LetterEntry entry = LetterEntry::of(sharedname::withField(letter));
        const MessageDecoder plain;
        FieldReader message(entry, plain);
        const FieldPath field = FieldPath::parse(shared->field).value_or(FieldPath());
        const bool isMasked
            = !m_masks.isEmpty() && nameText(message, *ShownMessage(entry, plain, m_masks), field).isEmpty();
        return isMasked ? MessageName{letter.name()} : *shared;
    }
    if (knownField(letter.address.queue, letter.sourceQueue) == FieldPath())
        return {letter.name()};
    return nameOf(LetterEntry::of(letter));
}

bool MessageNamer::isQuick(const DeadLetter &letter) const
{
    const auto field = knownField(letter.address.queue, letter.sourceQueue);
    return field && (*field == FieldPath() || isQuickToMask(letter, m_decoder));
}

bool MessageNamer::isQuick(const LetterEntry &letter) const
{
    const auto field = knownField(letter.queue(), letter.sourceQueue());
    return field
        && (*field == FieldPath()
            || (isQuickToMask(letter.payload().value_or(QByteArrayView())) && m_decoder.isQuick(letter)));
}

QString MessageNamer::titleOf(const QString &field)
{
    const FieldPath path = FieldPath::parse(field).value_or(FieldPath());
    if (path.header() == recordKeyRow)
        return QCoreApplication::translate("dlo::LetterTableModel", "Key", "of a Kafka record");
    const auto &segments = path.segments();
    if (segments.empty() || pointerpath::index(segments.back()))
        return path.header().isEmpty() ? field : path.header();
    QString name = QString::fromUtf8(segments.back());
    if (segments.size() == 1 || !isIdentifierWord(name.toLower()))
        return name;
    const QByteArray &parent = segments[segments.size() - 2];
    if (!pointerpath::index(parent) && !isWrapperName(QString::fromUtf8(parent)))
        name.prepend(QString::fromUtf8(parent) + u'.');
    return name;
}

QCoro::Task<std::vector<MessageName>> nameOnWorker(MessageNamer namer, std::vector<DeadLetter> letters)
{
    co_return co_await onWorker([namer = std::move(namer), letters = std::move(letters)]() mutable {
        const auto entries = LetterEntry::ofAll(std::move(letters));
        namer.learn(entries);
        std::vector<MessageName> names(entries.size());
        std::ranges::transform(entries, names.begin(), [&](const LetterEntry &each) { return namer.nameOf(each); });
        return names;
    });
}

MessageDecoder offlineDecoder(const QString &journalFile, const QString &brokerKey)
{
    return MessageDecoder(
        {.failures = FailureRules(), .decoders = std::make_shared<QueueDecoders>(journalFile, brokerKey, nullptr)});
}

} // namespace dlo
