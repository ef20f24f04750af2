// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/editedheaders.h"

#include "brokers/failures/deathhistory.h"
#include "brokers/failures/writerencoding.h"
#include "payload/fields/headerchanges.h"
#include "payload/fields/jsonequal.h"
#include "payload/fields/maskmarker.h"
#include "redrive/plan/headerowners.h"

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

//! Takes back what a script does by the way: it may leave out a type, and print JSON anew.
void undoRewriting(std::vector<Header> &edited, const std::vector<Header> &own, const MessageDecoder &decoder)
{
    QHash<QString, size_t> seen;
    for (Header &row : edited) {
        const std::vector<Header> same = headersNamed(own, {row.name});
        const size_t at = seen[row.name]++;
        if (row.type.isEmpty())
            row.type = same.empty() ? headerjson::typeOfNew(row, {}, decoder.settings().headerTypes)
                                    : same[std::min(at, same.size() - 1)].type;
        const std::optional<QByteArray> old = at < same.size() ? same[at].value : std::nullopt;
        if (old && row.value && (old->startsWith('{') || old->startsWith('['))
            && jsonequal::haveSameContent(*old, *row.value))
            row.value = old;
    }
}

//! Every look at a quorum queue raises it, so the file has an older one.
bool countsDeliveries(const QString &name)
{
    return failures::isDeadLetteringHeader(name) && name.endsWith(u"-count");
}

//! Where a writer has replaced the type header, the export has the producer's in a read-only row.
std::vector<Header> withTypeEditMoved(std::vector<Header> edited, const std::vector<Header> &own)
{
    const auto old = std::ranges::find(own, failures::sourceTypeRow, &Header::name);
    const auto now = std::ranges::find(edited, failures::sourceTypeRow, &Header::name);
    if (old != own.end() && now != edited.end() && now->value != old->value) {
        const Header type{.name = failures::springTypeHeader, .value = std::exchange(now->value, old->value)};
        replaceHeaders(edited, type.name, {type});
    }
    return edited;
}

} // namespace

std::expected<headerjson::Rows, QString> EditedHeaders::editsBetween(const std::vector<Header> &own,
                                                                     std::vector<Header> edited,
                                                                     const MessageDecoder &decoder)
{
    using enum HeaderOwners::Owner;
    if (edited == own)
        return {};
    undoRewriting(edited, own, decoder);
    const HeaderOwners owners(own, edited, decoder);
    headerjson::Rows edits;
    for (const QString &name : changedHeaderNames(own, edited)) {
        const std::vector<Header> now = headersNamed(edited, {name});
        const HeaderOwners::Owner owner = owners.of(name);
        const bool isMasked = maskmarker::isIntroduced({.headers = headersNamed(own, {name})}, {}, now);
        if (countsDeliveries(name) || (owner == Failure && (now.empty() || isMasked)))
            continue;
        if (isMasked)
            return std::unexpected(tr("The header “%1” is masked. Export the messages without masking.").arg(name));
        if (owner == Redrive)
            return std::unexpected(
                tr("The header “%1” belongs to the broker or the redrive. Leave it as it was exported.").arg(name));
        if (owner == Failure)
            ignored += name;
        else
            edits.insert(name, now);
    }
    return edits;
}

std::expected<EditedHeaders, QString> EditedHeaders::of(const ReadLetter &row, const DeadLetter &letter,
                                                        const MessageDecoder &decoder)
{
    if (row.hasHeaders && row.letter.headers.empty() && letter.headers.size() > 1)
        return std::unexpected(tr("The row has lost all of its headers. To remove them, use the steps of a fix."));
    EditedHeaders result;
    const auto outer = result.editsBetween(
        letter.headers, row.hasHeaders ? withTypeEditMoved(row.letter.headers, letter.headers) : letter.headers,
        decoder);
    if (!outer)
        return std::unexpected(outer.error());
    result.rows = *outer;
    const auto original = decoder.originalOf(letter);
    if (!original || !original->headers)
        return result;

    // A failure record may have the headers of its original in the payload.
    DeadLetter edited = letter;
    if (row.letter.payload.isPresent())
        edited.payload = row.letter.payload;
    for (const auto &[name, rows] : outer->asKeyValueRange())
        replaceHeaders(edited.headers, name, rows);
    const auto now = decoder.originalOf(edited).value_or(*original).headers;
    const auto inner = result.editsBetween(*original->headers, now.value_or(*original->headers), decoder);
    if (!inner)
        return std::unexpected(inner.error());
    const bool hasOwnHeaders = std::ranges::any_of(*original->headers, [&](const Header &header) {
        return !outer->contains(header.name) && !std::ranges::contains(letter.headers, header);
    });
    for (const QString &name : hasOwnHeaders ? outer->keys() : QStringList()) {
        if (!inner->contains(name))
            return std::unexpected(
                tr("The header “%1” is not sent, because the failure record has the original's headers.").arg(name));
    }
    result.rows.insert(*inner);
    return result;
}

} // namespace dlo
