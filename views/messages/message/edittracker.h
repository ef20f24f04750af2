// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/repair/messageedit.h"

#include <QObject>
#include <QTimer>

#include <optional>

namespace dlo {

class CurrentLetter;
class HeadersView;
class PayloadPanel;

//! Describes the edit of the current message as a MessageEdit.
class EditTracker : public QObject
{
    Q_OBJECT
public:
    EditTracker(const CurrentLetter &current, const PayloadPanel &payload, const HeadersView &headers);

    void reset(); //!< before another message is loaded
    //! None while nothing is edited, or the payload is invalid or still being composed. Copies no payload bytes.
    [[nodiscard]] std::optional<MessageEdit> edit() const;

Q_SIGNALS:
    void changed(); //!< debounced

private:
    void trackDecoders();

    const CurrentLetter &m_current;
    const PayloadPanel &m_payload;
    const HeadersView &m_headers;
    //! Outermost first. Removing a decoder after the edit does not remove it here.
    std::vector<DecoderId> m_decoders;
    std::vector<DecoderLayer> m_queueLayers; //!< PayloadEdit::queueLayers
    QTimer m_timer;
};

} // namespace dlo
