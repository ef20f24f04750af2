// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/editedexport.h"

#include "payload/fields/jsonequal.h"
#include "payload/fields/maskmarker.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/diagnosis.h"
#include "messages/diagnosis/valueform.h"
#include "messages/exchange/lettersreader.h"
#include "redrive/plan/editedheaders.h"

#include <algorithm>

#include <QFile>

namespace dlo {

namespace {

/*! A script may print every payload anew, with other white space, escapes and numbers. An equal number is an edit only
    in a field that \a letter was rejected for. */
bool isEditOf(const QByteArray &before, const QByteArray &after, const DeadLetter &letter,
              const MessageDecoder &decoder)
{
    if (before == after)
        return false;
    const auto left = JsonIndex::of(before);
    const auto right = JsonIndex::of(after);
    if (!left || !right || !jsonequal::haveSameContent(before, after))
        return true;
    const auto numbersAt = [](const JsonIndex &json, const QString &field) {
        QByteArrayList numbers;
        for (const JsonIndex::Token token : pointerpattern::values(json, field)) {
            if (valueform::isNumeric(valueform::typeOf(json.token(token))))
                numbers += json.token(token).toByteArray();
        }
        return numbers;
    };
    return std::ranges::any_of(diagnose(letter, decoder).faults, [&](const PayloadFault &fault) {
        return numbersAt(*left, fault.field) != numbersAt(*right, fault.field);
    });
}

} // namespace

std::expected<EditedExport, FileFault> EditedExport::read(const QString &file, userfile::Source source,
                                                          const std::stop_token &stop)
{
    const auto device = userfile::open(file, source);
    if (!device)
        return std::unexpected(device.error());
    EditedExport edited;
    edited.m_file = file;
    LettersReader reader(**device);
    qint64 lastLine = 1;
    while (auto item = stop.stop_requested() ? std::nullopt : reader.next()) {
        if (auto *row = std::get_if<ReadLetter>(&*item)) {
            lastLine = row->line;
            std::vector<ReadLetter> &same = edited.m_rowsByKey[row->letter.key()];
            same.push_back(std::move(*row));
        } else {
            edited.m_unreadable.emplace_back(std::get<FileFault>(*item)).file = file;
        }
    }
    if (reader.fault()) {
        FileFault fault = reader.fault()->where;
        fault.file = file;
        return std::unexpected(fault);
    }
    if (reader.format().kind != ImportFormat::Kind::Export)
        return std::unexpected(FileFault{.file = file,
                                         .detail = tr("The file is not an export in JSON Lines. Export the messages, "
                                                      "and change only their payloads or headers.")});
    if (reader.ending().cut)
        edited.m_unreadable.push_back(
            {.file = file,
             .line = lastLine + 1,
             .detail = tr("The file is cut off: it has no end line, so rows may be missing.")});
    return edited;
}

FileFault EditedExport::problemIn(const ReadLetter &row, const QString &sentence) const
{
    return {.file = m_file, .line = row.line, .detail = sentence};
}

std::expected<std::optional<QByteArray>, QString> EditedExport::editOf(const ReadLetter &row, const DeadLetter &letter,
                                                                       const MessageDecoder &decoder)
{
    if (!row.letter.payload.isPresent())
        return std::unexpected(tr("The row has no payload. Export decrypted payloads to edit them."));
    const QByteArray payload = row.letter.payload.bytes();
    if (maskmarker::isIntroduced(letter, payload, {}))
        return std::unexpected(tr("The payload has masked values. Export the messages without masking."));
    if (row.letter.protection == Protection::Envelope && row.payloadChanged)
        return std::unexpected(tr("The payload is encrypted. Export decrypted payloads to edit them."));
    // The list may have only the cipher text, which the review decrypts.
    const bool isComparable = letter.payload.isPresent() && letter.protection != Protection::Envelope
        && row.letter.protection != Protection::Envelope;
    const bool isEdited
        = isComparable ? isEditOf(letter.payload.bytes(), payload, letter, decoder) : row.payloadChanged;

    const auto decoded = row.decodedPayload ? decoder.decode(letter) : std::unexpected(Refusal());
    if (row.decodedPayload && !decoded && !isEdited)
        return std::unexpected(tr("The message cannot be decoded here, so its decodedPayload cannot be applied."));
    const bool isTextEdited = decoded && isEditOf(decoded->text(), *row.decodedPayload, letter, decoder);
    if (isEdited && isTextEdited)
        return std::unexpected(tr("Both payload and decodedPayload were edited. Edit only one of them."));
    if (!isEdited && !isTextEdited)
        return std::nullopt;

    const QByteArray before = isEdited ? letter.payload.bytes() : decoded->text();
    const QByteArray after = isEdited ? payload : *row.decodedPayload;
    if (const auto valid = jsontext::validate(after); !valid && jsontext::validate(before))
        return std::unexpected(tr("The edited payload is not valid JSON. %1").arg(valid.error().reason()));
    if (isEdited) {
        DeadLetter edited = letter;
        edited.payload = Slice::of(payload);
        return decoder.unwrapped(edited).payload.bytes();
    }
    if (after.count(maskmarker::bytes) > before.count(maskmarker::bytes))
        return std::unexpected(tr("The payload has masked values. Export the messages without masking."));
    const auto encoded = decoded->encode(after);
    if (!encoded)
        return std::unexpected(tr("The edited decodedPayload does not fit the format or schema of the message."));
    return *encoded;
}

std::expected<EditedExport::Fix, FileFault> EditedExport::fixFor(std::vector<DeadLetter> candidates,
                                                                 const RepublishRules &rules) const
{
    Fix fix{.problems = m_unreadable};
    step::Payloads payloads;
    bool isDecrypted = false;
    auto unmatched = m_rowsByKey;
    for (DeadLetter &letter : candidates) {
        const std::vector<ReadLetter> rows = unmatched.take(letter.key());
        if (rows.size() != 1) {
            for (const ReadLetter &row : rows)
                fix.problems.push_back(
                    problemIn(row, tr("The file has several rows for this message. Keep one of them.")));
            continue;
        }
        const ReadLetter &row = rows.front();
        const auto headers = EditedHeaders::of(row, letter, rules.decoder());
        const bool hasHeaders = headers && !headers->rows.isEmpty();
        const auto edit = row.payloadLeftOut && hasHeaders ? std::nullopt : editOf(row, letter, rules.decoder());
        if (!edit || !headers) {
            fix.problems.push_back(problemIn(row, edit ? headers.error() : edit.error()));
            continue;
        }
        fix.ignoredHeaders += headers->ignored;
        if (!*edit && !hasHeaders) {
            ++fix.unchanged;
            continue;
        }
        const QString message = rules.changeContextOf(letter).message;
        if (*edit) {
            isDecrypted = isDecrypted || letter.protection != Protection::Plain;
            payloads.byMessage.insert(message, **edit);
        }
        if (hasHeaders)
            payloads.headersByMessage.insert(message, headerjson::writeRows(headers->rows));
        fix.letters.push_back(std::move(letter));
    }
    fix.ignoredHeaders.removeDuplicates();
    for (const std::vector<ReadLetter> &rows : std::as_const(unmatched)) {
        for (const ReadLetter &row : rows)
            fix.problems.push_back(problemIn(row,
                                             tr("The row matches none of the selected dead letters. Its message may be "
                                                "gone, or its IDs were changed.")));
    }
    std::ranges::stable_sort(fix.problems, {}, &FileFault::line);
    const auto change = Change::of({.steps = {payloads}, .decrypted = isDecrypted});
    if (!change)
        return std::unexpected(FileFault{
            .file = m_file,
            .detail
            = tr("The edited payloads exceed %1 MiB. Split the file.").arg(Change::maxEditedPayloads / 1024 / 1024)});
    fix.change = *change;
    return fix;
}

} // namespace dlo
