// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/errorsignature.h"

#include <QHash>

#include <mutex>
#include <set>
#include <vector>

namespace dlo {

class LetterBlock;

//! The error signatures of one block, each computed when it is first needed. Any thread.
class SignatureColumn
{
public:
    [[nodiscard]] const ErrorSignatures &at(const LetterBlock &block, quint32 row);

private:
    std::mutex m_mutex;
    std::set<ErrorSignatures> m_distinct;
    std::vector<const ErrorSignatures *> m_byRow;
    QHash<QString, const ErrorSignatures *> m_byRepeatedError;
};

} // namespace dlo
