// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"

#include <QTest>

namespace dlo::test {

//! JSON written with single quotes, which need no escapes in a table.
inline QByteArray requoted(QByteArray text)
{
    return text.replace('\'', '"');
}

template <typename Step>
std::expected<Change, ChangeError> made(const QByteArray &text)
{
    return Change::of({.steps = {Step{text}}});
}

template <typename Step>
std::expected<Changed, Refusal> applied(const QByteArray &text, const QByteArray &payload)
{
    const auto change = made<Step>(text);
    if (!change) {
        qWarning("no change: code %d at %lld", int(change.error().code), qlonglong(change.error().offset));
        return std::unexpected(Refusal{});
    }
    return change->apply(payload);
}

inline std::expected<Changed, Refusal> patched(const QByteArray &patch, const QByteArray &payload)
{
    return applied<step::Patch>(patch, payload);
}

inline std::expected<Changed, Refusal> merged(const QByteArray &patch, const QByteArray &payload)
{
    return applied<step::Merge>(patch, payload);
}

//! The bytes, or "refused N".
inline QByteArray outcome(const std::expected<Changed, Refusal> &changed)
{
    return changed ? changed->bytes : "refused " + QByteArray::number(int(changed.error().code));
}

inline QByteArray refused(Refusal::Code code)
{
    return "refused " + QByteArray::number(int(code));
}

} // namespace dlo::test
