// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "core/errorcode.h"

#include "core/enumcodes.h"

namespace dlo {

QString errorcodes::codeName(ErrorCode code)
{
    return enumCodes<ErrorCode>().at(qsizetype(code));
}

ErrorCode errorcodes::errorCodeOf(const QString &name)
{
    for (int code = 0; code < int(ErrorCode::Other); ++code) {
        if (name == ErrorCode(code))
            return ErrorCode(code);
    }
    return ErrorCode::Other;
}

bool errorcodes::operator==(const QString &name, ErrorCode code)
{
    return name == codeName(code);
}

} // namespace dlo
