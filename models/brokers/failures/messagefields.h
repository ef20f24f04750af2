// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failureformats.h"
#include "brokers/jsonread.h"

#include <map>

namespace dlo::failures {

//! Looks up Sources in one message, parsing each JSON text at most once. The headers and body must outlive it.
class MessageFields
{
public:
    MessageFields(const std::vector<Header> &headers, QByteArrayView body)
        : m_headers(headers)
        , m_body(body)
    { }
    Q_DISABLE_COPY_MOVE(MessageFields)
    ~MessageFields() = default;

    //! Without parsing: false if the message certainly does not match.
    [[nodiscard]] bool mayMatch(const Format &format) const;
    [[nodiscard]] bool mayMatch(const Packing &packing) const;
    [[nodiscard]] bool matches(const Format &format);
    //! Makes the packed headers visible to later lookups. The message's own headers take precedence.
    void unpack(const Packing &packing);

    //! Trimmed, and cut with an ellipsis after \a longest characters. An array becomes one line for each element.
    [[nodiscard]] QString text(const Sources &sources, qsizetype longest);
    [[nodiscard]] std::optional<EpochMs> time(const Sources &sources);
    [[nodiscard]] std::optional<int> count(const Sources &sources);
    [[nodiscard]] std::optional<qint64> number(const Sources &sources); //!< not negative
    [[nodiscard]] std::optional<WrappedMessage> wrapped(const Wrapping &wrapping);
    //! The bytes of \a source within its header's value or the body. Null: absent.
    [[nodiscard]] QByteArrayView bytes(const Source &source);
    //! The index of the last header by which \a format is recognised, or -1.
    [[nodiscard]] qsizetype lastIndexOf(const Format &format) const;
    [[nodiscard]] const std::vector<Header> &headers() const { return m_headers; }
    [[nodiscard]] const std::vector<Header> &unpacked() const { return m_unpacked; }

private:
    [[nodiscard]] const Header *header(const QString &name, Source::Pick pick = Source::Pick::Last) const;
    [[nodiscard]] QByteArrayView container(const Source &source) const;
    [[nodiscard]] std::optional<jsonread::JsonValue> json(const Source &source);
    [[nodiscard]] QString value(const Source &source); //!< empty: absent
    [[nodiscard]] std::vector<Header> members(const Source &object, const QString &valuePointer);

    const std::vector<Header> &m_headers;
    QByteArrayView m_body;
    std::vector<Header> m_unpacked;
    std::map<std::pair<const char *, qsizetype>, Result<jsonread::JsonAnswer>> m_parsed; //!< by address and size
};

} // namespace dlo::failures
