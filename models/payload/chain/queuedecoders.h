// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/chain/decoderchain.h"
#include "base/core/result.h"

#include <QHash>
#include <QMutex>

namespace dlo {

class LetterEntry;
class NameFields;

/*! The decoder chains of one broker's queues. Each is a file in the user's data folder, read when it is first needed.
 * These files are the only source of a codec's command. Thread-safe. */
class QueueDecoders
{
    Q_DECLARE_TR_FUNCTIONS(QueueDecoders)

public:
    using Chain = std::shared_ptr<const DecoderChain>;
    using SchemaFiles = std::function<QStringList(const QString &queue)>;

    //! \a brokerKey: JournalEntry::broker.
    QueueDecoders(const QString &journalFile, const QString &brokerKey, std::shared_ptr<KeyRing> keys,
                  SchemaFiles schemaFiles = {});

    //! The same decoders without shared state, for messages that must not count as seen in their queue.
    [[nodiscard]] std::shared_ptr<QueueDecoders> detached() const;

    //! Null: the queue has none.
    [[nodiscard]] Chain chainOf(const QString &queue) const;
    //! That of the message's source, else of its DLQ, else an automatic one if \a payload looks encrypted.
    [[nodiscard]] Chain chainFor(const QString &dlq, const QString &source, QByteArrayView payload) const;
    [[nodiscard]] Chain chainFor(const LetterEntry &message) const; //!< the same, for one that has a payload
    //! Without steps, removes the chain.
    [[nodiscard]] Result<void> save(const QString &queue, const ChainSettings &settings);

    //! What the messages of a DLQ show of their Base64. Kept in memory.
    void noteSpelling(const QString &queue, const std::optional<Spelling> &seen) const;
    [[nodiscard]] Spelling spellingOf(const QString &queue) const;
    [[nodiscard]] bool usesBase64(const QString &queue) const;
    [[nodiscard]] QString lastFailure() const; //!< DecoderChain::lastFailure() of any chain

    //! Any payload has been decrypted, so what the user types may come from one.
    [[nodiscard]] bool hasDecrypted() const;
    //! Of the JSON Schemas that are attached to queues.
    [[nodiscard]] const SchemaFiles &schemaFiles() const { return m_schemaFiles; }
    [[nodiscard]] const std::shared_ptr<NameFields> &nameFields() const { return m_nameFields; }

private:
    [[nodiscard]] QString fileOf(const QString &queue) const;
    [[nodiscard]] Chain configuredChain(const QString &dlq, const QString &source) const;
    [[nodiscard]] bool mayOpenUnmarked(QByteArrayView payload) const;
    [[nodiscard]] Chain load(const QString &queue) const;

    QString m_folder;
    std::shared_ptr<KeyRing> m_keys;
    SchemaFiles m_schemaFiles;
    std::shared_ptr<NameFields> m_nameFields;
    Chain m_automatic;
    std::atomic_bool m_hasFolder;
    mutable QMutex m_mutex;
    mutable QHash<QString, Chain> m_chains;
    mutable QHash<QString, SpellingSurvey> m_spellings;
};

} // namespace dlo
