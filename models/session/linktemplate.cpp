// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/linktemplate.h"

#include "base/core/typedtime.h"
#include "base/core/typedvalue.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

std::optional<LinkTemplate::Placeholder> LinkTemplate::placeholderOf(const QString &text)
{
    static const QRegularExpression time(u"^time(?:([+-])([^:]+))?(:ms)?$"_s);
    constexpr std::chrono::days longestOffset{366};
    if (text == "trace"_L1)
        return TraceId();
    if (const auto match = time.match(text); match.hasMatch()) {
        const auto offset = match.hasCaptured(2) ? typedvalue::duration(match.captured(2))
                                                 : std::optional(std::chrono::milliseconds(0));
        if (!offset || *offset > longestOffset)
            return std::nullopt;
        return FailureTime{match.captured(1) == "-"_L1 ? -offset->count() : offset->count(), match.hasCaptured(3)};
    }
    const auto path = FieldPath::parse(text);
    const bool isOneWord = path && path->segments().size() == 1 && !text.startsWith(u'/'); // a misspelt placeholder
    return path && !isOneWord ? std::optional<Placeholder>(*path) : std::nullopt;
}

QString LinkTemplate::readPattern()
{
    // Other braces are the URL's own, as in a JSON parameter.
    static const QRegularExpression braces(u"\\{([A-Za-z/$][^{}]*)(\\}?)"_s);
    static const QRegularExpression start(u"^https?://([^/?#]*)"_s, QRegularExpression::CaseInsensitiveOption);
    // QUrl would repair a stray % by encoding every %, also those of the values.
    static const QRegularExpression unescaped(u"[\\s\\p{Cc}\\p{Cf}]|%(?![0-9A-Fa-f]{2})"_s,
                                              QRegularExpression::UseUnicodePropertiesOption);
    const auto origin = start.match(m_pattern);
    if (!origin.hasMatch())
        return tr("The URL must start with https:// or http://.");
    if (origin.captured(1).contains(u'{'))
        return tr("A placeholder cannot be part of the host or port.");
    if (origin.captured(1).contains(u'@'))
        return tr("The URL must not contain a username or password.");
    if (const QUrl url(origin.captured(), QUrl::StrictMode); !url.isValid() || url.host().isEmpty())
        return tr("The URL has no valid host.");
    qsizetype end = 0;
    for (const auto &match : braces.globalMatch(m_pattern)) {
        const auto placeholder = match.capturedLength(2) > 0 ? placeholderOf(match.captured(1)) : std::nullopt;
        if (!placeholder)
            return tr("“%1” is not a placeholder. Use {trace}, {header:NAME}, {/json/pointer}, {time} or "
                      "{time-15m:ms}. Write a literal brace as %2.")
                .arg(match.captured().left(longestName), "%7B"_L1);
        m_literals << m_pattern.sliced(end, match.capturedStart() - end);
        m_placeholders.push_back(*placeholder);
        end = match.capturedEnd();
    }
    m_literals << m_pattern.sliced(end);
    if (std::ranges::any_of(m_literals, [](const QString &literal) { return literal.contains(unescaped); }))
        return tr("The URL must be percent-encoded: write a space as %1 and a percent sign as %2.")
            .arg("%20"_L1, "%25"_L1);
    return {};
}

std::expected<LinkTemplate, QString> LinkTemplate::parse(const QString &line)
{
    LinkTemplate link;
    link.m_name = line.section(u'=', 0, 0).simplified();
    link.m_pattern = typedvalue::trimmed(line.section(u'=', 1)).toString();
    if (link.m_name.isEmpty() || link.m_pattern.isEmpty() || link.m_name.contains("://"_L1))
        return std::unexpected(tr("Write a link as “Name = URL”."));
    if (link.m_name.size() > longestName)
        return std::unexpected(tr("The name is longer than %1 characters.").arg(longestName));
    if (link.m_pattern.contains(u'\n'))
        return std::unexpected(tr("Write a link as “Name = URL”."));
    if (QString problem = link.readPattern(); !problem.isEmpty())
        return std::unexpected(std::move(problem));
    return link;
}

std::vector<LinkTemplate> LinkTemplate::listOf(const QString &text)
{
    std::vector<LinkTemplate> links;
    for (const QString &line : text.split(u'\n')) {
        if (auto link = parse(line); link && std::ssize(links) < mostTemplates)
            links.push_back(*std::move(link));
    }
    return links;
}

QString LinkTemplate::problemIn(const QString &text)
{
    QStringList names;
    for (int number = 0; const QString &line : text.split(u'\n')) {
        ++number;
        if (line.trimmed().isEmpty())
            continue;
        const auto link = parse(line);
        QString problem;
        if (!link)
            problem = link.error();
        else if (names.contains(link->name()))
            problem = tr("There is already a link “%1”.").arg(link->name());
        else if (names.size() == mostTemplates)
            problem = tr("A connection can have at most %1 links.").arg(mostTemplates);
        if (!problem.isEmpty())
            return tr("Line %1: %2").arg(QString::number(number), problem);
        names << link->name();
    }
    return {};
}

QString LinkTemplate::line() const
{
    return m_name + " = "_L1 + m_pattern;
}

std::optional<QUrl> LinkTemplate::fill(const Values &values) const
{
    QString text = m_literals.constFirst();
    for (qsizetype next = 1; const Placeholder &placeholder : m_placeholders) {
        const QByteArray value = values(placeholder);
        // Encoded or not, a browser takes dots alone for a step in the path.
        if (value.isEmpty() || value.size() > longestValue || value == "." || value == "..")
            return std::nullopt;
        text += QString::fromLatin1(value.toPercentEncoding()) + m_literals.at(next++);
    }
    const QUrl url(text);
    return url.isValid() ? std::optional(url) : std::nullopt;
}

} // namespace dlo
