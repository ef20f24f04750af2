// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/diagnose/editfiles.h"

#include "payload/fields/jsonequal.h"
#include "base/core/userfile.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr QByteArrayView editorsByteOrderMark("\xEF\xBB\xBF");

//! As UTF-8 and without the final line breaks. Binary content stays as it is.
QByteArray editorsText(const QByteArray &bytes, bool keepsByteOrderMark)
{
    auto text = userfile::toUtf8(bytes, userfile::encodingOf(bytes.left(4)));
    if (!text || userfile::checkUtf8(*text))
        return bytes;
    if (text->startsWith(editorsByteOrderMark) && !(keepsByteOrderMark && bytes.startsWith(editorsByteOrderMark)))
        text->remove(0, editorsByteOrderMark.size());
    while (text->endsWith('\n') || text->endsWith('\r'))
        text->chop(1);
    return *text;
}

bool isMeantAsJson(QByteArrayView text)
{
    return jsonmend::inspect(text).verdict != jsonmend::Inspection::Verdict::OtherFormat;
}

} // namespace

EditFiles::EditFiles(QByteArray before, QByteArray after)
    : m_before(std::move(before))
    , m_after(std::move(after))
    , m_beforeText(editorsText(m_before, !m_after.startsWith(editorsByteOrderMark))) // unless that was the repair
{ }

bool EditFiles::isBefore(QByteArrayView text) const
{
    return text == m_before || text.trimmed() == QByteArrayView(m_beforeText).trimmed()
        || jsonequal::haveSameContent(text, m_beforeText);
}

QByteArray EditFiles::afterFor(const QByteArray &original) const
{
    const QByteArray text = editorsText(m_after, original.startsWith(editorsByteOrderMark));
    if (text.contains('\n') && !original.contains('\n'))
        return jsontext::minify(text).value_or(text);
    return text + (original.endsWith("\r\n") ? "\r\n" : original.endsWith('\n') ? "\n" : "");
}

bool EditFiles::isEditOf(const DeadLetter &letter, const MessageDecoder &decoder) const
{
    if (isBefore(letter.payload.view()) || isBefore(decoder.unwrapped(letter).payload.view()))
        return true;
    const auto decoded = decoder.decode(letter);
    return decoded && !decoded->decoders().empty() && isBefore(decoded->text());
}

std::expected<MessageEdit, NoFix> EditFiles::editOf(const DeadLetter &letter, const MessageDecoder &decoder) const
{
    const QByteArray stored = letter.payload.bytes();
    MessageEdit edit{.letter = decoder.unwrapped(letter),
                     .payload = {.decrypted = letter.protection != Protection::Plain}};
    const SchemaContext context = decoder.contextOf(edit.letter);
    QByteArray &original = edit.payload.original = edit.letter.payload.bytes();
    const bool isConfigured = DecodedMessage::isConfigured(original, context);
    if (original != stored && isBefore(stored)) { // the files have the whole failure record
        DeadLetter record = letter;
        record.payload = Slice::of(afterFor(stored));
        return EditFiles(original, decoder.unwrapped(record).payload.bytes()).editOf(letter, decoder);
    }
    if (!isEditOf(letter, decoder)) {
        const auto model = DecodedMessage::of(original, context);
        original = !isMeantAsJson(m_beforeText) ? m_before
            : isConfigured && model             ? model->encode(m_beforeText).value_or(m_beforeText)
                                                : m_beforeText;
        edit.letter.payload = Slice::of(original);
        edit.letter.rowId += u" edited"_s;
    }
    if (!isConfigured && isBefore(original) && isMeantAsJson(original)) {
        edit.payload.edited = afterFor(original);
        return edit;
    }
    const auto decoded = DecodedMessage::of(original, context);
    if (!decoded)
        return std::unexpected(NoFix::NotDecodable);
    const QByteArray text = afterFor(decoded->text());
    const bool isEncoded = isBefore(original) && (isMeantAsJson(original) || !isMeantAsJson(text));
    const auto edited = isEncoded ? m_after : decoded->encode(text);
    if (!edited)
        return std::unexpected(jsontext::validate(text) ? NoFix::NotReversible : NoFix::EditedNotJson);
    edit.payload.edited = *edited;
    edit.payload.decoders = decoded->decoders();
    edit.payload.decrypted |= decoded->isDecrypted();
    for (const auto &layer : decoded->outer().layers())
        edit.payload.queueLayers.push_back({layer.id, layer.options});
    return edit;
}

} // namespace dlo
