// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "json/jsonindex.h"

#include <QStringList>

#include <memory>
#include <optional>
#include <vector>

namespace dlo {

//! Which payload fields and headers of a connection are personal data. Immutable, cheap to copy; any thread.
class MaskRules
{
public:
    MaskRules() = default;
    //! Entries are trimmed, and empty ones are dropped. An invalid path is kept and hides every payload.
    MaskRules(const QStringList &paths, const QStringList &headers);

    //! A JSON Pointer (RFC 6901) that starts with "/", or a JSONPath (RFC 9535).
    [[nodiscard]] static bool isValidPath(const QString &path);

    [[nodiscard]] const QStringList &paths() const { return m_paths; }
    [[nodiscard]] const QStringList &headers() const { return m_headers; }
    [[nodiscard]] bool isEmpty() const { return m_paths.isEmpty() && m_headers.isEmpty(); }
    [[nodiscard]] bool masksPayloads() const { return !m_paths.isEmpty(); }
    [[nodiscard]] bool masksHeader(const QString &name) const; //!< ignores case

    //! The first token of each selected value, in no particular order. Nothing if a path is invalid, ambiguous in this
    //! document or too expensive to evaluate.
    [[nodiscard]] std::optional<std::vector<JsonIndex::Token>> select(const JsonIndex &document) const;
    //! For a value without its document: false only if no rule can select it, a part of it or one of its parents.
    [[nodiscard]] bool mayMask(const QString &pointer, bool isContainer) const;

    bool operator==(const MaskRules &other) const { return m_paths == other.m_paths && m_headers == other.m_headers; }

private:
    struct Parsed;

    QStringList m_paths;
    QStringList m_headers;
    std::shared_ptr<const Parsed> m_parsed; //!< null without paths
};

} // namespace dlo
