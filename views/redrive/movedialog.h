// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "brokers/moves.h"
#include "views/review/send/confirmationdialog.h"

#include <QCoroTask>
#include <QPointer>

class QCheckBox;
class QComboBox;

namespace dlo {

struct ExpiryCount;
class PlainLabel;
class Session;

/*! Before the broker is asked to move all dead letters of a queue by itself: whose, where to, how many, what it cannot
   do (choose, change, stop), and what may not be is said, also when it changes meanwhile. objectName "moveDialog". */
class MoveDialog final : public ConfirmationDialog
{
    Q_OBJECT
public:
    MoveDialog(const QString &queue, Session *session, QWidget *parent);

    [[nodiscard]] MoveRequest request() const;
    //! Why there can be no move now, in the words of this dialog; empty: there can.
    [[nodiscard]] static QString whyNot(const Session &session, const QString &queue);
    //! The part of whyNot() about a queue that is a DLQ only because the user marked it.
    [[nodiscard]] static QString whyNotMarked(const Session &session, const QString &queue);

private:
    void buildLayout();
    void addDestinations();
    void update();
    void countExpiring();
    QCoro::Task<> countRepeats();
    void tellExpiring(const ExpiryCount &count, bool isWhole);
    [[nodiscard]] static QString whyNotBack(const Session &session, const QString &queue);
    [[nodiscard]] QString limits() const;

    QString m_queue;
    QPointer<Session> m_session;
    QComboBox *m_destination;
    PlainLabel *m_count;
    PlainLabel *m_expiry;
    PlainLabel *m_repeats;
    QCheckBox *m_allowRepeats; //!< hidden where none would be repeated
    bool m_areRepeatsCounted = false;
    PlainLabel *m_irreversible;
    QPushButton *m_export;
    PlainLabel *m_whyNoExport;
    QCheckBox *m_acceptLoss; //!< hidden where none would be lost
    LatestJob<ExpiryCount> m_counting;
    PlainLabel *m_why;
    QPushButton *m_confirm;
};

} // namespace dlo
