// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/migration/signatureneed.h"

#include <QSet>
#include <QStringList>

#include <vector>

namespace dlo {

//! A failure cause that was found to be new.
struct SeenError
{
    QString signature = {};
    QStringList aliases = {}; //!< under which the same messages may have been reported before
};

//! The causes that alerts have reported for one queue or group. Two connections to a broker find the same ones.
class KnownErrors
{
public:
    //! Returns those that have not been reported, and counts them as reported.
    std::vector<SeenError> take(const std::vector<SeenError> &seen);
    //! An alert in the journal has reported it.
    void know(const QString &name, bool mayBeSignature);

    //! No more are reported, because the errors of this queue evidently differ for each message.
    static constexpr qsizetype most = 1000;

private:
    QSet<QString> m_known;
    SignatureNeed m_need;
};

} // namespace dlo
