// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/headerrules.h"
#include "payload/fix/fixstep.h"
#include "payload/fix/textreplacement.h"
#include "payload/fix/values/conversion.h"

#include <span>

namespace dlo {

//! Its place is "header:NAME".
[[nodiscard]] bool isHeaderStep(const FixStep &step);
//! The headers that a header step reads or writes; none for any other step.
[[nodiscard]] QStringList headerNamesOf(const FixStep &step);
//! The marks of a redrive and a broker's record of dead-lettering, which no fix may forge on any broker.
[[nodiscard]] bool isBookkeepingHeader(const QString &name);

/*! A step at the place "header:NAME". It concerns every row of that name, and values are those of headerjson.h. A row
    keeps its position and, unless the step states one, its type. Unlike in a payload, Set adds what is missing.
    Immutable; any thread. */
class HeaderStep
{
public:
    //! Of a step that isHeaderStep(). BadField: the name is empty or isBookkeepingHeader().
    [[nodiscard]] static std::expected<HeaderStep, ChangeError> of(const FixStep &step);

    //! \a types: HeaderRules::types. Refusal::pointer is the place. After a refusal \a headers are of no use.
    [[nodiscard]] std::expected<void, Refusal> apply(std::vector<Header> &headers,
                                                     std::span<const HeaderType> types) const;

private:
    enum class Kind : std::uint8_t
    {
        Set,
        Add,
        Remove,
        Rename,
        Rewrite
    };
    using Done = std::expected<void, Refusal>;
    using Rows = std::vector<Header *>;

    [[nodiscard]] static std::expected<HeaderStep, ChangeError> ofValues(Kind kind,
                                                                         const std::optional<QByteArray> &value,
                                                                         const std::optional<QByteArray> &only);
    [[nodiscard]] std::expected<Rows, Refusal> select(std::vector<Header> &headers,
                                                      std::span<const HeaderType> types) const;
    [[nodiscard]] Done rewrite(const Rows &rows) const;
    [[nodiscard]] std::unexpected<Refusal> refusal(Refusal::Code code, bool hasNothingToDo = false) const;

    Kind m_kind = Kind::Set;
    QString m_name;
    QString m_newName; //!< of Rename
    Header m_value;
    QByteArray m_json; //!< m_value as it was written
    std::optional<Header> m_only;
    std::optional<TextReplacement> m_replacement; //!< of Rewrite, or else
    std::optional<Conversion> m_conversion;
};

} // namespace dlo
