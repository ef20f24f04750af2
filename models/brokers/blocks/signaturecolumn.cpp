// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/blocks/signaturecolumn.h"

#include "brokers/blocks/letterblock.h"

namespace dlo {

const ErrorSignatures &SignatureColumn::at(const LetterBlock &block, quint32 row)
{
    std::unique_lock lock(m_mutex);
    m_byRow.resize(block.size());
    if (m_byRow[row])
        return *m_byRow[row];
    const QString error = block.error(row);
    const ErrorSignatures *known = m_byRepeatedError.value(error);
    if (!known) {
        lock.unlock();
        ErrorSignatures computed = errorSignatures(error);
        lock.lock();
        known = &*m_distinct.insert(std::move(computed)).first;
        if (!error.isDetached()) // the block holds only repeated errors as strings
            m_byRepeatedError.insert(error, known);
    }
    return *(m_byRow[row] = known);
}

} // namespace dlo
