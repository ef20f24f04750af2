// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/sharing/incidentwriter.h"

#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/migration/signatureneed.h"
#include "messages/groups/maskedgroups.h"
#include "payload/masking/maskedmessage.h"
#include "payload/fields/maskmarker.h"
#include "triage/sharing/fixprivacy.h"

#include <algorithm>
#include <map>
#include <set>

namespace dlo {

namespace {

//! Masks every text of one file. A value that is masked in one message is removed from all the others.
class FileMasking
{
public:
    FileMasking(MaskRules rules, MessageDecoder decoder, bool withDecrypted)
        : m_rules(std::move(rules))
        , m_decoder(std::move(decoder))
        , m_withDecrypted(withDecrypted)
    { }

    //! Call it for each message before any of the others.
    void scan(const LetterEntry &entry)
    {
        QString error = entry.error();
        if (!m_rules.isEmpty()) {
            const MaskScan scan(m_rules, entry.letter(), m_decoder);
            m_values.add(scan.values());
            m_originals.insert(scan.originalPointer());
            error = MessageMasker(scan).failure(error);
        }
        error = omittedPayloadOf(entry).removedFrom(error);
        if (error != entry.error())
            m_errors.insert({&entry.block(), entry.at()}, error);
    }

    [[nodiscard]] QString error(const LetterEntry &entry) const
    {
        return m_values.removedFrom(m_errors.value({&entry.block(), entry.at()}, entry.error()));
    }

    [[nodiscard]] DeadLetter letter(const LetterEntry &entry)
    {
        if (m_rules.isEmpty())
            return m_decoder.portable(entry.letter());
        const MaskScan scan(m_rules, entry.letter(), m_decoder);
        MessageMasker masker(scan, m_values, MessageMasker::Markers::Numbered);
        DeadLetter masked = omittedPayloadOf(entry).removedFrom(masker.letter());
        masked.error = error(entry);
        if (masker.text(masked.rowId) != masked.rowId) // it has to stay unique
            masked.rowId = QString::fromLatin1(maskmarker::numbered(++m_maskedRows));
        return masked;
    }

    [[nodiscard]] const MessageDecoder &decoder() const { return m_decoder; }

    //! The failure cause on the broker, as far as it may be shown.
    [[nodiscard]] QString sourceCause(const LetterEntry &entry) const
    {
        const QString own = causeOf(entry, m_decoder);
        const QString masked = withoutMaskedWords(own, entry.error(), error(entry));
        return hasWordsBeyondError(entry, own) ? text(masked) : masked;
    }

    //! The failure cause that a reader of the file finds.
    [[nodiscard]] QString causeInFile(const LetterEntry &entry) const
    {
        const QString &own = failureCauseOf(entry, m_decoder).key;
        if ((m_rules.isEmpty() || !hasWordsBeyondError(entry, own)) && error(entry) == entry.error())
            return own;
        const MaskScan scan(m_rules, entry.letter(), m_decoder);
        DeadLetter masked = MessageMasker(scan, m_values, MessageMasker::Markers::Numbered).letter();
        masked.error = error(entry);
        MessageDecoder::Settings settings = m_decoder.forPortable().settings();
        settings.expectations = m_decoder.settings().expectations;
        return causeOf(masked, MessageDecoder(std::move(settings)));
    }

    [[nodiscard]] QString text(const QString &text) const
    {
        const MaskScan nothing(m_rules, {}, {});
        return MessageMasker(nothing, m_values).text(text);
    }

    //! The owner's own address stays.
    [[nodiscard]] CauseNote note(const CauseNote &note) const
    {
        return {text(note.text), m_values.removedFrom(note.owner), text(note.ticket), note.isUntied, note.tag};
    }

    [[nodiscard]] bool isRevealedBy(const Change &fix) const
    {
        return mayRevealMaskedValue(fix, m_rules, m_values, m_originals);
    }

private:
    [[nodiscard]] OmittedPayload omittedPayloadOf(const LetterEntry &entry) const
    {
        return m_withDecrypted ? OmittedPayload() : OmittedPayload::ofDecrypted(entry.letter(), m_decoder);
    }

    MaskRules m_rules;
    MessageDecoder m_decoder;
    bool m_withDecrypted;
    MaskedValues m_values;
    QSet<QString> m_originals;
    QHash<std::pair<const LetterBlock *, quint32>, QString> m_errors; //!< those that their own message changes
    qsizetype m_maskedRows = 0;
};

//! Groups the messages by failure cause, and attaches the notes, fixes and runs.
class IncidentCauses
{
public:
    IncidentCauses(const LettersExport &what, const IncidentSources &sources, const FileMasking &masking)
        : m_what(what)
        , m_sources(sources)
        , m_masking(masking)
        , m_need(sources.base.causes.empty() ? nullptr : needSignatures())
    { }

