// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/notes/conditions.h"

#include <QScrollArea>

namespace dlo {

/*! The conditions of a review's decisions, as chips that a click removes. They wrap, and scroll beyond three rows.
    Object names: planConditions, and planCondition for each chip. */
class ConditionChips final : public QScrollArea
{
    Q_OBJECT
public:
    explicit ConditionChips(QWidget *parent); //!< hidden

    void setConditions(const std::vector<Conditions> &all); //!< none hide it

Q_SIGNALS:
    void removeRequested(const QString &name); //!< one of Conditions::names()

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void addCaption(const QString &text);
    void addChip(const QString &name, const QString &text);
    void arrange();

    QWidgetList m_items;
};

} // namespace dlo
