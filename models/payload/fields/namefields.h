// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/fieldpath.h"
#include "base/core/result.h"

#include <QMap>
#include <QMutex>
#include <QObject>

namespace dlo {

class MessageDecoder;

class NameFieldsNotifier final : public QObject
{
    Q_OBJECT
Q_SIGNALS:
    void changed(); //!< on any connection; may be emitted by a worker
};

/*! The identifying fields of one connection's queues: the user's choices and the saved guesses. An empty FieldPath
    stands for the broker's ID. The file holds only queue names and paths, and a damaged one counts as empty.
    Thread-safe. */
class NameFields
{
public:
    //! A DLQ and a source queue, which may be empty. The sources of a shared DLQ have different fields.
    using Origin = std::pair<QString, QString>;

    explicit NameFields(QString file); //!< read at the first use
    [[nodiscard]] static std::shared_ptr<NameFields> of(const MessageDecoder &decoder); //!< may be null
    [[nodiscard]] static NameFieldsNotifier *notifier();

    [[nodiscard]] std::optional<FieldPath> field(const Origin &origin); //!< the choice, or else the guess
    [[nodiscard]] std::optional<FieldPath> choice(const QString &dlq);
    [[nodiscard]] std::optional<FieldPath> guess(const Origin &origin);

    void setChoice(const QString &dlq, const std::optional<FieldPath> &field); //!< nothing: use the guess
    void setGuesses(const QMap<Origin, FieldPath> &guesses);
    //! Merges the changes into the file, which other processes share. Waits for the disk.
    [[nodiscard]] Result<void> save();

private:
    struct Entries
    {
        QMap<QString, std::optional<FieldPath>> choices = {};
        QMap<Origin, FieldPath> guesses = {};
    };

    [[nodiscard]] Entries &entries();
    [[nodiscard]] Result<void> write(const Entries &changes) const;

    QString m_file;
    QMutex m_saving;
    QMutex m_mutex; //!< for the members below
    std::optional<Entries> m_entries;
    Entries m_unsaved;
};

} // namespace dlo
