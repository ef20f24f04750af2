// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>
#include <QObject>

#include <cstdint>
#include <functional>

class QAction;

namespace dlo {

//! The actions on all dead letters of one queue or consumer group, for buttons and context menus.
class DeadLetterActions final : public QObject
{
    Q_OBJECT
public:
    enum class Kind : std::uint8_t
    {
        ShowMessages,
        Redrive,
        Export,
        Purge
    };

    //! The object names are \a prefix followed by the name of the kind, such as "treeRedrive".
    DeadLetterActions(const QString &prefix, QObject *parent);

    [[nodiscard]] const QList<QAction *> &all() const { return m_actions; } //!< in the order of Kind
    [[nodiscard]] QAction *action(Kind kind) const { return m_actions[qsizetype(kind)]; }
    //! Disables each action for which \a whyNot gives a reason, and shows that reason in its tooltip.
    void permit(const std::function<QString(Kind)> &whyNot);
    [[nodiscard]] const QStringList &reasons() const { return m_reasons; } //!< of the disabled actions, each once

Q_SIGNALS:
    void requested(dlo::DeadLetterActions::Kind kind);
    void permissionsChanged();

private:
    QList<QAction *> m_actions;
    QStringList m_reasons;
};

} // namespace dlo
