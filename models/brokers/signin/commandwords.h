// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayList>
#include <QStringList>

namespace dlo {

//! Splits as Python's shlex.split() does, without any expansion. Empty if a quote or an escape is not finished.
[[nodiscard]] QByteArrayList shellWords(const QByteArray &text);

//! As the AWS CLI splits a credential_process: on Windows, a backslash belongs to the path.
[[nodiscard]] QStringList commandWords(const QByteArray &command);

} // namespace dlo
