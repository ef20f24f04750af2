// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/banner.h"

namespace dlo {

//! The banner below the message. It knows what it is about, so that a notice can be withdrawn when its cause ends.
class LetterNotice : public Banner
{
    Q_OBJECT
public:
    enum class Topic : std::uint8_t
    {
        Other,
        InvalidPayload,
        InvalidHeaders,
        Gone
    };

    using Banner::Banner;

    void post(Topic topic, Kind kind, const sentences::Message &message)
    {
        m_topic = topic;
        show(kind, message);
    }
    [[nodiscard]] bool isAbout(Topic topic) const { return !isHidden() && m_topic == topic; }
    void withdraw(Topic topic)
    {
        if (isAbout(topic))
            dismiss();
    }

private:
    Topic m_topic = Topic::Other;
};

} // namespace dlo
