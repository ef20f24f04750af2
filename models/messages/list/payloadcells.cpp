// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/payloadcells.h"

#include "messages/groups/maskedgroups.h"
#include "messages/diagnosis/diagnosis.h"
#include "messages/diagnosis/cause.h"
#include "base/core/job.h"
#include "messages/names/namevalue.h"
#include "payload/masking/maskedmessage.h"
#include "payload/fields/maskmarker.h"
#include "messages/list/lettercell.h"

#include <QFuture>
#include <QThreadPool>

namespace dlo {

namespace {

//! The first faulty value in \a field, with the quotes that tell its type and show its white space.
QString faultyValue(const Diagnosis &diagnosis, const QString &field, FieldReader &shown, bool isMasking)
{
    const auto fault = std::ranges::find(diagnosis.faults, field, &PayloadFault::field);
    const auto path = FieldPath::parse(fault == diagnosis.faults.end() ? field : fault->pointers.value(0, field));
    if (!path)
        return {};
    const FieldReader::Found found = shown.find(*path);
    if (found.values.empty())
        return isMasking ? QString(maskmarker::text) : QString();
    return lettercell::firstLine(
        QString::fromUtf8(found.json->value(found.values.front()).left(PayloadValue::longest)).replace(u'\n', u' '));
}

PayloadCells::Cells cellsOf(const LetterEntry &letter, const MessageDecoder &decoder,
                            const std::vector<FieldPath> &paths, const MaskRules &masks, const QString &faultField)
{
    ShownMessage shown(letter, decoder, masks);
    PayloadCells::Cells cells{.error = masks.isEmpty() ? QString() : shown->letter().error(),
                              .key = lettercell::recordKey(shown->letter().headers()),
                              .preview = previewOf(shown->text())};
    if (!faultField.isEmpty())
        cells.fault = faultyValue(faultField.contains(u'*') ? diagnose(letter, decoder) : Diagnosis(), faultField,
                                  *shown, !masks.isEmpty());
    else if (failureCauseOf(letter, decoder).isRule)
        cells.fault = CauseKey::parse(maskedCause(letter, masks, decoder)).statement;

    FieldReader real(letter, decoder);
    cells.name = nameText(masks.isEmpty() ? *shown : real, *shown, savedNameField(letter, decoder));
    for (const FieldPath &path : paths) {
        const PayloadValue value = cellValue(*shown, path);
        const bool isInMaskedValue = !masks.isEmpty() && value == PayloadValue() && cellValue(real, path) != value;
        cells.ofPaths.append(isInMaskedValue ? QString(maskmarker::text) : value.shown());
    }
    return cells;
}

} // namespace

PayloadCells::PayloadCells(QThreadPool &pool, QObject *parent)
    : QObject(parent)
    , m_pool(pool)
{ }

void PayloadCells::setPaths(const std::vector<FieldPath> &paths)
{
    m_paths = paths;
    clear();
}

void PayloadCells::clear()
{
    m_rows.clear();
    m_asked.clear();
    ++m_generation;
}

void PayloadCells::setFaultField(const QString &field)
{
    m_faultField = field;
    clear();
}

void PayloadCells::setMasks(const MaskRules &masks)
{
    m_masks = masks;
    clear();
}

std::optional<PayloadCells::Cells> PayloadCells::of(quint64 serial, const LetterStore::Entry &letter)
{
    if (const Row *known = m_rows.object(serial); known && known->letter == letter)
        return known->cells;
    const auto payload = letter.payload().value_or(QByteArrayView());
    if (payload.size() > small || !m_decoder.isQuick(letter) || (!m_masks.isEmpty() && !isQuickToMask(payload))) {
        ask(serial, letter);
        return std::nullopt;
    }
    Cells cells = cellsOf(letter, m_decoder, m_paths, m_masks, m_faultField);
    m_rows.insert(serial, new Row{letter, cells});
    return cells;
}

//! What is not taken now is asked for again when it is painted again.
void PayloadCells::ask(quint64 serial, const LetterStore::Entry &letter)
{
    if (m_asked.contains(serial) || m_asked.size() >= mostAsked)
        return;
    m_asked.insert(serial);
    onWorker(&m_pool, [letter, paths = m_paths, masks = m_masks, decoder = m_decoder, field = m_faultField] {
        return cellsOf(letter, decoder, paths, masks, field);
    }).then(this, [this, serial, letter, generation = m_generation](const Cells &cells) {
        if (generation != m_generation)
            return;
        m_asked.remove(serial);
        m_rows.insert(serial, new Row{letter, cells});
        Q_EMIT found(serial);
    });
}

void PayloadCells::setDecoder(const MessageDecoder &decoder)
{
    m_decoder = decoder;
    clear();
}

} // namespace dlo
