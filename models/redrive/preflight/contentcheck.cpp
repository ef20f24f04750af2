// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/contentcheck.h"

#include "content/decodedmessage.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

namespace dlo {

void ContentCheck::add(const CheckedMessage &message)
{
    if (!message.isSent())
        return;
    report().republished.add(message.message.content, message.queue());
    const bool isPlain = message.letter().protection == Protection::Plain;
    if (message.schema.isViolated.value() == Observed::Yes) {
        if (m_invalid.empty() && isPlain)
            m_invalidExample = message.schema.example;
        m_invalid.push_back(message.row);
    }
    m_unvalidated += message.schema.isViolated.value() == Observed::Unknown ? 1 : 0;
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
    if (message.isStillInvalid && message.schema.isViolated.value() != Observed::Yes)
        m_stillInvalid.push_back(message.row);
    if (message.changesEnvelope)
        m_changedEnvelopes.push_back(message.row);
    for (const FilledField &field : message.filled) {
        if (m_filled.contains(field) && !m_filledTwice.contains(field.first))
            m_filledTwice.append(field.first);
        m_filled.insert(field);
    }
    if (message.isChanged && size_t(report().changed++) < PreflightReport::mostSamples)
        addSample(message);
}

void ContentCheck::checkEncryption(const CheckedMessage &message)
{
    const OutgoingMessage &content = message.message.content;
    const Protection protection = message.letter().protection;
    report().mayDecrypt |= message.mayBeDecrypted;
    m_sentDecrypted += content.plainText && content.isSentDecrypted ? 1 : 0;
    if (const auto &places = content.encryptedPlaces; message.isChanged)
        m_mixesEncryption |= std::exchange(m_encryptedPlaces, places).value_or(places) != places;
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
    const SchemaContext schemas
        = RepublishRules::of(broker(), plan().ids).decoder().contextOf(message.letter(), message.queue());
    report().samples.push_back({message.verdict.letter, false, content.unedited, content.payload, schemas});
}

QCoro::Task<> ContentCheck::decodeSamples()
{
    auto decoding = QtConcurrent::run([samples = report().samples] mutable {
        for (PreflightReport::Sample &sample : samples) {
            const auto before = DecodedMessage::of(sample.before, sample.schemas);
            const auto after = DecodedMessage::of(sample.after, sample.schemas);
            if (before && after && !before->isDecrypted() && before->text() != after->text())
                std::tie(sample.before, sample.after) = std::pair(before->text(), after->text());
        }
        return samples;
    });
    report().samples = co_await qCoro(decoding).takeResult();
}

QCoro::Task<> ContentCheck::finish()
{
    findings().addRows(finding::unknownFields, m_withUnknownFields, {namelist::quoted(report().unknownFields)});
    if (!m_invalid.empty())
        findings().add(
            Finding::about(finding::violatesSchema, std::move(m_invalid))
                .because(m_invalidExample.isEmpty() ? QString() : tr("For example: %1").arg(m_invalidExample)));
    findings().addIf(!m_filledTwice.isEmpty(), {finding::fillsOneValue, 0, {namelist::quoted(m_filledTwice)}});
    findings().addIf(m_guessedSpellings > 0,
                     Finding(finding::base64Guessed, m_guessedSpellings).advisesIf(m_mayMisspell));
    findings().addRows(finding::stillInvalid, std::move(m_stillInvalid));
    findings().addRows(finding::changesNothing, std::move(m_missed));
    findings().addRows(finding::changesEnvelope, std::move(m_changedEnvelopes));
    findings().addRows(finding::movesEnvelope, std::move(m_movedEnvelopes));
    findings().addCount(finding::sentDecrypted, m_sentDecrypted);
    findings().addIf(m_mixesEncryption, {finding::mixedEncryption, report().changed});
    findings().addCount(finding::schemaUnchecked, m_unvalidated);
    report().republished.describe(findings(), plan().copy.keepsRetryState);
    if ((context().isDryRun || context().listed.isCurrent) && !report().samples.empty())
        co_await decodeSamples();
}

} // namespace dlo
