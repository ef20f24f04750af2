// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/names/sharedname.h"

#include "base/json/jsonwrite.h"

#include <QRegularExpression>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace dlo::sharedname {

namespace {

constexpr auto nameHeaderPrefix = "name "_L1; // no broker's header has the type that goes with it
constexpr auto nameHeaderType = "team"_L1;

} // namespace

Header headerOf(const MessageName &name)
{
    return {.name = nameHeaderPrefix + name.field, .type = nameHeaderType, .value = name.text.toUtf8()};
}

std::optional<MessageName> of(const DeadLetter &message)
{
    if (message.headers.size() != 1 || message.headers.front().type != nameHeaderType)
        return std::nullopt;
    const Header &header = message.headers.front();
    return MessageName{QString::fromUtf8(header.value.value_or(QByteArray())),
                       header.name.mid(nameHeaderPrefix.size())};
}

DeadLetter withField(DeadLetter message)
{
    const auto name = of(message);
    const FieldPath path = name ? FieldPath::parse(name->field).value_or(FieldPath()) : FieldPath();
    message.headers.clear();
    if (!path.header().isEmpty())
        message.headers.push_back({.name = path.header(), .value = name->text.toUtf8()});
    const auto segments = FieldPath::singleField(path.text());
    QByteArray payload;
    for (const QByteArray &segment : segments) {
        jsonwrite::appendString(payload += '{', QByteArrayView(segment));
        payload += ':';
    }
    jsonwrite::appendString(payload, name ? name->text : QString());
    message.payload = Slice::of(payload + QByteArray(std::ssize(segments), '}'));
    message.protection = Protection::Plain;
    return message;
}

QStringList termsOf(const QString &text)
{
    static const QRegularExpression number(uR"(\d{3,})"_s);
    const QString whole = text.trimmed().toCaseFolded();
    QStringList terms{whole};
    if (QUuid::fromString(whole).isNull()) {
        for (const auto &match : number.globalMatch(whole))
            terms += match.captured();
    }
    terms.removeAll(QString());
    terms.removeDuplicates();
    return terms;
}

} // namespace dlo::sharedname
