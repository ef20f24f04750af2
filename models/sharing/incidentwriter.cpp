// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "sharing/incidentwriter.h"

#include "brokers/failures/errorsignature.h"
#include "change/fixsummary.h"
#include "letters/groups/maskedgroups.h"
#include "masking/maskedmessage.h"
#include "masking/maskmarker.h"

#include <algorithm>
#include <map>
#include <set>

namespace dlo {

namespace {

//! With a payload that can be read without this computer's keys, codecs and registry.
DeadLetter selfContained(const LetterEntry &entry, const PayloadDecoding &decoding)
{
    DeadLetter letter = decoding.decoded(entry).letter();
    if (!decoding.mayWait || !letter.payload.isPresent() || !letter.payload.view().startsWith('\0'))
        return letter;
    if (const auto read = decoding.read(entry, false)) {
        letter.payload = Slice::of(read->text);
        letter.protection = read->isDecrypted ? Protection::DecryptedHere : letter.protection;
    }
    return letter;
}

DeadLetter maskedForIncident(DeadLetter letter, const MaskRules &rules)
{
    if (rules.isEmpty())
        return letter;
    MaskedMessage masked = maskMessage(rules, letter);
    if (letter.payload.isPresent())
        letter.payload = Slice::of(masked.payload.bytes);
    // These were read from headers or fields, which may be masked ones.
    if (masked.error != letter.error)
        letter.exceptionType.clear();
    for (size_t at = 0; at < letter.headers.size(); ++at) {
        if (masked.headers[at] == letter.headers[at])
            continue;
        for (QString *copy : {&letter.traceId, &letter.producer, &letter.exceptionType}) {
            if (letter.headers[at].value.value_or(QByteArray()).contains(copy->toUtf8()))
                copy->clear();
        }
    }
    letter.messageId = maskInId(letter.messageId, masked.payload);
    letter.transactionId = maskInId(letter.transactionId, masked.payload);
    if (auto &partition = letter.address.partition)
        partition = maskInId(*partition, masked.payload);
    letter.headers = std::move(masked.headers);
    letter.error = masked.error;
    return letter;
}

bool mayRevealMaskedValue(const Change &fix, const MaskRules &rules)
{
    if (!rules.masksPayloads() || fix.specification().kind == ChangeSpecification::Kind::Convert)
        return false;
    const auto isContainer = [](const QString &value) { return value.startsWith(u'{') || value.startsWith(u'['); };
    const auto steps = summariseFix(fix);
    return steps.empty() || std::ranges::any_of(steps, [&](const FixOperation &step) {
               return step.kind != FixOperation::Kind::Rename
                   && rules.mayMask(step.path, isContainer(step.oldValue) || isContainer(step.newValue));
           });
}

//! Groups the messages by failure cause, and attaches the notes, fixes and runs.
class IncidentCauses
{
public:
    IncidentCauses(const LettersExport &what, const IncidentSources &sources)
        : m_what(what)
        , m_sources(sources)
    { }

    void add(const LetterEntry &entry)
    {
        const QString &own = entry.signatures().current;
        IncidentCause names{.queue = entry.queue(), .cause = own, .sourceCause = own};
        if (!m_sources.rules.isEmpty()) {
            const QString masked = maskMessage(m_sources.rules, selfContained(entry, m_what.decoding)).error;
            names.cause = errorSignature(masked);
            names.sourceCause = maskedCause(entry.error(), masked);
        }
        IncidentCause &cause = m_causes.try_emplace({names.queue, names.cause, names.sourceCause}, names).first->second;
        ++cause.messages;
        if (m_described.insert({names.queue, names.cause, own}).second) // masking may join several causes
            describe(cause, own);
    }

    [[nodiscard]] std::vector<IncidentCause> causes() const
    {
        std::vector<IncidentCause> all;
        all.reserve(m_causes.size());
        for (const auto &[key, cause] : m_causes)
            all.push_back(cause);
        std::ranges::stable_sort(all, std::ranges::greater(), &IncidentCause::messages);
        return all;
    }

    [[nodiscard]] qint64 fixesLeftOut() const { return std::ssize(m_leftOut); }

private:
    void describe(IncidentCause &cause, const QString &own)
    {
        cause.note = mergeNotes(cause.note, m_sources.notes.value(causeNoteKey(own)));
        for (const IncidentCause &earlier : m_sources.base.causes) {
            if (earlier.queue != cause.queue || earlier.cause != own)
                continue;
            if (cause.sourceCause == own)
                cause.sourceCause = earlier.sourceCause;
            std::ranges::copy(earlier.runs, std::back_inserter(cause.runs));
            for (const IncidentFix &fix : earlier.fixes)
                addFix(cause, fix);
        }
        for (const SavedFix &fix : m_sources.fixes) {
            if (fix.queue == cause.queue && fix.cause == own)
                addFix(cause, {fix.name, fix.change});
        }
        std::ranges::copy_if(m_sources.runs, std::back_inserter(cause.runs),
                             [&](const CauseAction &run) { return run.queue == cause.queue && run.cause == own; });
    }

    void addFix(IncidentCause &cause, const IncidentFix &fix)
    {
        const ChangeSpecification &change = fix.change.specification();
        if ((change.decrypted && !m_what.decrypted) || change.text.contains(QByteArrayView(maskmarker::text))
            || mayRevealMaskedValue(fix.change, m_sources.rules))
            m_leftOut.insert(fix.change.toJson());
        else if (!std::ranges::contains(cause.fixes, fix.change, &IncidentFix::change))
            cause.fixes.push_back(fix);
    }

    const LettersExport &m_what;
    const IncidentSources &m_sources;
    std::map<std::tuple<QString, QString, QString>, IncidentCause> m_causes;
    std::set<std::tuple<QString, QString, QString>> m_described;
    std::set<QByteArray> m_leftOut;
};

} // namespace

IncidentOutcome writeIncident(LettersExport what, const IncidentSources &sources, const std::stop_token &stop,
                              std::atomic<qint64> *done)
{
    IncidentCauses causes(what, sources);
    for (auto it = what.letters.begin(); it != what.letters.end() && !stop.stop_requested(); ++it)
        causes.add(*it);
    IncidentOutcome outcome{.incident = sources.base, .fixesLeftOut = causes.fixesLeftOut()};
    outcome.incident.head.program = what.head.program;
    outcome.incident.head.exportedAt = what.head.exportedAt;
    outcome.incident.isMasked = sources.base.isMasked || !sources.rules.isEmpty();
    outcome.incident.causes = causes.causes();

    what.format = ExportFormat::Incident;
    what.incidentHead = outcome.incident.toJson();
    // Without a decoding, the export adds no decoded copy, which would not be masked.
    what.convert = [decoding = std::exchange(what.decoding, {}), &sources](const LetterEntry &entry) {
        return maskedForIncident(selfContained(entry, decoding), sources.rules);
    };
    outcome.file = exportLetters(what, stop, done);
    return outcome;
}

} // namespace dlo
