// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <vector>

namespace dlo {

class OmittedPayload;

/*! Replaces what differs between the messages of one cause in an error's statement: words with a digit, addresses and
    the payload's strings. Status codes, vendor codes and event types stay. One thread at a time. */
class ErrorMask
{
public:
    static constexpr QLatin1StringView placeholder{"<*>"};

    explicit ErrorMask(QString statement);
    //! A value in quotes is replaced by the name of its field: "No such customer: '<customerId>'". False if the
    //! statement repeats nothing of \a json.
    bool addPayload(QByteArrayView json);
    /*! Keys are stored, so they also lose the parts and other spellings of an encrypted payload's values. A single word
        that \a json has as it stands is left to addPayload(), which keeps event types and codes. */
    bool addEncrypted(const OmittedPayload &payload, QByteArrayView json);
    void keepConstraint(); //!< its name often has digits: "orders_ibfk_1", "SYS_C008214"
    [[nodiscard]] QString masked() const;

private:
    //! A part of the statement that is decided as a whole.
    struct Span
    {
        qsizetype from = 0;
        qsizetype to = 0;
        QString replacement = {}; //!< empty: it stays
    };

    [[nodiscard]] std::vector<Span> disjointSpans() const;

    QString m_text;
    std::vector<Span> m_spans;
};

} // namespace dlo
