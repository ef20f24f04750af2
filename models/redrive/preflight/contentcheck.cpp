// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/contentcheck.h"

#include "base/core/job.h"
#include "payload/fields/decodedmessage.h"
#include "payload/fields/headerchanges.h"

namespace dlo {

void ContentCheck::add(const CheckedMessage &message)
{
    if (!message.isSent())
        return;
    report().republished.add(message.message.content, message.queue());
    if (message.message.content.isUnwrapped)
        m_unwrapped.push_back(message.row);
    const bool isPlain = message.letter().protection == Protection::Plain;
    if (message.schema.isViolated == Observed::Yes) {
        if (m_invalid.empty() && isPlain)
            m_invalidExample = message.schema.example;
        m_invalid.push_back(message.row);
    }
    m_unvalidated += message.schema.isViolated == Observed::Unknown ? 1 : 0;
    if (message.request.pushes() && !message.unknownFields.isEmpty()) {
        m_withUnknownFields.push_back(message.row);
        report().unknownFields.append(message.unknownFields);
        report().unknownFields.removeDuplicates();
    }
    if (plan().action == RedriveAction::Push && isPlain
        && size_t(report().pushed.size()) < PreflightReport::mostSamples)
        report().pushed.append(message.message.content.payload);
    checkChange(message);
    checkEncryption(message);
}

void ContentCheck::checkChange(const CheckedMessage &message)
{
    m_guessedSpellings += message.spelling == SpellingDoubt::None ? 0 : 1;
    m_mayMisspell |= message.spelling == SpellingDoubt::Unconfirmed;
    if (message.isMissed)
        m_missed.push_back(message.row);
    if (message.isStillInvalid && message.schema.isViolated != Observed::Yes)
        m_stillInvalid.push_back(message.row);
    if (message.changesEnvelope)
        m_changedEnvelopes.push_back(message.row);
    for (const FilledField &field : message.filled)
        m_filled[field].push_back(message.row);
    if (message.isNotCompared)
        m_notCompared.push_back(message.row);
    if ((message.isChanged || message.request.headers) && size_t(report().changed++) < PreflightReport::mostSamples)
        addSample(message);
}

void ContentCheck::checkEncryption(const CheckedMessage &message)
{
    const OutgoingMessage &content = message.message.content;
    const Protection protection = message.letter().protection;
    report().mayDecrypt |= message.mayBeDecrypted;
    m_sentDecrypted += content.plainText && content.isSentDecrypted ? 1 : 0;
    if (message.isChanged && !message.request.copy.sendsPlainText)
        m_encrypted[message.queue()][content.encryptedPlaces].push_back(message.row);
    // The broker has not decrypted it, so it moves the envelope itself (queen-http.md section 9).
    if (plan().action == RedriveAction::Replay
        && (protection == Protection::Envelope || protection == Protection::DecryptedHere))
        m_movedEnvelopes.push_back(message.row);
}

void ContentCheck::addSample(const CheckedMessage &message)
{
    const OutgoingMessage &content = message.message.content;
    if (message.letter().protection != Protection::Plain || content.plainText)
        return report().samples.push_back({message.verdict.letter, true});
    PreflightReport::Sample sample{message.verdict.letter};
    if (message.isChanged) {
        sample.before = content.unedited;
        sample.after = content.payload;
        sample.schemas
            = RepublishRules::of(broker(), plan().ids).decoder().contextOf(message.letter(), message.queue());
    }
    if (const auto &edited = message.request.headers) {
        const QStringList names = changedHeaderNames(content.ownHeaders, *edited);
        sample.headersBefore = headersNamed(content.ownHeaders, names);
        sample.headersAfter = headersNamed(*edited, names);
    }
    report().samples.push_back(std::move(sample));
}

//! What the sample has shown is assumed of the messages outside it.
void ContentCheck::describeFilled()
{
    Finding::Rows rows = std::move(m_notCompared);
    QStringList fields;
    for (const auto &[field, filled] : std::as_const(m_filled).asKeyValueRange()) {
        if (filled.size() < 2)
            continue;
        fields += field.first;
        std::ranges::copy(filled, std::back_inserter(rows));
    }
    fields.sort();
    fields.removeDuplicates();
    if (!fields.isEmpty())
        findings().addRows(finding::fillsOneValue, std::move(rows), {namelist::quoted(fields)});
}

//! The harm is to the messages that lack the encryption of a place that others have encrypted.
void ContentCheck::describeMixedEncryption()
{
    for (const auto &[queue, kinds] : std::as_const(m_encrypted).asKeyValueRange()) {
        QSet<QString> all;
        for (const auto &[places, rows] : kinds.asKeyValueRange())
            all += places;
        Finding::Rows exposed;
        for (const auto &[places, rows] : kinds.asKeyValueRange()) {
            if (places != all && !places.contains(QString())) // the whole payload
                std::ranges::copy(rows, std::back_inserter(exposed));
        }
        if (!exposed.empty())
            findings().add(Finding::about(finding::mixedEncryption, std::move(exposed)).concerning(queue));
    }
}

QCoro::Task<> ContentCheck::decodeSamples()
{
    auto decoding = onWorker([samples = report().samples] mutable {
        for (PreflightReport::Sample &sample : samples) {
            const auto before = DecodedMessage::of(sample.before, sample.schemas);
            const auto after = DecodedMessage::of(sample.after, sample.schemas);
            if (before && after && !before->isDecrypted() && before->text() != after->text())
                std::tie(sample.before, sample.after) = std::pair(before->text(), after->text());
        }
        return samples;
    });
    report().samples = co_await decoding;
}

QCoro::Task<> ContentCheck::finish()
{
    findings().addRows(finding::unknownFields, m_withUnknownFields, {namelist::quoted(report().unknownFields)});
    if (!m_invalid.empty())
        findings().add(
            Finding::about(finding::violatesSchema, std::move(m_invalid))
                .because(m_invalidExample.isEmpty() ? QString() : tr("For example: %1").arg(m_invalidExample)));
    describeFilled();
    describeMixedEncryption();
    if (const QStringList &empty = report().republished.emptyMappedFields; !empty.isEmpty())
        findings().addRows(finding::mappingFindsNothing, std::move(m_unwrapped), {namelist::quoted(empty)});
    findings().addIf(m_guessedSpellings > 0,
                     Finding(finding::base64Guessed, m_guessedSpellings).advisesIf(m_mayMisspell));
    findings().addRows(finding::stillInvalid, std::move(m_stillInvalid));
    findings().addRows(finding::changesNothing, std::move(m_missed));
    findings().addRows(finding::changesEnvelope, std::move(m_changedEnvelopes));
    findings().addRows(finding::movesEnvelope, std::move(m_movedEnvelopes));
    findings().addCount(finding::sentDecrypted, m_sentDecrypted);
    findings().addCount(finding::schemaUnchecked, m_unvalidated);
    report().republished.describe(findings(), std::ranges::any_of(plan().allParts(), [](const RedrivePlan &part) {
                                      return part.copy.keepsRetryState;
                                  }));
    if ((context().isDryRun || context().listed.isCurrent) && !report().samples.empty())
        co_await decodeSamples();
}

} // namespace dlo
