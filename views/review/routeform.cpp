// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/routeform.h"

#include "views/common/namedparts.h"
#include "views/common/text/visibletext.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QFormLayout>

using namespace Qt::StringLiterals;

namespace dlo {

RouteForm::RouteForm(QWidget *parent)
    : QWidget(parent)
{
    setLayout(new QHBoxLayout);
    layout()->setContentsMargins(0, 0, 0, 0);
    m_exchange = addField(tr("Exchange:"), "routeExchange"_L1, &RouteChoice::exchange);
    m_exchange->setToolTip(tr("With amq.default, the destination gets the copy whatever its routing key"));
    m_key = addField(tr("Routing key:"), "routeKey"_L1, &RouteChoice::routingKey);
    const auto showDefaults = [this] {
        m_exchange->setPlaceholderText(m_choice.routingKey ? u"amq.default"_s : tr("Automatic"));
        m_key->setPlaceholderText(m_choice.exchange ? tr("Same as the original") : tr("Automatic"));
    };
    showDefaults();
    connect(this, &RouteForm::changed, this, showDefaults);
}

QLineEdit *RouteForm::addField(const QString &name, QLatin1StringView objectName,
                               std::optional<QString> RouteChoice::*member)
{
    auto *label = new QLabel(name, this);
    auto *edit = namedWidget<QLineEdit>(objectName, name, this);
    label->setBuddy(edit);
    layout()->addWidget(label);
    layout()->addWidget(edit);
    connect(edit, &QLineEdit::textChanged, this, [this, member](const QString &text) {
        m_choice.*member = text.isEmpty() ? std::nullopt : std::optional(text);
        Q_EMIT changed();
    });
    return edit;
}

void RouteForm::addTo(QFormLayout &form)
{
    auto *label = findChild<QLabel *>();
    layout()->removeWidget(label);
    form.addRow(label, this);
}

QStringList RouteForm::summary() const
{
    QStringList parts;
    if (m_choice.exchange)
        parts.append(tr("exchange %1").arg(visible(*m_choice.exchange)));
    if (m_choice.routingKey)
        parts.append(tr("routing key %1").arg(visible(*m_choice.routingKey)));
    return parts;
}

void RouteForm::setChoice(const RouteChoice &choice)
{
    m_exchange->setText(choice.exchange.value_or(QString()));
    m_key->setText(choice.routingKey.value_or(QString()));
    m_choice = choice; // a plan file may name the empty key
}

} // namespace dlo
