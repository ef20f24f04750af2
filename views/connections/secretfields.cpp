// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/secretfields.h"

#include "brokers/tlssettings.h"
#include "base/core/typedvalue.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"

#include <QAbstractButton>
#include <QFormLayout>
#include <QLineEdit>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

SecretFields::SecretFields(QFormLayout *form, QWidget *previous)
    : QObject(form)
    , m_form(form)
    , m_previous(previous)
{ }

QString SecretFields::captionOf(const QString &name)
{
    for (const auto own : {namedsecrets::trustStorePassword, namedsecrets::keyStorePassword, namedsecrets::keyPassword,
                           namedsecrets::keyPem}) {
        if (name == tlssettings::nameFor(tlssettings::registryService, own))
            return tr("%1 (registry)").arg(captionOf(own));
        if (name == tlssettings::nameFor(tlssettings::tokenService, own))
            return tr("%1 (token URL)").arg(captionOf(own));
    }
    if (name == namedsecrets::trustStorePassword)
        return tr("Trust store password");
    if (name == namedsecrets::keyStorePassword)
        return tr("Key store password");
    if (name == namedsecrets::keyPassword)
        return tr("Key password");
    return name == namedsecrets::keyPem ? tr("Client key (PEM text)") : namedsecrets::headerOf(name);
}

void SecretFields::setNames(const QStringList &names, const QStringList &saved)
{
    if (names == m_names && saved == m_saved)
        return;
    m_names = names;
    m_saved = saved;
    rebuild();
}

void SecretFields::setValues(const NamedSecrets &values)
{
    m_values = values;
    rebuild();
}

void SecretFields::rebuild()
{
    for (QLineEdit *field : std::exchange(m_fields, {}))
        m_form->removeRow(field);
    QWidget *browse = m_previous->findChild<QAbstractButton *>(); // a FileField ends with its button
    QWidget *previous = browse ? browse : m_previous;
    for (const QString &name : std::as_const(m_names)) {
        auto *field = namedWidget<QLineEdit>(u"secret.%1"_s.arg(name), captionOf(name), m_previous->parentWidget());
        field->setEchoMode(QLineEdit::Password);
        fieldlimit::guard(field);
        field->setText(QString::fromUtf8(m_values.value(name).reveal()));
        if (m_saved.contains(name))
            field->setPlaceholderText(tr("Leave empty to keep unchanged"));
        connect(field, &QLineEdit::textChanged, this, [this, name](const QString &text) {
            const bool isHeader = !namedsecrets::headerOf(name).isEmpty();
            m_values.insert(
                name, isHeader ? Secret(typedvalue::trimmed(text).toUtf8()) : typedvalue::password(text.toUtf8()));
            Q_EMIT changed();
        });
        m_form->addRow(labelFor(field, captionOf(name) + u':'), field);
        QWidget::setTabOrder(std::exchange(previous, field), field);
        m_fields << field;
    }
}

NamedSecrets SecretFields::entered() const
{
    NamedSecrets values;
    for (const QString &name : m_names) {
        if (const Secret value = m_values.value(name); !value.isEmpty())
            values.insert(name, value);
    }
    return values;
}

QStringList SecretFields::available() const
{
    QStringList names = m_names;
    names.removeIf([this](const QString &name) { return !m_saved.contains(name) && m_values.value(name).isEmpty(); });
    return names;
}

QString SecretFields::problem() const
{
    if (std::ranges::any_of(m_fields, [](const QLineEdit *field) { return fieldlimit::exceeds(field); }))
        return fieldlimit::sentence();
    for (const QString &name : m_names) {
        if (!namedsecrets::headerOf(name).isEmpty() && !available().contains(name))
            return tr("Enter the value of the header %1.").arg(captionOf(name));
        if (QString found = namedsecrets::valueProblem(name, m_values.value(name)); !found.isEmpty())
            return found;
    }
    return {};
}

} // namespace dlo
