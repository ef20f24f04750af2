// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/assist/fieldadvisor.h"

//! What a FieldAdvisor has found, as plain text.
namespace dlo::advicetexts {

//! "named by the error · in 180 of 200 healthy messages"
[[nodiscard]] QString evidence(const Completion &completion);
//! The lines about the value \a json in \a field: its date, and what healthy messages have there.
[[nodiscard]] QStringList about(const FieldAdvisor &advisor, const QString &field, const QByteArray &json);

} // namespace dlo::advicetexts
