// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <optional>

class QPushButton;
class QSettings;

namespace dlo {

class ColumnSurveyor;
class NameSurveyor;
class FilterBar;
class LetterTableView;
class ListNotices;
class ListStatus;
class PlainLabel;
class RangeButton;
class Session;
class UntimedOffer;

//! The message list of one session, with its filter, its notices and its line for the status bar.
class LettersPane final : public QWidget
{
    Q_OBJECT
public:
    LettersPane(QSettings &settings, QWidget *parent = nullptr);

    void setSession(Session *session); //!< null: none
    [[nodiscard]] LetterTableView *table() { return m_table; }
    [[nodiscard]] FilterBar &filterBar() const { return *m_filter; }
    [[nodiscard]] ListNotices *notices() const
    {
        return m_notices;
    } //!< another pane may show them while this is hidden
    [[nodiscard]] ListStatus *status() const { return m_status; } //!< below the table until the status bar takes it
    [[nodiscard]] QString emptyText() const; //!< why no message is shown
    void openRangeChoices(); //!< the states and the time range to read
    void focusList();
    void selectFirst(); //!< only the first message, without taking the focus
    void showLetter(const LetterKey &key); //!< selects it, if it is in the list
    //! Only letters that failed in this time, as is said above the table until it is taken back there.
    //! \a arrivals: by how many the DLQ grew in it, if that is known.
    void showFailedBetween(qint64 from, qint64 to, qint64 arrivals = 0);
    //! \a line as if it had been typed.
    void filterBy(const QString &line);
    void clearFilter(); //!< the filter text and the time range

Q_SIGNALS:
    //! The letter to show; none when nothing is selected.
    void letterChosen(const std::optional<dlo::LetterKey> &key);
    void severalChosen(int count);
    void editRequested(); //!< of the letter chosen just now
    void retryRequested();
    void rebindRequested();
    void shownChanged(); //!< the rows or the selection, soon after

protected:
    void showEvent(QShowEvent *event) override;

private:
    void build();
    void updateColumns();
    void countSelection();
    void updateEmptyText();
    void chooseLetter();
    void saveColumns();

    QSettings &m_settings;
    QPointer<Session> m_session;
    FilterBar *m_filter;
    RangeButton *m_range;
    ColumnSurveyor *m_surveyor;
    NameSurveyor *m_nameSurveyor;
    LetterTableView *m_table;
    PlainLabel *m_empty;
    UntimedOffer *m_untimed;
    QPushButton *m_clear;
    ListNotices *m_notices;
    ListStatus *m_status;
    QTimer m_summaryDelay;
    std::optional<LetterKey> m_chosen;
    int m_selected = 0;
    bool m_selectionMoved = false; //!< since it was added up
};

} // namespace dlo
