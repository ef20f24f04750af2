// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"

#include <QVarLengthArray>

namespace dlo {

/*! Finds the payload's strings in an error text. Plain words count only where they are marked as a value, so that
    "payment failed" stays as it is beside "status": "failed". Any thread. */
class EchoedValues
{
public:
    enum class Scope : std::uint8_t
    {
        All,
        Identifiers //!< in an outage, a host or a provider's name is part of the cause
    };
    EchoedValues(QString error, Scope scope);

    //! The error has a quotation or an ID, which is worth decoding a payload for.
    [[nodiscard]] bool isLikely() const { return m_isLikely; }
    [[nodiscard]] bool mayBeIn(QByteArrayView json) const; //!< without parsing
    //! The error with "<customer.id>" for the value of that field. Nothing if it repeats no value.
    [[nodiscard]] std::optional<QString> replaced(const JsonIndex &payload) const;

private:
    [[nodiscard]] bool isValueAt(qsizetype start, const QString &value) const;

    QString m_error;
    QVarLengthArray<qsizetype, 16> m_starts; //!< where a value may begin
    bool m_isLikely = false;
};

} // namespace dlo
