// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "payload/fields/decodedmessage.h"
#include "views/editor/payload/payloadviews.h"

#include <QObject>

namespace dlo {

class CurrentLetter;

//! May wait for the registry, so it belongs on a worker.
[[nodiscard]] PayloadViews::QueueDecoding queueDecodingOf(const Slice &payload, const SchemaContext &schemas);

//! Hands the payload views the decoders of the current message: its queue's, and its schema from the registry.
class SchemaLoader : public QObject
{
    Q_OBJECT
public:
    SchemaLoader(const CurrentLetter &current, PayloadViews &views);

    void clear(); //!< also drops a lookup in progress
    //! For CurrentLetter::shown(). With \a decode, the payload is then shown as JSON.
    void load(bool decode);

private:
    const CurrentLetter &m_current;
    PayloadViews &m_views;
    LatestJob<PayloadViews::QueueDecoding> m_lookup;
};

} // namespace dlo
