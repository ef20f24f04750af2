// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QElapsedTimer>
#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <optional>

class QAction;
class QProgressBar;
class QPushButton;
class QSettings;
class QToolButton;

namespace dlo {

class Banner;
class ColumnSurveyor;
class ExpiryNotice;
class FilterBar;
class FailureStrip;
class LetterTableView;
class PlainLabel;
class RangeButton;
class ReadNotice;
class SelectionTally;
class Session;
class UntimedOffer;

//! The dead letters of one session: what is shown of which queue, a filter line, the table, a summary, and errors where
//! they arise.
class LettersPane final : public QWidget
{
    Q_OBJECT
public:
    LettersPane(QSettings &settings, QWidget *parent = nullptr);

    void setSession(Session *session); //!< null: none
    [[nodiscard]] LetterTableView *table() { return m_table; }
    [[nodiscard]] ReadNotice *readNotice() const { return m_reading; }
    [[nodiscard]] QAction *rangeAction() const; //!< opens the choice of states and time range
    void focusFilter();
    void focusList();
    void selectFirst(); //!< only the first message, without taking the focus
    void showLetter(const LetterKey &key); //!< selects it, if it is in the list
    //! Only letters that failed in this time, as is said above the table until it is taken back there.
    //! \a arrivals: by how many the DLQ grew in it, if that is known.
    void showFailedBetween(qint64 from, qint64 to, qint64 arrivals = 0);
    void clearFailedBetween();
    //! \a line as if it had been typed.
    void filterBy(const QString &line);
    [[nodiscard]] QString filterText() const; //!< the whole filter with its chip, even if it is not applied yet
    void setFilterText(const QString &line); //!< applies it at once and leaves the focus where it is
    void showAsChip(const QString &clause, const QString &label); //!< see FilterBar
    void removeChip();
    void clearFilter(); //!< the filter text and the time range

Q_SIGNALS:
    //! The letter to show; none when nothing is selected.
    void letterChosen(const std::optional<dlo::LetterKey> &key);
    void severalChosen(int count);
    void editRequested(); //!< of the letter chosen just now
    void retryRequested();
    void rebindRequested();
    void shownChanged(); //!< the rows or the selection, soon after

private:
    void build();
    void reflectLoading();
    void reflectError();
    void reflectNews();
    void reflectScope();
    void countSelection();
    void reflectSummary();
    void reflectEmptiness();
    void chooseLetter();
    void saveColumns();
    [[nodiscard]] QString scope() const;
    [[nodiscard]] QString emptyText() const;

    QSettings &m_settings;
    QPointer<Session> m_session;
    PlainLabel *m_scope;
    FilterBar *m_filter;
    RangeButton *m_range;
    Banner *m_banner;
    Banner *m_news;
    ExpiryNotice *m_expiry;
    ReadNotice *m_reading;
    SelectionTally *m_tally;
    ColumnSurveyor *m_surveyor;
    FailureStrip *m_failures;
    LetterTableView *m_table;
    PlainLabel *m_empty;
    UntimedOffer *m_untimed;
    QPushButton *m_clear;
    PlainLabel *m_summary;
    QProgressBar *m_progress;
    QToolButton *m_stop;
    QToolButton *m_goOn;
    QAction *m_retry;
    QAction *m_rebind;
    QAction *m_refresh; //!< for the news
    QTimer m_summaryDelay;
    QElapsedTimer m_loadingSince;
    std::optional<LetterKey> m_chosen;
    int m_selected = 0;
    bool m_selectionMoved = false; //!< since it was added up
    qint64 m_newsTold = 0;
    bool m_failedOffline = false; //!< the list has been in its failed state during an outage
};

} // namespace dlo
