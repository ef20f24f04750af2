// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/changeerrortext.h"

#include "views/common/changesentences.h"

#include <algorithm>
#include <QList>

using namespace Qt::StringLiterals;

namespace dlo {

QString changeErrorText(const ChangeError &error, const QByteArray &text, ChangeFile file)
{
    using Code = ChangeError::Code;
    QString cause = changesentences::ofError(error);
    if (file == ChangeFile::Patch && error.code == Code::JsonPatchAsMergePatch)
        return cause + u" Use --json-patch."_s;
    if (file == ChangeFile::Patch && error.code == Code::MergePatchAsJsonPatch)
        return cause + u" Use --merge-patch."_s;
    // A syntax error names its own position, and the other offsets of a saved change count from inside a string.
    const auto whole = file == ChangeFile::Patch ? ChangeError::Part::Text : ChangeError::Part::Saved;
    if (error.part != whole || error.code == Code::NotJson || error.code == Code::TooLarge
        || error.code == Code::TooDeep)
        return cause;
    const QByteArray before = text.first(std::min(error.offset, text.size()));
    const auto column = QString::fromUtf8(before.sliced(before.lastIndexOf('\n') + 1)).toUcs4().size() + 1;
    return u"Line %1, column %2: %3"_s.arg(QString::number(before.count('\n') + 1), QString::number(column), cause);
}

} // namespace dlo