    void add(const LetterEntry &entry)
    {
        const FailureCause &own = failureCauseOf(entry, m_masking.decoder());
        const QStringList otherNames = otherNamesOf(entry, m_masking.decoder());
        const IncidentCause names{
            .queue = entry.queue(), .cause = m_masking.causeInFile(entry), .sourceCause = m_masking.sourceCause(entry)};
        IncidentCause &cause = m_causes.try_emplace({names.queue, names.cause, names.sourceCause}, names).first->second;
        ++cause.messages;
        if (const CauseNote note = m_sources.notes.find(names.queue, own.key, otherNames);
            !note.isEmpty() && note != cause.note)
            cause.note = cause.note.mergedWith(note);
        const QString stored = CauseKey::versioned(own.key);
        for (const QString &name : QStringList(stored) + otherNames) {
            if (!m_described.insert({names.queue, names.cause, name}).second) // masking may join several causes
                continue;
            describe(cause, name, name != own.key);
            if (name == stored)
                std::ranges::copy_if(m_sources.runs, std::back_inserter(cause.runs), [&](const CauseAction &run) {
                    return run.queue == cause.queue && run.concerns(own);
                });
        }
    }

    [[nodiscard]] std::vector<IncidentCause> causes() const
    {
        std::vector<IncidentCause> all;
        all.reserve(m_causes.size());
        for (const auto &[key, cause] : m_causes)
            all.emplace_back(cause).note = m_masking.note(cause.note);
        std::ranges::stable_sort(all, std::ranges::greater(), &IncidentCause::messages);
        return all;
    }

    [[nodiscard]] qint64 fixesLeftOut() const { return std::ssize(m_leftOut); }

private:
    void describe(IncidentCause &cause, const QString &own, bool isAlias)
    {
        for (const IncidentCause &earlier : m_sources.base.causes) {
            if (earlier.queue != cause.queue || earlier.cause != own)
                continue;
            if (cause.sourceCause == own || (isAlias && earlier.sourceCause != own))
                cause.sourceCause = earlier.sourceCause;
            std::ranges::copy(earlier.runs, std::back_inserter(cause.runs));
            for (const IncidentFix &fix : earlier.fixes)
                addFix(cause, fix);
        }
        for (const SavedFix &fix : m_sources.fixes) {
            if (fix.queue == cause.queue && fix.cause == own)
                addFix(cause, {fix.name, fix.change});
        }
    }

    void addFix(IncidentCause &cause, const IncidentFix &fix)
    {
        const ChangeSpecification &change = fix.change.specification();
        if ((change.decrypted && !m_what.decrypted) || fix.change.toJson().contains(maskmarker::bytes)
            || m_masking.isRevealedBy(fix.change))
            m_leftOut.insert(fix.change.toJson());
        else if (!std::ranges::contains(cause.fixes, fix.change, &IncidentFix::change))
            cause.fixes.push_back({m_masking.text(fix.name), fix.change});
    }

    const LettersExport &m_what;
    const IncidentSources &m_sources;
    const FileMasking &m_masking;
    SignatureNeed m_need; //!< the file that is saved again may be from an earlier release
    std::map<std::tuple<QString, QString, QString>, IncidentCause> m_causes;
    std::set<std::tuple<QString, QString, QString>> m_described;
    std::set<QByteArray> m_leftOut;
};

} // namespace

IncidentOutcome writeIncident(LettersExport what, const IncidentSources &sources, const std::stop_token &stop,
                              std::atomic<qint64> *done)
{
    // Without a decoder, the export adds no decoded copy, which would not be masked.
    FileMasking masking(sources.rules, std::exchange(what.decoder, {}), what.decrypted);
    for (auto it = what.letters.begin(); it != what.letters.end() && !stop.stop_requested(); ++it)
        masking.scan(*it);
    IncidentCauses causes(what, sources, masking);
    for (auto it = what.letters.begin(); it != what.letters.end() && !stop.stop_requested(); ++it)
        causes.add(*it);
    IncidentOutcome outcome{.incident = sources.base, .fixesLeftOut = causes.fixesLeftOut()};
    outcome.incident.head.program = what.head.program;
    outcome.incident.head.exportedAt = what.head.exportedAt;
    outcome.incident.isMasked = sources.base.isMasked || !sources.rules.isEmpty();
    for (const MaskRule &rule : sources.rules.list()) // a path may quote a value
        outcome.incident.maskRules
            += rule.name.contains(u'[') || rule.name.contains(u'@') ? masking.text(rule.id()) : rule.id();
    outcome.incident.maskRules.removeDuplicates();
    outcome.incident.causes = causes.causes();

    what.format = ExportFormat::Incident;
    what.incidentHead = outcome.incident.toJson();
    what.convert = std::bind_front(&FileMasking::letter, &masking);
    outcome.file = exportLetters(what, stop, done);
    return outcome;
}

} // namespace dlo
