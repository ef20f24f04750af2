// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QElapsedTimer>
#include <QPointer>
#include <QWidget>

class QItemSelection;
class QProgressBar;
class QToolButton;

namespace dlo {

class PlainLabel;
class SelectionTally;
class Session;

//! The line about the message list in the status bar: "148 of 452", "9 new messages (F5)", and the progress of loading.
class ListStatus final : public QWidget
{
    Q_OBJECT
public:
    explicit ListStatus(QWidget *parent);

    void setSession(Session *session); //!< null: none
    void setSelection(const QItemSelection &selection, int rows);
    void setFilterTooLong(bool tooLong) { m_isFilterTooLong = tooLong; }
    void updateUi();
    [[nodiscard]] bool isOutdated() const; //!< the DLQ has changed since the list was read

Q_SIGNALS:
    void updated();

private:
    void build();
    void fitSummary();
    void updateProgress();
    [[nodiscard]] qint64 knownCount() const;
    [[nodiscard]] QString summary() const;
    [[nodiscard]] QString news() const;

    QPointer<Session> m_session;
    SelectionTally *m_tally;
    PlainLabel *m_summary;
    QToolButton *m_news;
    QProgressBar *m_progress;
    QToolButton *m_stop;
    QToolButton *m_resume;
    QElapsedTimer m_loadingSince;
    int m_selected = 0;
    bool m_isFilterTooLong = false;
};

} // namespace dlo
