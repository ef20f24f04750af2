// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/causeshare.h"
#include "triage/notes/decisionstore.h"

#include <QWidget>

class QComboBox;
class QDateTimeEdit;
class QLineEdit;

namespace dlo {

class PlainLabel;

//! The messages of a cause in one queue, that a DecisionForm is about.
struct DecisionSubject
{
    QString cause = {}; //!< empty for another kind of group, which has only a note
    QString broker = {}; //!< as in Decision, like the next
    QString account = {};
    std::vector<CauseShare> shares = {};
};

/*! Lets the user wait with a cause, or forget its decision. Actions are decided in a review. Object names:
    causeDecision, causeAwaited, causeUntil, causeFixName, causeDecisionHint. */
class DecisionForm final : public QWidget
{
    Q_OBJECT
public:
    enum class Choice : std::uint8_t
    {
        Keep,
        Forget,
        WaitForEvent,
        WaitUntil,
        WaitForRecovery,
    };

    explicit DecisionForm(QWidget *parent);

    void show(const QList<DecisionSubject> &subjects);
    using QWidget::show;
    void choose(Choice choice);
    [[nodiscard]] Choice choice() const;
    [[nodiscard]] bool isComplete() const;
    //! Null if the form changes nothing.
    [[nodiscard]] DecisionStore::DecisionChange change(const DecisionSubject &subject) const;
    //! Removes the decisions that cover \a shares.
    [[nodiscard]] static DecisionStore::DecisionChange forgetting(const std::vector<CauseShare> &shares);

Q_SIGNALS:
    void changed();

private:
    void updateUi();
    [[nodiscard]] Decision waitFor(const DecisionSubject &subject, const CauseShare &share) const;

    QComboBox *m_choice;
    QLineEdit *m_awaited;
    QDateTimeEdit *m_until;
    QLineEdit *m_fixName;
    PlainLabel *m_hint;
    QString m_scope;
    QString m_shownFixName; //!< empty unless the decision is one fix
};

} // namespace dlo
