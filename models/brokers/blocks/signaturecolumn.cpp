// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/blocks/signaturecolumn.h"

#include "brokers/blocks/letterblock.h"

#include <algorithm>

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

void SignatureColumn::preset(quint32 row, ErrorSignatures signatures)
{
    signatures.isFinal = true;
    const std::scoped_lock lock(m_mutex);
    m_byRow.resize(std::max<size_t>(m_byRow.size(), row + 1));
    m_byRow[row] = &*m_distinct.insert(std::move(signatures)).first;
}

const ErrorSignatures *SignatureColumn::refined(const Context &context, quint32 row)
{
    const std::scoped_lock lock(m_mutex);
    const auto found = std::ranges::find(m_refined, context, &std::pair<Context, Rows>::first);
    return found == m_refined.end() ? nullptr : found->second[row];
}

const ErrorSignatures &SignatureColumn::setRefined(const Context &context, quint32 row,
                                                   std::optional<ErrorSignatures> signatures)
{
    constexpr size_t mostContexts = 4;
    const std::scoped_lock lock(m_mutex);
    auto found = std::ranges::find(m_refined, context, &std::pair<Context, Rows>::first);
    if (found == m_refined.end()) {
        if (m_refined.size() == mostContexts)
            m_refined.pop_back();
        found = m_refined.emplace(m_refined.begin(), context, Rows(m_byRow.size()));
    }
    return *(found->second[row] = signatures ? &*m_distinct.insert(*std::move(signatures)).first : m_byRow[row]);
}

} // namespace dlo
