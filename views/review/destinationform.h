// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QWidget>

class QComboBox;
class QFormLayout;

namespace dlo {

class PlainLabel;
class PlanDraft;
class RouteForm;
class Session;

//! Where the messages of a review go. Object names begin with that of the review: planQueue, sendPartition.
class DestinationForm final : public QWidget
{
    Q_OBJECT
public:
    //! Unless \a isEditable, it shows where a single message goes, and nothing for several.
    DestinationForm(const QString &name, const PlanDraft &draft, bool isEditable, Session &session, QWidget *parent);

    [[nodiscard]] bool isEditable() const { return m_queue != nullptr; }
    [[nodiscard]] std::optional<Destination> destination() const; //!< nothing: each message's source
    void setDestination(const std::optional<Destination> &to);
    [[nodiscard]] RouteForm &route() const { return *m_route; }
    [[nodiscard]] QString problem() const; //!< with the fields themselves; empty: none
    void setHasFifoGroups(bool has);
    void setNewId(const QString &id); //!< of the copy of a single message

Q_SIGNALS:
    void changed();

private:
    void addFields(const QString &name, const PlanDraft &draft, Session &session);
    void addSource(const DeadLetter &letter);
    void addNewId(RedriveAction action, const Session &session);

    QFormLayout *m_form;
    bool m_isSingle;
    QComboBox *m_queue = nullptr;
    QComboBox *m_partition = nullptr;
    RouteForm *m_route = nullptr;
    PlainLabel *m_id = nullptr;
};

} // namespace dlo
