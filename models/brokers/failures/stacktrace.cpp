// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/stacktrace.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::stacktrace {

std::pair<QString, QString> pythonException(const QString &traceback)
{
    // The first line that is not indented after the last frame, and all that follows it.
    static const QRegularExpression raised(uR"(^([\w.<>]+)(?:: |$))"_s, QRegularExpression::MultilineOption);
    const auto match = raised.match(traceback, std::max<qsizetype>(traceback.lastIndexOf(u"\n  File "), 0));
    if (!match.hasMatch())
        return {{}, traceback.section(u'\n', -1)};
    return {match.captured(1), traceback.sliced(match.capturedEnd())};
}

QString withoutFrames(QByteArrayView trace)
{
    QByteArray kept;
    for (bool wasFrame = false; !trace.isEmpty();) {
        const qsizetype end = trace.indexOf('\n');
        const QByteArrayView line = end < 0 ? trace : trace.first(end + 1);
        const bool isFrame = line.startsWith("\tat ") || line.startsWith("   at ") || line.startsWith("    at ");
        if (!std::exchange(wasFrame, isFrame) || !isFrame)
            kept += line;
        trace = trace.sliced(line.size());
    }
    return QString::fromUtf8(kept);
}

bool isHeaderName(const QString &name)
{
    return name.endsWith(u"stacktrace") || name.endsWith(u"StackTrace") || name.endsWith(u"-stack")
        || name.endsWith(u"-error-details");
}

} // namespace dlo::stacktrace
