// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/signin/commandwords.h"

#include "base/platform/processes.h"

#include <utility>

namespace dlo {

QByteArrayList shellWords(const QByteArray &text)
{
    QByteArrayList words;
    bool inWord = false;
    bool escaped = false;
    char quote = 0;
    for (const char c : text) {
        if (!escaped && quote == 0 && (c == ' ' || c == '\t' || c == '\n')) {
            inWord = false;
            continue;
        }
        if (!std::exchange(inWord, true))
            words.emplace_back();
        if (std::exchange(escaped, false)) {
            if (quote == '"' && c != '"' && c != '\\')
                words.last() += '\\';
            words.last() += c;
        } else if (c == '\\' && quote != '\'') {
            escaped = true;
        } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
            quote = quote == 0 ? c : '\0';
        } else {
            words.last() += c;
        }
    }
    return quote == 0 && !escaped ? words : QByteArrayList();
}

QStringList commandWords(const QByteArray &command)
{
    if (auto native = platform::splitNativeCommand(QString::fromUtf8(command)))
        return *std::move(native);
    QStringList words;
    for (const QByteArray &word : shellWords(command))
        words << QString::fromUtf8(word);
    return words;
}

} // namespace dlo
