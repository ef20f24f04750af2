// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "views/review/send/confirmationdialog.h"

#include <QPointer>

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace dlo {

class PlainLabel;
class Session;

/*! Before all dead letters of a queue, or of one group of it, are purged: whose, and how many there are by a count read
   for it. By default it leads to the review of a delete. The broker's own purge keeps nothing, so it needs a check box
   and the queue's name. What may not be is said, also when it changes meanwhile. objectName "purgeDialog". */
class PurgeDialog final : public ConfirmationDialog
{
    Q_OBJECT
public:
    //! \a group empty: all groups are offered first.
    PurgeDialog(const QString &queue, const QString &group, Session *session, QWidget *parent);

    [[nodiscard]] QString group() const; //!< empty: all
    [[nodiscard]] bool keepsNoCopy() const; //!< the broker's own purge is chosen
    //! Why the purge cannot be now, in the words of this dialog; empty: it can.
    [[nodiscard]] static QString whyNot(const Session &session, const QString &queue, const QString &group);
    //! Why an export of the list would not hold all of these dead letters; empty: it would.
    [[nodiscard]] static QString whyNoExport(Session &session, const QString &queue, const QString &group);

private:
    void buildLayout();
    void addGroups(const QString &chosen);
    void count();
    void update();
    [[nodiscard]] QString scopeText() const;
    [[nodiscard]] QString countText() const;

    QString m_queue;
    QPointer<Session> m_session;
    bool m_counting = false;
    EpochMs m_countedAt = 0; //!< 0: the count was not read for this dialog
    PlainLabel *m_scope;
    QComboBox *m_group;
    PlainLabel *m_count;
    QCheckBox *m_noCopy;
    QWidget *m_noCopyPart;
    PlainLabel *m_ofExport;
    QPushButton *m_export;
    QLineEdit *m_name;
    PlainLabel *m_why;
    QPushButton *m_confirm;
};

} // namespace dlo
