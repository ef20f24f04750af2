// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/editor/text/problems.h"

namespace dlo {

struct Diagnosis;

//! Where the faults of a Diagnosis are in the text of a payload, however it is formatted. A value; any thread.
class FaultPlaces
{
public:
    FaultPlaces() = default;
    explicit FaultPlaces(const Diagnosis &diagnosis);

    [[nodiscard]] bool isEmpty() const { return m_places.empty() && m_syntax.isEmpty(); }
    //! Without the objects that lack a member, for a text that may be only the payload's envelope.
    [[nodiscard]] FaultPlaces valuesOnly() const;
    //! The places in \a text that are still as in \a original, from top to bottom. For a worker.
    [[nodiscard]] std::vector<TextProblem> in(const QString &text, const QString &original) const;

private:
    struct Place
    {
        QString pointer = {};
        QString message = {};
        bool isMissing = false;
        bool isHint = false;
    };

    std::vector<Place> m_places;
    QString m_syntax; //!< why the payload is not JSON
};

} // namespace dlo
