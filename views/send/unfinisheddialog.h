// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "redrive/unfinishedbatch.h"
#include "journal/verdict.h"
#include "views/common/banner.h"

#include <QDialog>
#include <QList>
#include <QPointer>

#include <optional>

class QListWidget;
class QPushButton;

namespace dlo {

class PlainLabel;
class Session;
class UnfinishedBatchPane;

/*! The actions at a broker, begun with this or another connection to it, whose outcome is not known, or that are half
   done, also those whose dead letter is no longer in the list: what is known of each, and the ways to bring it to an
   end. Not modal. For one action it only emits a request; several selected ones go to its UnfinishedBatchPane. Deletes
   itself when closed. objectName "unfinishedDialog". */
class UnfinishedDialog final : public QDialog
{
    Q_OBJECT
public:
    UnfinishedDialog(Session *session, QWidget *parent);

    //! The selected action; nothing when several or none are selected.
    [[nodiscard]] std::optional<JournalEntry> current() const;
    //! What became of one of them.
    void showVerdict(Banner::Kind kind, const Verdict &verdict);

Q_SIGNALS:
    void findOutRequested(const dlo::JournalEntry &entry);
    void settleRequested(const dlo::JournalEntry &entry, bool happened);
    void batchEntryEnded(const dlo::Verdict &verdict);

private:
    void buildLayout();
    [[nodiscard]] std::vector<JournalEntry> selected() const;
    void request(UnfinishedBatch::Mode mode);
    QCoro::Task<> askArrivedUpTo();
    void fill();
    QCoro::Task<> loadNames(QList<JournalEntry> entries);
    void updateRows();
    [[nodiscard]] QString messageName(const LetterKey &letter) const;
    [[nodiscard]] QString rowText(const JournalEntry &entry) const;
    void reselect(const std::vector<JournalEntry> &entries);
    void showCurrent();
    void updateButtons();

    QPointer<Session> m_session;
    QList<JournalEntry> m_entries; //!< as listed
    QHash<LetterKey, QString> m_names; //!< from the trash
    QHash<LetterKey, QString> m_values; //!< of the identifying fields
    quint64 m_naming = 0; //!< changes with the masking rules and the fields, so that late values are dropped
    QHash<LetterKey, QString> m_loggedIds; //!< of the copies of a run, where they differ from the names
    qint64 m_chosen = 0; //!< the entry that a person chose or is shown first; it leaves the list while it is worked on
    Banner *m_banner;
    QListWidget *m_list;
    PlainLabel *m_known;
    PlainLabel *m_reason;
    QPushButton *m_findOut;
    QPushButton *m_arrived;
    QPushButton *m_notArrived;
    QPushButton *m_arrivedUpTo;
    UnfinishedBatchPane *m_batch;
};

} // namespace dlo
