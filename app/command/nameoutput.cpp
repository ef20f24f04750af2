// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/nameoutput.h"

#include "command/jsonrecord.h"
#include "journal/entries/runentries.h"

#include <map>
#include <ranges>

namespace dlo::nameoutput {

MessageNamer namerFor(const Broker *broker, bool withDecrypted)
{
    using enum MessageNamer::Decrypted;
    return MessageNamer(MessageDecoder::of(broker), {}, withDecrypted ? Shown : Omitted);
}

QByteArray withName(QByteArray record, const MessageName &name)
{
    if (name.field.isEmpty())
        return record;
    QByteArray members = JsonRecord().text("name", name.text).text("nameField", name.field).take();
    members.front() = ',';
    record.replace(record.lastIndexOf('}'), 1, members);
    return record;
}

QString afterId(const QString &id, const MessageName &name)
{
    return name.field.isEmpty() ? id : id + QLatin1StringView("  ") + name.text;
}

QCoro::Task<QHash<qint64, MessageName>> ofEntries(Journal *journal, std::vector<JournalEntry> entries,
                                                  const Broker *broker)
{
    constexpr qsizetype pageSize = 64;
    std::map<QString, QList<qint64>> byBroker;
    for (const JournalEntry &entry : entries)
        byBroker[entry.broker].append(entry.id);
    QHash<qint64, MessageName> names;
    for (const auto &[key, ids] : byBroker) {
        const MessageNamer namer(broker ? MessageDecoder::of(broker) : offlineDecoder(journal->file(), key), {},
                                 MessageNamer::Decrypted::Omitted);
        for (qsizetype first = 0; first < ids.size(); first += pageSize) {
            const auto messages = co_await runentries::read(journal, ids.mid(first, pageSize));
            if (!messages) // These entries are listed by their IDs alone.
                continue;
            std::vector<DeadLetter> letters(messages->size());
            std::ranges::transform(*messages, letters.begin(), &runentries::Message::letter);
            const auto named = co_await nameOnWorker(namer, std::move(letters));
            for (const auto &[message, name] : std::views::zip(*messages, named))
                names.insert(message.entry.id, name);
        }
    }
    co_return names;
}

} // namespace dlo::nameoutput
