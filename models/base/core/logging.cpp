// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/logging.h"

namespace dlo {
Q_LOGGING_CATEGORY(lcHttp, "dlo.http", QtWarningMsg)
Q_LOGGING_CATEGORY(lcPractice, "dlo.practice", QtWarningMsg)
} // namespace dlo
