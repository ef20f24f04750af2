// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/document/textsearch.h"

#include <QByteArrayView>
#include <QString>

#include <optional>
#include <stop_token>

namespace dlo {

//! Searches in UTF-8 text of any size as it lies there. Pure functions for a worker.
namespace bytesearch {

inline constexpr std::size_t maxMatches = 100'000;

//! The matches count bytes. Without \a matchCase a letter is also found in its other case.
[[nodiscard]] textsearch::Found find(QByteArrayView bytes, const QString &text, bool matchCase,
                                     const std::stop_token &cancel = {});

//! Where line \a line starts, from 1; none: there are not so many.
[[nodiscard]] std::optional<qsizetype> startOfLine(QByteArrayView bytes, qsizetype line);

} // namespace bytesearch

} // namespace dlo
