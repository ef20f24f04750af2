// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/names/namecache.h"

#include "payload/fields/namefields.h"
#include "payload/masking/displaymask.h"

namespace dlo {

namespace {

bool isReadableForName(const DeadLetter &letter, const NameCache::PayloadLoader &load)
{
    return (letter.payload.isPresent() || load) && letter.protection != Protection::Envelope;
}

} // namespace

NameCache::NameCache(QString connection, MessageDecoder decoder, QObject *parent)
    : QObject(parent)
    , m_connection(std::move(connection))
    , m_decoder(std::move(decoder))
    , m_namer(m_decoder, DisplayMask::activeFor(m_connection))
{
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &NameCache::invalidate);
    connect(NameFields::notifier(), &NameFieldsNotifier::changed, this, &NameCache::invalidate);
}

void NameCache::setDecoder(MessageDecoder decoder)
{
    m_decoder = std::move(decoder);
    invalidate();
}

void NameCache::invalidate()
{
    m_namer = MessageNamer(m_decoder, DisplayMask::activeFor(m_connection));
    m_job.cancel();
    m_names.clear();
    m_waiting.clear();
    Q_EMIT invalidated();
    Q_EMIT changed();
}

MessageName NameCache::nameOf(const DeadLetter &letter, const PayloadLoader &load)
{
    const LetterKey key = letter.key();
    const bool isReadable = isReadableForName(letter, load);
    const Cached *cached = m_names.object(key);
    if (cached && (cached->wasReadable || !isReadable || !cached->name.field.isEmpty()))
        return cached->name;
    const bool needsLoad = load && !letter.payload.isPresent();
    if (!needsLoad && m_namer.isQuick(letter)) {
        MessageName name = m_namer.nameOf(letter);
        m_names.insert(key, new Cached{name, isReadable});
        return name;
    }
    if (m_waiting.isEmpty()) // The rows of one paint event form one batch.
        QMetaObject::invokeMethod(this, &NameCache::startBatch, Qt::QueuedConnection);
    if (m_waiting.size() < maxWaiting) // The view asks for the others again after changed().
        m_waiting.insert(key, {letter, needsLoad ? load : nullptr});
    return {letter.name()};
}

QString NameCache::recentLabel(const LetterKey &key) const
{
    const Cached *cached = m_names.object(key);
    return cached && !cached->name.field.isEmpty() ? cached->name.label() : QString();
}

void NameCache::startBatch()
{
    if (m_job.isRunning() || m_waiting.isEmpty())
        return;
    m_job.start(
        this,
        [namer = m_namer, requests = m_waiting.values()](const std::atomic_bool &cancelled) {
            std::vector<LetterEntry> letters;
            letters.reserve(size_t(requests.size()));
            for (const auto &[letter, load] : requests)
                letters.push_back(LetterEntry::of(load ? load(letter) : letter));
            namer.learn(letters);
            Batch batch;
            for (qsizetype at = 0; at < requests.size() && !cancelled; ++at) {
                const auto &[letter, load] = requests[at];
                batch.insert(letter.key(), {namer.nameOf(letters[size_t(at)]), isReadableForName(letter, load)});
            }
            return std::optional(batch);
        },
        [this](const Batch &batch) {
            for (const auto &[key, cached] : batch.asKeyValueRange()) {
                m_names.insert(key, new Cached(cached));
                m_waiting.remove(key);
            }
            startBatch();
            Q_EMIT changed();
        });
}

} // namespace dlo
