// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "journal/verdict.h"
#include "payload/document/editabletext.h"

namespace dlo {

//! A message in the editor, and what is about to be done with it. A value.
struct SendPlan
{
    RedriveAction action = RedriveAction::Replay; //!< Replay, Republish or Remove
    bool choosesDestination = false;
    DeadLetter letter = {}; //!< as shown
    QByteArray payload = {}; //!< for Republish
    EditableText base = {}; //!< for the comparison
    QString typed = {};
    bool edited = false; //!< the payload
    std::optional<std::vector<Header>> headers = std::nullopt; //!< for Republish: edited, in place of the letter's own
    bool isEnvelope = false; //!< payload has the form of the broker's envelope, whoever put it there
    QByteArray wrapper = {}; //!< for Republish: the failure record, if \c letter is its original message
};

} // namespace dlo
