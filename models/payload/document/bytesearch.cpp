// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/document/bytesearch.h"

#include <QList>

#include <algorithm>
#include <array>
#include <cstring>

namespace dlo::bytesearch {

namespace {

constexpr qsizetype window = qsizetype(1024) * 1024; // bytes between two looks at the stop token

//! What is looked for: for each character the ways to write it.
class Pattern
{
public:
    Pattern(const QString &text, bool matchCase)
    {
        const auto points = text.toUcs4();
        for (const auto point : points) {
            std::vector<QByteArray> ways;
            const auto add = [&ways](char32_t c) {
                if (auto way = QString::fromUcs4(&c, 1).toUtf8(); !std::ranges::contains(ways, way)) {
                    ways.push_back(std::move(way));
                }
            };
            add(char32_t(point));
            if (!matchCase) {
                add(QChar::toLower(char32_t(point)));
                add(QChar::toUpper(char32_t(point)));
            }
            m_characters.push_back(std::move(ways));
        }
        for (const auto &way : m_characters.front()) {
            m_first[static_cast<unsigned char>(way.front())] = true;
            m_only = way.front();
            m_starts = std::max(m_starts, int(std::ranges::count(m_first, true)));
        }
    }

    //! The next place where it may begin.
    [[nodiscard]] const char *candidate(const char *at, const char *end) const
    {
        if (m_starts == 1) {
            const auto *const found = static_cast<const char *>(std::memchr(at, m_only, size_t(end - at)));
            return found != nullptr ? found : end;
        }
        while (at != end && !m_first[static_cast<unsigned char>(*at)]) {
            ++at;
        }
        return at;
    }
    //! Bytes of a match at \a at; 0: there is none.
    [[nodiscard]] qsizetype matchAt(const char *at, const char *end) const
    {
        const char *place = at;
        for (const auto &ways : m_characters) {
            const auto way = std::ranges::find_if(ways, [&](const QByteArray &bytes) {
                return bytes.size() <= end - place && std::memcmp(bytes.constData(), place, size_t(bytes.size())) == 0;
            });
            if (way == ways.end()) {
                return 0;
            }
            place += way->size();
        }
        return place - at;
    }

private:
    std::vector<std::vector<QByteArray>> m_characters;
    std::array<bool, 256> m_first = {};
    char m_only = 0;
    int m_starts = 0;
};

} // namespace

textsearch::Found find(QByteArrayView bytes, const QString &text, bool matchCase, const std::stop_token &cancel)
{
    textsearch::Found found;
    if (text.isEmpty() || !text.isValidUtf16()) {
        return found;
    }
    const Pattern pattern(text, matchCase);
    for (const char *at = bytes.cbegin(); at < bytes.cend();) {
        if (cancel.stop_requested()) {
            found.stop = textsearch::Stop::Cancelled;
            break;
        }
        // A match that begins in the window may end behind it.
        const char *const last = at + std::min<qsizetype>(window, bytes.cend() - at);
        while (at < last && (at = pattern.candidate(at, last)) < last) {
            const auto size = pattern.matchAt(at, bytes.cend());
            if (size == 0) {
                ++at;
                continue;
            }
            if (found.matches.size() == maxMatches) {
                found.stop = textsearch::Stop::TooMany;
                return found;
            }
            found.matches.push_back({.from = at - bytes.cbegin(), .size = size});
            at += size;
        }
    }
    return found;
}

std::optional<qsizetype> startOfLine(QByteArrayView bytes, qsizetype line)
{
    qsizetype start = 0;
    for (; line > 1; --line) {
        const auto feed = bytes.indexOf('\n', start);
        if (feed < 0) {
            return std::nullopt;
        }
        start = feed + 1;
    }
    return start;
}

} // namespace dlo::bytesearch
