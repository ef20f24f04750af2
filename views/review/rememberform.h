// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/reviewedcauses.h"
#include "redrive/plan/plandraft.h"

#include <QPointer>
#include <QWidget>

class QCheckBox;

namespace dlo {

class ConditionChips;
class DecisionStore;
class PlainLabel;
class Session;

//! The check box that makes a review the decision for its causes. Object names: planRemember, planRememberScope.
class RememberForm final : public QWidget
{
    Q_OBJECT
public:
    using Recorder = std::function<void(qint64 run)>;

    RememberForm(Session *session, QWidget *parent);

    //! Shows the form, unless its messages are not from a DLQ's list. \a filter: that they were chosen with.
    void offer(DecisionStore *notes, const QString &filter);
    //! The review carries out the stored decisions of \a shares, which are of \a queue.
    void setContinued(const QString &queue, std::vector<CauseShare> shares);
    void setDraft(const PlanDraft &draft);
    [[nodiscard]] QCheckBox &box() const { return *m_box; }
    [[nodiscard]] bool isChecking() const { return m_isChecking; } //!< what the decision would cover
    //! To be called when the run of \a head has begun, after \a check. It outlives the form.
    [[nodiscard]] Recorder recorder(const PlanHead &head, const PlanCheck &check) const;

Q_SIGNALS:
    void changed(); //!< isChecking()

private:
    void updateVisibility();
    [[nodiscard]] std::optional<ReviewedMessages> reviewed() const; //!< nothing: the list has only a time range
    void check();
    void take(const std::expected<ReviewedCauses, RememberObstacle> &result);
    [[nodiscard]] QString scopeText() const;
    [[nodiscard]] Recorder continuation(const PlanHead &head, const PlanCheck &check) const;

    QPointer<Session> m_session;
    QPointer<DecisionStore> m_notes;
    QString m_filter;
    std::optional<PlanDraft> m_draft; //!< with its scope
    QString m_continuedQueue;
    std::vector<CauseShare> m_continued;
    ReviewedCauses m_causes;
    QStringList m_removedConditions; //!< since the box was selected
    quint64 m_request = 0; //!< number of the latest
    bool m_isChecking = false;
    bool m_isDecrypted = false; //!< the fix
    QCheckBox *m_box;
    PlainLabel *m_scope;
    ConditionChips *m_conditions;
};

} // namespace dlo
