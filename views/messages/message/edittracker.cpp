// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/edittracker.h"

#include "views/messages/message/currentletter.h"
#include "views/editor/payload/headersview.h"
#include "views/editor/payload/payloadpanel.h"
#include "views/editor/payload/payloadviews.h"
#include "views/common/dialogparts.h"

#include <algorithm>
#include <chrono>

using namespace std::chrono_literals;

namespace dlo {

EditTracker::EditTracker(const CurrentLetter &current, const PayloadPanel &payload, const HeadersView &headers)
    : m_current(current)
    , m_payload(payload)
    , m_headers(headers)
{
    // the editor has already waited for a pause in typing
    setUpDelay(m_timer, 50ms, this, &EditTracker::changed);
    connect(&payload, &PayloadPanel::stateChanged, &m_timer, qOverload<>(&QTimer::start));
    connect(&headers, &HeadersView::changed, &m_timer, qOverload<>(&QTimer::start));
    connect(&payload, &PayloadPanel::composedChanged, this, &EditTracker::trackDecoders);
}

void EditTracker::reset()
{
    m_decoders.clear();
    m_queueLayers.clear();
    m_timer.start();
}

void EditTracker::trackDecoders()
{
    const auto &document = m_payload.views()->controller().document();
    auto active = m_payload.views()->controller().decoders();
    const bool onlyRemoved = std::ranges::mismatch(active, m_decoders).in1 == active.end();
    if (!onlyRemoved || !document.isEdited()) {
        m_queueLayers = document.parts().layers;
        const auto isOfQueue = [](const DecoderLayer &layer) {
            return layer.options.isOfQueue || layer.id == DecoderId::Registry || layer.id == DecoderId::LocalSchema;
        };
        while (!m_queueLayers.empty() && !isOfQueue(m_queueLayers.back()))
            m_queueLayers.pop_back();
        m_decoders = std::move(active);
    }
}

std::optional<MessageEdit> EditTracker::edit() const
{
    const auto &letter = m_current.shown();
    if (!letter || !m_payload.hasPayload() || (!m_payload.isEdited() && !m_headers.isEdited()))
        return std::nullopt;
    if (m_payload.isLoading() || !m_payload.views()->isComposedCurrent()
        || !m_payload.views()->whyNotSendable().isEmpty())
        return std::nullopt;
    return MessageEdit{.letter = *letter,
                       .payload = {.original = m_payload.views()->controller().document().payload(),
                                   .edited = m_payload.views()->lastComposed().bytes,
                                   .decoders = m_decoders,
                                   .decrypted = letter->protection != Protection::Plain
                                       || m_current.listed()->protection != Protection::Plain,
                                   .queueLayers = m_queueLayers},
                       .headers = m_headers.edited()};
}

} // namespace dlo
