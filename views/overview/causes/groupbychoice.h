// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/groupby.h"
#include "session/actionpolicy.h"

#include <QWidget>

#include <optional>

class QComboBox;
class QLineEdit;

namespace dlo {

//! By what the letters are grouped: chosen from a list, and for a payload field typed. objectName "groupBy".
class GroupByChoice final : public QWidget
{
    Q_OBJECT
public:
    explicit GroupByChoice(QWidget *parent = nullptr);

    //! Nothing while a payload field is chosen and none, or none that can be read, is typed.
    [[nodiscard]] const std::optional<GroupBy> &groupBy() const { return m_by; }
    //! A field is typed that cannot be read.
    [[nodiscard]] bool isWrong() const;
    //! For settings: what is chosen. restore() leaves it as it is when it cannot be read.
    [[nodiscard]] QString state() const;
    void restore(const QString &state);

    void offerFor(const ActionPolicy &policy); //!< hides what the broker does not have

Q_SIGNALS:
    void changed();

private:
    void choose();
    void readField();

    QComboBox *m_kind;
    QLineEdit *m_field;
    std::optional<GroupBy> m_by = GroupBy{};
};

} // namespace dlo
