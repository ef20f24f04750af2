// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "letters/names/namecache.h"
#include "views/redrive/runexportbutton.h"

#include <QAbstractTableModel>
#include <QPointer>

namespace dlo {

//! The messages of a run as the journal has them. Only the rows that a view asks for are read. GUI thread.
class PastRunModel final : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column : std::uint8_t
    {
        Message,
        Source,
        Outcome,
        Details,
        ColumnCount
    };

    PastRunModel(Journal &journal, const RunRecord &run, MessageDecoder decoder, QObject *parent = nullptr);

    [[nodiscard]] RunResults results() const;

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

Q_SIGNALS:
    void failed(const dlo::Error &error);

private:
    struct Row
    {
        QStringList cells = {};
        QString id = {};
    };
    static constexpr qsizetype keptPages = 64;

    QCoro::Task<> loadIds();
    QCoro::Task<> loadPage(qsizetype first);

    QPointer<Journal> m_journal;
    RunRecord m_run;
    MessageDecoder m_decoder;
    NameCache m_names;
    QList<qint64> m_ids;
    QCache<qsizetype, QList<Row>> m_pages{keptPages}; //!< by their first row; empty while loading
    quint64 m_generation = 0; //!< of the namer
};

} // namespace dlo
