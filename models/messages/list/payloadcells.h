// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterstore.h"
#include "messages/list/cellvalue.h"
#include "payload/masking/maskrules.h"
#include "payload/fields/messagedecoder.h"
#include "messages/list/payloadpreview.h"

#include <QCache>
#include <QObject>
#include <QSet>
#include <QStringList>

#include <optional>
#include <vector>

class QThreadPool;

namespace dlo {

/*! What stands at some places of payloads, as cells of a table: a small payload is looked at when a row is shown, a
   large one on the worker, and what was found is kept for the rows that were shown last. GUI thread. */
class PayloadCells final : public QObject
{
    Q_OBJECT
public:
    static constexpr qsizetype small = qsizetype(64) * 1024; //!< bytes of a payload that is looked at on the spot
    static constexpr int mostKept = 4096; //!< rows
    static constexpr int mostAsked = 64; //!< large payloads that wait for the worker

    //! \a pool must outlive it.
    explicit PayloadCells(QThreadPool &pool, QObject *parent = nullptr);

    void setPaths(const std::vector<FieldPath> &paths);
    [[nodiscard]] const std::vector<FieldPath> &paths() const { return m_paths; }
    void clear(); //!< drops the cached cells
    void setMasks(const MaskRules &masks);
    void setDecoder(const MessageDecoder &decoder);
    void setFaultField(const QString &field);
    [[nodiscard]] const QString &faultField() const { return m_faultField; }
    [[nodiscard]] bool isMasking() const { return !m_masks.isEmpty(); }

    //! All of it is masked.
    struct Cells
    {
        QStringList ofPaths = {}; //!< see PayloadValue::shown()
        QString error = {}; //!< only while isMasking()
        QString key = {};
        QString name = {}; //!< empty if the identifying field is missing or masked
        PayloadPreview preview = {};
        QString fault = {}; //!< the value at faultField(), or else the cause if that is a rule
    };
    //! Nothing: found() follows.
    [[nodiscard]] std::optional<Cells> of(quint64 serial, const LetterStore::Entry &letter);

Q_SIGNALS:
    void found(quint64 serial);

private:
    struct Row
    {
        LetterStore::Entry letter; //!< so that another one in its place is not taken for it
        Cells cells;
    };
    void ask(quint64 serial, const LetterStore::Entry &letter);

    QThreadPool &m_pool;
    std::vector<FieldPath> m_paths;
    QString m_faultField;
    MaskRules m_masks;
    MessageDecoder m_decoder;
    QCache<quint64, Row> m_rows{mostKept};
    QSet<quint64> m_asked;
    quint64 m_generation = 0; //!< of the paths; answers for others are late
};

} // namespace dlo
