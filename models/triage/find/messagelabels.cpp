// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/messagelabels.h"

#include "base/core/job.h"
#include "payload/fields/maskmarker.h"
#include "messages/diagnosis/cause.h"
#include "journal/entries/storedmessage.h"
#include "journal/trash/journalarchive.h"
#include "payload/masking/displaymask.h"
#include "payload/masking/messagemasker.h"
#include "triage/find/hitmatcher.h"

namespace dlo {

namespace {

struct LabelSource
{
    MessageDecoder decoder;
    MaskRules masks;
    std::vector<size_t> messages = {}; //!< their indexes
};

MessageLabel failureLabel(const LetterEntry &letter, const LabelSource &source, const TrashedLetter &stored)
{
    if (!stored.entry.computer.isEmpty()) { // only its cause is known, which our masks cannot be checked against
        const QString cause = source.masks.masksPayloads() && !stored.letter.error.isEmpty()
            ? maskmarker::text
            : CauseKey::parse(stored.letter.error).statement.simplified();
        return {.error = cause, .cause = cause};
    }
    if (stored.kept == TrashKept::Emptied || isOfAll(stored.entry.action))
        return {};
    MessageLabel plain{.error = shortFailureText(letter, source.decoder).simplified(),
                       .cause = CauseKey::parse(causeOf(letter, source.decoder)).statement.simplified()};
    if (source.masks.isEmpty())
        return plain;
    if (source.masks.masksPayloads() && !stored.letter.payload.isPresent()) // It may quote any value.
        return {.error = maskmarker::text, .cause = maskmarker::text};
    const MaskScan scan(source.masks, stored.letter, source.decoder);
    return {.error = MessageMasker(scan).failure(plain.error), .cause = MessageMasker(scan).failure(plain.cause)};
}

} // namespace

QCoro::Task<std::vector<MessageLabel>> labelMessages(const JournalArchive *archive, std::vector<TrashedLetter> messages,
                                                     NameCache::PayloadLoader load)
{
    std::map<std::pair<QString, QString>, LabelSource> sources;
    for (size_t at = 0; at < messages.size(); ++at) {
        const JournalEntry &entry = messages[at].entry;
        const std::pair key(entry.broker, entry.connection);
        if (!sources.contains(key))
            sources.emplace(key, LabelSource{archive->decoderFor(entry), DisplayMask::activeFor(entry.connection)});
        sources.at(key).messages.push_back(at);
    }
    std::vector<MessageLabel> labels(messages.size());
    co_await onWorker([&] {
        for (const auto &[key, source] : sources) {
            std::vector<LetterEntry> letters;
            for (const size_t at : source.messages) {
                DeadLetter &letter = messages[at].letter;
                if (load && !letter.payload.isPresent())
                    letter = load(letter);
                restoreFailureDetails(letter, source.decoder);
                letters.push_back(LetterEntry::of(letter));
            }
            const MessageNamer namer(source.decoder, source.masks);
            namer.learn(letters);
            for (size_t index = 0; index < letters.size(); ++index) {
                const size_t at = source.messages[index];
                labels[at] = failureLabel(letters[index], source, messages[at]);
                labels[at].name = namer.nameOf(letters[index]).text;
            }
        }
    });
    co_return labels;
}

} // namespace dlo
