// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/errorcode.h"

#include "base/core/enumcodes.h"

#include <QHash>

namespace dlo {

QString errorcodes::codeName(ErrorCode code)
{
    return enumCodes<ErrorCode>().at(qsizetype(code));
}

ErrorCode errorcodes::errorCodeOf(const QString &name)
{
    static const auto byName = [] {
        QHash<QString, ErrorCode> codes;
        for (int code = 0; code < int(ErrorCode::Other); ++code)
            codes.insert(codeName(ErrorCode(code)), ErrorCode(code));
        return codes;
    }();
    return byName.value(name, ErrorCode::Other);
}

bool errorcodes::operator==(const QString &name, ErrorCode code)
{
    return name == codeName(code);
}

ErrorId::ErrorId(const QString &text)
    : m_value(errorCodeOf(text))
    , m_brokerCode(m_value == ErrorCode::Other ? text : QString())
{ }

const QString &ErrorId::text() const
{
    return m_value == ErrorCode::Other ? m_brokerCode : enumCodes<ErrorCode>().at(qsizetype(m_value));
}

} // namespace dlo
