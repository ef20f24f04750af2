// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QWidget>

class QFormLayout;
class QLineEdit;

namespace dlo {

//! One row for the exchange and routing key of a copy. Object names: routeExchange, routeKey.
class RouteForm final : public QWidget
{
    Q_OBJECT

public:
    explicit RouteForm(QWidget *parent);

    [[nodiscard]] const RouteChoice &choice() const { return m_choice; }
    void setChoice(const RouteChoice &choice);
    [[nodiscard]] QStringList summary() const; //!< a phrase for each field that is filled in
    void addTo(QFormLayout &form); //!< with its first label in the column of labels

Q_SIGNALS:
    void changed();

private:
    QLineEdit *addField(const QString &name, QLatin1StringView objectName, std::optional<QString> RouteChoice::*member);

    RouteChoice m_choice;
    QLineEdit *m_exchange = nullptr;
    QLineEdit *m_key = nullptr;
};

} // namespace dlo
