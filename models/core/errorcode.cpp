// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "core/errorcode.h"

#include <QMetaEnum>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

QString errorcodes::codeName(ErrorCode code)
{
    static const QStringList names = [] {
        const QRegularExpression wordStart(u"(?<=.)(?=[A-Z])"_s);
        const auto keys = QMetaEnum::fromType<ErrorCode>();
        QStringList all;
        for (int i = 0; i < keys.keyCount(); ++i)
            all += QString::fromLatin1(keys.key(i)).replace(wordStart, u"-"_s).toLower();
        return all;
    }();
    return names.at(qsizetype(code));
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
