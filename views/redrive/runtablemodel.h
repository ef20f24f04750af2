// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriverunner.h"
#include "views/redrive/runexportbutton.h"

#include <QAbstractTableModel>
#include <QPointer>
#include <QSet>

#include <cstdint>
#include <vector>

namespace dlo {

class NameCache;

/*! The letters of a run, a row each, in the plan's order: which, where it stands, and why. GUI thread. */
class RunTableModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column
    {
        Letter,
        Place,
        Outcome,
        Tries,
        Why,
        ColumnCount
    };
    enum class Show : std::uint8_t
    {
        All,
        Trouble, //!< failed again, or neither done nor still to be done
        DiedAgain, //!< what was sent of it died again
    };

    explicit RunTableModel(RedriveRunner *run, QObject *parent = nullptr);

    void show(Show which);
    [[nodiscard]] Show shown() const { return m_show; }
    //! Those of which what was sent died again.
    void setDied(QSet<LetterKey> died);
    [[nodiscard]] RunResults results() const; //!< of all messages, whatever is shown
    //! Letters in trouble, whatever is shown.
    [[nodiscard]] static bool isTrouble(RowState state);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void take(const QList<qsizetype> &rows);
    void reflect(qsizetype letter);
    [[nodiscard]] bool belongs(qsizetype letter) const;
    void fill();
    static QCoro::Task<RunResults::Page> resultPage(QPointer<const RunTableModel> model, qsizetype first);
    [[nodiscard]] qsizetype letterOf(int row) const;
    [[nodiscard]] QString text(qsizetype letter, int column) const;

    QPointer<RedriveRunner> m_run;
    MessageDecoder m_decoder;
    NameCache *m_names;
    Show m_show = Show::All;
    std::vector<qsizetype> m_some; //!< when not all are shown: letters, ascending
    QSet<LetterKey> m_died;
};

} // namespace dlo
