// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/errorsignature.h"

#include <QHash>

#include <array>
#include <mutex>
#include <unordered_set>
#include <vector>

namespace dlo {

class LetterBlock;

//! The failure causes of one block, each computed when it is first needed. Results live as long as it. Any thread.
class SignatureColumn
{
public:
    //! What a refined cause depends on besides its message. Only the latest few are cached.
    using Context = std::array<quint64, 4>;

    //! From the error text alone.
    [[nodiscard]] const ErrorSignatures &at(const LetterBlock &block, quint32 row);
    //! For a row that stands in for a message which is not kept.
    void preset(quint32 row, ErrorSignatures signatures);

    [[nodiscard]] const ErrorSignatures *refined(const Context &context, quint32 row); //!< null: not known yet
    //! Without \a signatures, the result of at() stands.
    const ErrorSignatures &setRefined(const Context &context, quint32 row, std::optional<ErrorSignatures> signatures);

private:
    using Rows = std::vector<const ErrorSignatures *>;
    struct Hash
    {
        size_t operator()(const ErrorSignatures &each) const { return qHashMulti(0, each.current, each.aliases); }
    };

    std::mutex m_mutex;
    std::unordered_set<ErrorSignatures, Hash> m_distinct;
    Rows m_byRow;
    QHash<QString, const ErrorSignatures *> m_byRepeatedError;
    std::vector<std::pair<Context, Rows>> m_refined;
};

} // namespace dlo
