// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/signinform.h"

#include "brokers/signin/signinoptions.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/connections/secretfields.h"

#include <QFormLayout>
#include <QGroupBox>
#include <QLineEdit>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

SignInForm::SignInForm(QWidget *parent)
    : QWidget(parent)
{
    auto *column = new QVBoxLayout(this);
    m_command = addGroup(tr("Secret from a command"),
                         tr("The command prints the password or token, and runs again when that is rejected."));
    addField(m_command, signin::commandOption, tr("Co&mmand:"), u"gcloud auth print-identity-token"_s);
    addField(m_command, signin::commandHeaderOption, tr("Send in &header:"),
             tr("Optional, such as Cookie: session={secret}"));
    m_headers = addGroup(tr("Secret headers"),
                         tr("For a gateway in front of the broker. The values are saved in the system keychain."));
    auto *names = addField(m_headers, namedsecrets::headersOption, tr("Header &names:"),
                           u"CF-Access-Client-Id CF-Access-Client-Secret"_s);
    m_values = new SecretFields(m_headers, names);
    connect(m_values, &SecretFields::changed, this, &SignInForm::changed);
    column->addStretch(1);
}

QFormLayout *SignInForm::addGroup(const QString &title, const QString &explanation)
{
    auto *group = new QGroupBox(title, this);
    layout()->addWidget(group);
    auto *form = new QFormLayout(group);
    form->addRow(new PlainLabel(explanation, PlainLabel::Fit::Wrap, group));
    return form;
}

QLineEdit *SignInForm::addField(QFormLayout *form, const QString &key, const QString &label, const QString &placeholder)
{
    const QString caption = QString(label).remove(u'&').remove(u':');
    auto *field = namedWidget<QLineEdit>(u"signIn.%1"_s.arg(key), caption, form->parentWidget());
    field->setPlaceholderText(placeholder);
    form->addRow(label, field);
    connect(field, &QLineEdit::textChanged, this, &SignInForm::changed);
    m_fields.insert(key, field);
    return field;
}

bool SignInForm::offerFor(const BrokerDescriptor &broker)
{
    m_offered.clear();
    bool areNamesValid = false;
    for (const BrokerOption &option : broker.options()) {
        if (m_fields.contains(option.key))
            m_offered << option.key;
        if (option.key == namedsecrets::headersOption)
            areNamesValid = option.validate(m_fields.value(option.key)->text()).isEmpty();
    }
    m_command->setRowVisible(m_fields.value(signin::commandHeaderOption),
                             m_offered.contains(signin::commandHeaderOption));
    m_headers->parentWidget()->setVisible(m_offered.contains(namedsecrets::headersOption));
    m_values->setNames(areNamesValid ? namedsecrets::namesIn(options()) : QStringList(), m_saved);
    return !m_offered.isEmpty();
}

void SignInForm::takeFrom(QMap<QString, QString> &options)
{
    m_saved = namedsecrets::namesIn(options);
    for (const auto &[key, field] : std::as_const(m_fields).asKeyValueRange())
        field->setText(options.take(key));
}

void SignInForm::clearCommand()
{
    m_fields.value(signin::commandOption)->clear();
}

QMap<QString, QString> SignInForm::options() const
{
    QMap<QString, QString> result;
    for (const QString &key : m_offered) {
        if (const QString text = m_fields.value(key)->text().trimmed(); !text.isEmpty())
            result.insert(key, text);
    }
    return result;
}

} // namespace dlo
