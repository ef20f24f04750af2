// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "base/core/userfile.h"
#include "messages/diagnosis/expectations.h"

#include <QPointer>
#include <QSet>

namespace dlo {

class Journal;

/*! Finds out what the consumer of each source of one DLQ accepts, for the window and the commands. In order of
    precedence: a file, the broker, redrives that held and the JSON Schema. Writes nothing. GUI thread. */
class SampleLoader
{
public:
    using Messages = std::vector<DeadLetter>;
    static constexpr std::size_t surveyedLetters = 200;

    //! The messages to pass to load(): the first surveyedLetters, and the first of each further source.
    struct Survey
    {
        Messages letters = {};
        QSet<QString> sources = {};

        [[nodiscard]] bool wants(const QString &sourceQueue); //!< call it once for each message, in order
    };
    //! A message in \c file is for the source that it names, or else for all. For other sources, the broker is asked.
    struct Given
    {
        Messages file = {};
        QByteArray schema = {}; //!< in place of the attached one
    };
    struct Connection
    {
        QPointer<Broker> broker = nullptr;
        QPointer<Journal> journal = nullptr; //!< may be null
        QString key = {}; //!< JournalEntry::broker
    };

    //! A selection from all of any file that can be imported; never empty. Blocks, so call it on a worker.
    [[nodiscard]] static std::expected<Messages, FileFault> readFile(const QString &path, userfile::Source source);
    //! For a file whose messages gave no Expectations.
    [[nodiscard]] static FileFault unusableFile(const QString &path);

    /*! \a letters: a Survey of the queue, with at least one message. The broker is asked only once, however
        often this is called. One call at a time, and keep the loader alive during it. */
    QCoro::Task<Expectations> load(Connection connection, Messages letters, Given given);

private:
    std::optional<Messages> m_processed;
};

} // namespace dlo
