// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/messagereader.h"

namespace dlo::validation {

/*! Violations that \a text prints as data: lists of issues (Zod, Ajv, Pydantic, class-validator) and messages by field
   (marshmallow, Django REST framework, Laravel, ASP.NET). */
[[nodiscard]] Violations readIssueLists(QStringView text);

} // namespace dlo::validation
