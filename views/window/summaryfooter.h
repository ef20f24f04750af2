// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"
#include "base/core/job.h"
#include "triage/history/latestredrive.h"

#include <QWidget>

namespace dlo {

class BlockedCell;
class PlainLabel;
class RunCard;
class Session;

/*! The last lines of a queue's Summary: its blocked consumers, its last redrive, unless the run card shows that, and
    its next expiry, unless that is near enough for a warning. It works only while it is visible. */
class SummaryFooter final : public QWidget
{
    Q_OBJECT
public:
    SummaryFooter(Journal &journal, const RunCard &runCard, QWidget *parent = nullptr);

    void setSession(Session *session); //!< null: none

Q_SIGNALS:
    void blockingMessageRequested(const dlo::Blockage &blockage);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void refresh();
    void updateBlockage();
    void findNextExpiry();
    [[nodiscard]] QString redriveText() const;

    const RunCard &m_runCard;
    QPointer<Session> m_session;
    LatestRedrive m_latest;
    LatestJob<std::optional<EpochMs>> m_expirySearch;
    std::optional<EpochMs> m_nextExpiry;
    bool m_hasListChanged = true;
    BlockedCell *m_blocked;
    PlainLabel *m_redrive;
    PlainLabel *m_expiry;
    QTimer m_tick;
};

} // namespace dlo
