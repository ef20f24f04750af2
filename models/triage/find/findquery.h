// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterentry.h"
#include "payload/fields/fieldpath.h"
#include "payload/fields/messagedecoder.h"
#include "messages/search/valuelist.h"
#include "payload/masking/maskrules.h"

#include <QDateTime>

#include <memory>
#include <vector>

namespace dlo {

//! How closely a value matches the text 8812, best first.
enum class MatchRank : std::uint8_t
{
    Exact, //!< 8812, or a condition with "="
    Word, //!< ORD-8812
    Part, //!< 188123, a part of a UUID, or any other condition
};

//! Where a message matches a query.
struct FieldMatch
{
    qsizetype value = 0; //!< index into FindQuery::values()
    //! A FieldPath text, or the filter language's name for another part ("error:", "id:"). Empty if there is none.
    QString field = {};
    QString excerpt = {}; //!< the field's value, shortened around the match, and masked
    bool isExact = false;
    bool isDecrypted = false; //!< the excerpt must not reach the disk unasked
    MatchRank rank = MatchRank::Part; //!< Exact if and only if isExact
    bool isNear
        = false; //!< of a list: the value is spelled differently here, is a part of the field, or is a reference
};

struct MatchOutcome
{
    std::vector<FieldMatch> matches = {}; //!< the best one for a filter; see locateValues() for a list
    bool isUntested = false; //!< there is no match, but the message could not be read completely
    //! The field of this message that FindQuery::header() names, even without a match. proposeField() needs its tally.
    QString headerField = {};
};

//! What a search looks for: a filter, or a list of values. Immutable and cheap to copy; any thread.
class FindQuery
{
public:
    FindQuery(); //!< matches nothing
    //! A list if ValueList::isList() or the filter is only "PATH in (…)", and otherwise a filter.
    [[nodiscard]] static std::expected<FindQuery, SearchError> parse(const QString &text, const QDateTime &now);
    //! Without \a field, each value is looked for everywhere, like the text of a filter.
    [[nodiscard]] static FindQuery ofList(ValueList list, const std::optional<FieldPath> &field);

    [[nodiscard]] bool isList() const;
    [[nodiscard]] bool isNamedValue() const; //!< such as "Order ID: 8812", which is not read as a filter
    [[nodiscard]] const QStringList &values() const; //!< of a filter: its text alone
    [[nodiscard]] const QString &header() const; //!< ValueList::header
    [[nodiscard]] bool isFieldNamed() const; //!< header() is the name in "orderId in (…)"
    [[nodiscard]] const std::optional<FieldPath> &field() const;
    //! Whether the \a value with this index counts only in the list's field. Short numbers equal others by chance.
    [[nodiscard]] bool needsField(qsizetype value) const;
    [[nodiscard]] bool needsField() const; //!< whether any value does, although field() is not given

    //! For a worker. Its cost does not depend on the number of values. \a masks apply to the excerpts.
    [[nodiscard]] MatchOutcome match(const LetterEntry &letter, const MessageDecoder &decoder,
                                     const MaskRules &masks = {}) const;

private:
    struct Private;
    explicit FindQuery(Private parts);

    std::shared_ptr<const Private> m_private;
};

} // namespace dlo
