// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/namefields.h"

class QWidget;

namespace dlo {

//! NameFields::setChoice(). It is saved on a worker, and a failure is reported over \a parent.
void chooseNameField(const MessageDecoder &decoder, const QString &dlq, const std::optional<FieldPath> &field,
                     QWidget *parent);

} // namespace dlo
