// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/headerrules.h"
#include "payload/fix/changespecification.h"
#include "payload/fields/decodedmessage.h"
#include "payload/fields/refusal.h"
#include "base/core/registeredschema.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QSet>

#include <expected>
#include <memory>
#include <optional>
#include <span>

namespace dlo {

//! A message after a change.
struct Changed
{
    QByteArray bytes = {};
    //! Values, patch operations and defects that the steps changed. What is replaced by the same tokens does not count.
    int places = 0;
    bool unchanged = false; //!< bytes are those that were there before
    std::vector<DecoderId> decoders = {}; //!< that the change went through
    std::optional<std::vector<Header>> headers = std::nullopt; //!< all of them, if any has changed
};

/*! What is done to each message of a plan: the steps in fixstep.h, in order. A step that has nothing to do is skipped;
   if all are, the message is refused with the first one's reason. Any other refusal of a step refuses the message.
   Except after step::Payload and step::Payloads, a changed payload is JSON. Header steps alone never read the payload.

   Exact: only the tokens concerned are replaced, everything else keeps its bytes: numbers, escapes, the order of
   members, names given twice elsewhere, white space. Values of the change are put in with the tokens that are written
   there (1.10 stays 1.10), with the white space that the payload uses; see JsonEdit for that of members and of moved
   values. All or nothing for each payload.

   Never a guess: where an object on the way to a place has that name twice, the payload is refused. Numbers are
   compared as decimals of any length and exponent, strings by what their escapes mean, lone surrogates among them.

   With decoders, the change applies to the decoded text. The result is encoded in the style of the original and decoded
   once more as a check. Compression rewrites all of its bytes; a payload that the change leaves as it is keeps them.
    Without decoders, a change that finds nothing to work on is tried through the suggested ones.

   The configured layers (DecodedMessage::outer()) lie outside of the change's own decoders. The change
   does not name the schema, so it applies to payloads of any schema ID. apply() may then wait for the registry.

   A payload is never discarded by accident. A patch or value that would replace every payload with a constant is
   rejected by of(), and a payload that a merge patch or a text replacement would wipe out is refused. step::Payload is
   the explicit way to send one payload in place of all.

   JSONPath is read by our own reader (content/jsonpath), not by jsoncons, whose dialect has what RFC 9535 has not
   (parent
   "^", "@.length", arithmetic, its own functions, a filter's truth by value) and which keeps one of two members of the
   same name, compares by double and works by recursion. What only older dialects know is refused when the change is
   made.

   Cost: some milliseconds for a payload of 1 MB, in proportion to its length; a change that multiplies, and an
   expression that never ends, are given up (TooExpensive).

   A value; immutable and cheap to copy; all of it on any thread, one change on many at once. */
class Change
{
public:
    static constexpr qsizetype maxPayload = qsizetype(64) * 1024 * 1024; //!< bytes, before and after a change
    static constexpr qsizetype maxEditedPayload = qsizetype(32) * 1024 * 1024; //!< of step::Payload
    static constexpr qsizetype maxEditedPayloads = qsizetype(24) * 1024 * 1024; //!< of step::Payloads, with their names
    static constexpr qsizetype maxSpecification = qsizetype(8) * 1024 * 1024; //!< bytes of a patch or value
    static constexpr int maxSpecificationDepth = 1'000;
    static constexpr int maxSteps = 100;

    Change(); //!< none
    [[nodiscard]] static std::expected<Change, ChangeError> of(const ChangeSpecification &specification);

    [[nodiscard]] const ChangeSpecification &specification() const;
    [[nodiscard]] bool isNone() const { return specification().steps.empty(); }
    [[nodiscard]] bool changesPayloads() const;
    [[nodiscard]] bool changesHeaders() const;
    //! The strings (unescaped), numbers and literals that it writes whatever the message is.
    [[nodiscard]] const QSet<QByteArray> &constants() const;
    //! The same change with these marks of ChangeSpecification added.
    [[nodiscard]] Change marked(bool isDecrypted, bool needsQueueDecoders, const Spelling &spelling = {}) const;
    [[nodiscard]] Change withoutDecoders() const; //!< for a text that has been through them
    //! Without the header steps. See applyChange() for a dead letter.
    [[nodiscard]] std::expected<Changed, Refusal> apply(const QByteArray &payload,
                                                        const SchemaContext &schemas = {}) const;
    //! With the header steps. \a types: HeaderRules::types.
    [[nodiscard]] std::expected<Changed, Refusal> apply(const QByteArray &payload, const SchemaContext &schemas,
                                                        const std::vector<Header> &headers,
                                                        std::span<const HeaderType> types) const;

    //! \a payload as apply() sees it. \a decoders: Changed::decoders.
    [[nodiscard]] DecodedMessage::Outcome decoded(const QByteArray &payload, std::span<const DecoderId> decoders,
                                                  const SchemaContext &schemas) const;

    //! One line of JSON, in the newest version; see models/redrive/plan/FORMAT.md.
    [[nodiscard]] QByteArray toJson() const;
    //! Refuses what it does not know whole: another version, another member. A change that of() rejects only
    //! because it discards payloads is read, since release 0.1.0 saved such plans, and refuses every payload.
    [[nodiscard]] static std::expected<Change, ChangeError> fromJson(QByteArrayView saved);

    bool operator==(const Change &other) const { return specification() == other.specification(); }

private:
    struct Made;
    [[nodiscard]] static std::expected<Change, ChangeError> parse(const ChangeSpecification &specification);

    std::shared_ptr<const Made> m_made;
};

} // namespace dlo
