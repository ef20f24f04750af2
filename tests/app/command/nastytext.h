// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QString>

#include <algorithm>

namespace dlo::test {

using namespace Qt::StringLiterals;

//! What a terminal would obey, or what looks like something else.
inline const auto nasty = "{\"a\":\"\xc2\x9b"
                          "31m \xe2\x80\xae"
                          "fdp.exe \x7f\",\r\n \"b\":1.10}"_ba;
inline const auto nastyError = u"\x1b[31mred\x1b[0m\nsecond line\r\u202Egnp\u061C\u200B \u009b1m end"_s;

inline QJsonObject object(const QByteArray &line)
{
    return QJsonDocument::fromJson(line).object();
}

inline bool isTame(const QByteArray &text)
{
    const QString shown = QString::fromUtf8(text);
    return std::ranges::none_of(shown, [](QChar c) {
        const auto code = c.unicode();
        return (code < 0x20 && c != u'\n') || (code >= 0x7f && code < 0xa0) || code == 0x61c || code == 0x202e
            || code == 0x200b;
    });
}

} // namespace dlo::test
