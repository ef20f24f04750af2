// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "base/core/registeredschema.h"
#include "payload/masking/maskrules.h"
#include "session/linktemplate.h"

namespace dlo {

struct MessageLink
{
    QString name = {};
    QUrl url = {};
};

/*! The links of those \a templates for which \a letter has every value. A value that \a masks hide, wholly or in part,
    counts as missing. It may decode the payload, so call it on a worker. */
[[nodiscard]] std::vector<MessageLink> messageLinks(const std::vector<LinkTemplate> &templates,
                                                    const DeadLetter &letter, const MaskRules &masks = {},
                                                    const MessageDecoder &decoder = {});

} // namespace dlo
