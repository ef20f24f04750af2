// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/payloadcells.h"

#include "core/workerresult.h"
#include "masking/maskedmessage.h"
#include "masking/maskmarker.h"
#include "letters/lettercell.h"

#include <QFuture>
#include <QThreadPool>
#include <QtConcurrent>

namespace dlo {

namespace {

PayloadCells::Cells cellsOf(const LetterEntry &letter, const std::vector<PayloadPath> &paths, const MaskRules &masks)
{
    QStringList cells;
    const auto payload = letter.payload().value_or(QByteArrayView());
    const auto headers = letter.headers();
    const auto values = PayloadPath::allIn(payload, paths, headers);
    for (const PayloadValue &value : values)
        cells.append(value.shown());
    if (masks.isEmpty())
        return {.ofPaths = cells, .key = lettercell::recordKey(headers), .preview = previewOf(payload)};
    const DeadLetter masked = maskedCopy(masks, letter.letter());
    const auto maskedValues = PayloadPath::allIn(masked.payload.view(), paths, masked.headers);
    for (size_t i = 0; i < values.size(); ++i) {
        if (maskedValues[i] != values[i]) // missing if it lies inside a masked value
            cells[qsizetype(i)] = maskedValues[i].kind == PayloadValue::Kind::Missing ? QString(maskmarker::text)
                                                                                      : maskedValues[i].shown();
    }
    return {.ofPaths = cells,
            .error = masked.error,
            .key = lettercell::recordKey(masked.headers),
            .preview = previewOf(masked.payload.view())};
}

} // namespace

PayloadCells::PayloadCells(QThreadPool &pool, QObject *parent)
    : QObject(parent)
    , m_pool(pool)
{ }

void PayloadCells::setPaths(const std::vector<PayloadPath> &paths)
{
    m_paths = paths;
    m_rows.clear();
    m_asked.clear();
    ++m_generation;
}

void PayloadCells::setMasks(const MaskRules &masks)
{
    m_masks = masks;
    setPaths(m_paths);
}

std::optional<PayloadCells::Cells> PayloadCells::of(quint64 serial, const LetterStore::Entry &letter)
{
    if (const Row *known = m_rows.object(serial); known && known->letter == letter)
        return known->cells;
    const auto payload = letter.payload().value_or(QByteArrayView());
    if (payload.size() > small || m_decoding.hasChain(letter) || (m_masks.masksPayloads() && !isQuickToMask(payload))) {
        ask(serial, letter);
        return std::nullopt;
    }
    Cells cells = cellsOf(letter, m_paths, m_masks);
    m_rows.insert(serial, new Row{letter, cells});
    return cells;
}

//! What is not taken now is asked for again when it is painted again.
void PayloadCells::ask(quint64 serial, const LetterStore::Entry &letter)
{
    if (m_asked.contains(serial) || m_asked.size() >= mostAsked)
        return;
    m_asked.insert(serial);
    onWorker(&m_pool, [letter, paths = m_paths, masks = m_masks, decoding = m_decoding] {
        return cellsOf(decoding.decoded(letter), paths, masks);
    }).then(this, [this, serial, letter, generation = m_generation](const Cells &cells) {
        if (generation != m_generation)
            return;
        m_asked.remove(serial);
        m_rows.insert(serial, new Row{letter, cells});
        Q_EMIT found(serial);
    });
}

void PayloadCells::setDecoding(const PayloadDecoding &decoding)
{
    m_decoding = decoding;
    setPaths(m_paths);
}

} // namespace dlo
