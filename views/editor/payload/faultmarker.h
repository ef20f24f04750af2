// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "views/editor/payload/faultplaces.h"

namespace dlo {

class PayloadController;
class PayloadEditor;

//! Keeps the faults of a payload underlined in its editor until they are edited, and scrolls to the first.
class FaultMarker final : public QObject
{
public:
    FaultMarker(PayloadEditor &editor, const PayloadController &payload);

    void setPlaces(const FaultPlaces &places);

private:
    void locate();
    void mark(const std::vector<TextProblem> &problems);

    PayloadEditor &m_editor;
    const PayloadController &m_payload;
    FaultPlaces m_places;
    LatestJob<std::vector<TextProblem>> m_job;
    bool m_hasScrolled = false; //!< in the editor's present text
};

} // namespace dlo
