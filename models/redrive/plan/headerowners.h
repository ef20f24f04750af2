// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"

namespace dlo {

//! Whose headers an edit of a message has changed. A fix may change only the producer's. Any thread.
class HeaderOwners
{
public:
    enum class Owner : std::uint8_t
    {
        Producer,
        Failure, //!< the message has it from its failure, and a redrive leaves it out
        Redrive //!< it is a mark of this program, describes the delivery, or would fake a failure
    };

    //! The arguments must outlive it.
    HeaderOwners(const std::vector<Header> &before, const std::vector<Header> &after, const MessageDecoder &decoder);

    [[nodiscard]] Owner of(const QString &name) const;
    //! The first changed header that is not the producer's. To remove a failure header is what a redrive does anyway.
    [[nodiscard]] std::optional<QString> firstProtected() const;

private:
    [[nodiscard]] bool describesDelivery(const QString &name) const;

    const std::vector<Header> &m_before;
    const std::vector<Header> &m_after;
    const std::vector<HeaderType> &m_types;
    QStringList m_stripped;
};

} // namespace dlo
