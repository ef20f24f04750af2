// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/causes/causelist.h"

namespace dlo {

class OverviewSource;

/*! Lists the causes of an Overview in four parts: those that need a decision, below what could not be checked, then
    those in progress, the decided and the waiting ones. Decisions without messages follow a row that folds them. It
   computes nothing while it is hidden. */
class OverviewCauses final : public CauseList
{
    Q_OBJECT
public:
    OverviewCauses(const QString &name, OverviewSource &source, QWidget *parent);

    void setPlace(const QString &profileId, const QString &queue); //!< empty: all

Q_SIGNALS:
    void requested(const dlo::CauseRequest &request);
    void queueRequested(const QString &profileId, const QString &queue);
    void connectRequested(const QString &profileId);
    void readRequested(const QString &profileId); //!< of its DLQs that have changed; empty: of all connections
    void blockingMessageRequested(const QString &profileId, const dlo::Blockage &blockage);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void refresh();
    void open(int row);
    void takeStep(int row);
    void request(CauseRequest::Kind kind, int row);

    OverviewSource &m_source;
    QString m_profileId;
    QString m_queue;
    bool m_showsUnused = false;
};

} // namespace dlo
