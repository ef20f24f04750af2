// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/trash/trashnames.h"

#include "journal/trash/journalarchive.h"
#include "masking/displaymask.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

namespace dlo {

TrashNames::TrashNames(JournalArchive &archive, QObject *parent)
    : QObject(parent)
    , m_archive(&archive)
{
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] {
        ++m_generation;
        m_names.clear();
        m_namers.clear();
        m_pending.clear();
        Q_EMIT changed();
    });
}

QString TrashNames::nameOf(const TrashedLetter &letter)
{
    constexpr qint64 maxPayloadBytes = 1 << 20;
    if (letter.kept != TrashKept::Whole || letter.payloadBytes > maxPayloadBytes)
        return letter.letter.name();
    if (!m_names.contains(letter.entry.id)) {
        m_pending.push_back(letter.entry);
        if (!std::exchange(m_isReading, true))
            QMetaObject::invokeMethod(this, [this] { readPending(); }, Qt::QueuedConnection);
    }
    const QString &name = m_names[letter.entry.id];
    return name.isEmpty() ? letter.letter.name() : name;
}

QCoro::Task<> TrashNames::readPending()
{
    constexpr size_t batchSize = 50;
    const QPointer self(this);
    const auto sourceOf = [](const JournalEntry &entry) { return std::pair(entry.broker, entry.connection); };
    while (!m_pending.empty() && m_archive) {
        const quint64 generation = m_generation;
        const auto source = sourceOf(m_pending.front());
        if (!m_namers.contains(source))
            m_namers.insert(
                source, MessageNamer(m_archive->decoderFor(m_pending.front()), DisplayMask::activeFor(source.second)));
        const MessageNamer namer = m_namers.value(source);
        std::vector<std::pair<qint64, QCoro::Task<Result<DeadLetter>>>> reads;
        for (; !m_pending.empty() && reads.size() < batchSize && sourceOf(m_pending.front()) == source;
             m_pending.pop_front())
            reads.emplace_back(m_pending.front().id, m_archive->letter(m_pending.front().id));
        std::vector<DeadLetter> letters;
        letters.reserve(reads.size());
        for (auto &read : reads)
            letters.push_back((co_await read.second).value_or(DeadLetter()));
        auto naming = QtConcurrent::run([&] {
            const auto entries = LetterEntry::ofAll(std::move(letters));
            namer.learn(entries);
            QHash<qint64, QString> names;
            for (size_t at = 0; at < entries.size(); ++at)
                names.insert(reads[at].first, namer.nameOf(entries[at]).value());
            return names;
        });
        const auto names = co_await naming;
        if (!self)
            co_return;
        if (generation == m_generation) {
            m_names.insert(names);
            Q_EMIT changed();
        }
    }
    m_isReading = false;
}

} // namespace dlo
