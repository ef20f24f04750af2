// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/cellvalue.h"

#include <QCoreApplication>
#include <QMap>
#include <QUrl>

#include <expected>
#include <functional>
#include <variant>

namespace dlo {

//! The entry of ConnectionProfile::options with its link templates, one "Name = URL" per line. No broker reads it.
inline constexpr QLatin1StringView linksOption("links");

/*! A named http or https URL with placeholders for values of a message. They can stand only after the host, so no
    message decides where a link leads. docs/reference/connections.md has the syntax. Immutable; any thread. */
class LinkTemplate
{
    Q_DECLARE_TR_FUNCTIONS(LinkTemplate)
public:
    static constexpr qsizetype mostTemplates = 8;
    static constexpr qsizetype longestName = 40;
    static constexpr qsizetype longestValue = 2000; //!< bytes

    struct TraceId
    { };
    struct FailureTime
    {
        EpochMs offset = 0;
        bool isEpoch = false; //!< milliseconds instead of ISO 8601
    };
    using Placeholder = std::variant<TraceId, FailureTime, FieldPath>;
    //! The bytes that stand for a placeholder. Empty: the message has none.
    using Values = std::function<QByteArray(const Placeholder &)>;

    //! One "Name = URL". The error is a translated sentence.
    [[nodiscard]] static std::expected<LinkTemplate, QString> parse(const QString &line);
    //! The valid lines of a linksOption, which may have been edited by hand.
    [[nodiscard]] static std::vector<LinkTemplate> listOf(const QString &text);
    //! What is wrong with the first bad line of a linksOption. Empty: nothing.
    [[nodiscard]] static QString problemIn(const QString &text);

    [[nodiscard]] const QString &name() const { return m_name; }
    [[nodiscard]] const QString &pattern() const { return m_pattern; }
    [[nodiscard]] QString line() const; //!< for parse()
    //! With the values percent-encoded. Nothing if one of them is missing or too long.
    [[nodiscard]] std::optional<QUrl> fill(const Values &values) const;

private:
    LinkTemplate() = default;
    [[nodiscard]] static std::optional<Placeholder> placeholderOf(const QString &text);
    [[nodiscard]] QString readPattern(); //!< returns what is wrong with it

    QString m_name;
    QString m_pattern;
    QStringList m_literals; //!< before, between and after the placeholders
    std::vector<Placeholder> m_placeholders;
};

} // namespace dlo
