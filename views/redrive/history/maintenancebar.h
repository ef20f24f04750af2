// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/banner.h"
#include "views/redrive/history/historyexport.h"

#include <QPointer>
#include <QTimer>

#include <stop_token>

class QProgressBar;
class QPushButton;

namespace dlo {

class JournalArchive;
class PlainLabel;
class TrashKeeper;

//! The size and retention of the trash, emptying it, and the exports, with their progress.
class MaintenanceBar final : public QWidget
{
    Q_OBJECT
public:
    using Selection = std::function<QList<qint64>()>; //!< the selected entries

    MaintenanceBar(JournalArchive &archive, TrashKeeper &keeper, Selection selection, QWidget *parent);
    ~MaintenanceBar() override;

    //! Counting reads all of the trash, so that waits for this.
    void setTrashShown(bool shown);
    void askToExportJournal();
    void askToExportCsv(const HistoryExport &what);
    // These replace the file.
    QCoro::Task<> exportJournal(QString file);
    QCoro::Task<> exportCsv(HistoryExport what, QString file);

Q_SIGNALS:
    void retentionRequested(); //!< it is set in the preferences
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    QCoro::Task<> count();
    void askToEmpty();
    QCoro::Task<> empty(std::optional<QList<qint64>> entries); //!< nothing: all
    [[nodiscard]] std::function<void(qint64 done, qint64 all)> progressSlot();
    void setWork(const QString &text); //!< empty: there is none
    void updateControls();

    QPointer<JournalArchive> m_archive;
    QPointer<TrashKeeper> m_keeper;
    Selection m_selection;
    PlainLabel *m_amount;
    PlainLabel *m_work;
    QProgressBar *m_progress;
    QPushButton *m_stopWork;
    QPushButton *m_rule;
    QPushButton *m_empty;
    QTimer m_countLater;
    std::optional<TrashSurvey> m_survey;
    std::stop_source m_stopCount;
    std::stop_source m_stop;
    bool m_isTrashShown = false;
    bool m_isWorking = false;
};

} // namespace dlo
