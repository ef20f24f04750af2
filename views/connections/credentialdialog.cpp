// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/credentialdialog.h"

#include "brokers/descriptor.h"
#include "brokers/signin/signinoptions.h"
#include "brokers/typedcredential.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/connections/secretfields.h"
#include "views/common/text/componentsentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/dialogparts.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace dlo {

using namespace Qt::StringLiterals;

CredentialDialog::CredentialDialog(const ConnectionProfile &profile, const std::optional<Error> &reason,
                                   QWidget *parent)
    : QDialog(parent)
    , m_profile(profile)
    , m_user(namedWidget<QLineEdit>("credentialUser", tr("Username"), this))
    , m_secret(namedWidget<QLineEdit>("credentialSecret", tr("Password or token"), this))
    , m_remember(checkBox("credentialRemember", tr("Save in the s&ystem keychain"), this))
    , m_problem(wrappedLabel("credentialProblem", this))
    , m_confirm(nullptr)
{
    setUpDialog(this, "credentialDialog", tr("Sign in"));
    auto *explanation = wrappedLabel("credentialWhy", this, why(reason));
    explanation->setMinimumWidth(360);
    m_user->setText(profile.user);
    m_secret->setEchoMode(QLineEdit::Password);
    m_problem->hide();
    const bool keychain = !reason || !isNoKeychain(*reason);
    m_remember->setEnabled(keychain);
    if (!keychain)
        m_remember->setToolTip(tr("No keychain is available"));

    auto *form = new QFormLayout;
    const CredentialType type = descriptorFor(profile.kind).credentialType(profile.credentialKind);
    const QStringList names = namedsecrets::namesIn(profile.options);
    const bool isOfGateway = reason && reason->code == ErrorCode::SignInRequired;
    m_isSecretOptional = isOfGateway || !names.isEmpty() || profile.options.contains(signin::commandOption);
    const bool asksForSecret
        = !m_isSecretOptional || signin::needsStoredSecret(profile.credentialKind, profile.options);
    const bool login = asksForSecret && hasUser(profile.credentialKind);
    m_user->setVisible(login);
    if (login)
        form->addRow(type.userLabel, m_user);
    m_secret->setVisible(asksForSecret);
    if (asksForSecret)
        form->addRow(type.secretLabel, m_secret);
    m_named = new SecretFields(form, m_secret);
    m_named->setNames(names, names);
    connect(m_named, &SecretFields::changed, this, &CredentialDialog::reflect);
    if (asksForSecret || !names.isEmpty())
        form->addRow(QString(), m_remember);
    else
        m_remember->hide();
    auto *buttons = dialogButtons(this, QDialogButtonBox::Cancel, &CredentialDialog::confirm);
    m_confirm = buttons->addButton(tr("&Connect"), QDialogButtonBox::AcceptRole);
    m_confirm->setObjectName(u"credentialConfirm"_s);
    m_confirm->setDefault(true);
    m_confirm->setEnabled(m_isSecretOptional);
    for (QLineEdit *edit : {m_user, m_secret}) {
        fieldlimit::guard(edit);
        connect(edit, &QLineEdit::textChanged, this, &CredentialDialog::reflect);
    }
    auto *column = new QVBoxLayout(this);
    column->addWidget(explanation);
    column->addLayout(form);
    column->addWidget(m_problem);
    column->addWidget(buttons);
    if (asksForSecret)
        (login && profile.user.isEmpty() ? m_user : m_secret)->setFocus();
}

QString CredentialDialog::why(const std::optional<Error> &reason) const
{
    // libsecret answers alike for a missing entry and for a dismissed unlock prompt.
    if (!reason || reason->kind == ErrorKind::NotFound)
        return tr("The keychain has no credentials for “%1”, or it is locked. Enter them to connect.")
            .arg(visible(m_profile.name));
    if (isNoKeychain(*reason)) {
        QString text = tr("No keychain is available, so “%1” asks for credentials each time you connect. They are kept "
                          "in memory only, never in a file.")
                           .arg(visible(m_profile.name));
        if (!reason->serverText.isEmpty())
            text += u"\n\n"_s + tr("System error: %1").arg(visible(reason->serverText.simplified()));
        return text;
    }
    if (reason->kind == ErrorKind::Auth && sentences::isBrokerFailure(*reason)) {
        QString text = tr("“%1” rejected the credentials, or they have expired.").arg(visible(m_profile.name));
        if (!reason->serverText.isEmpty())
            text += u"\n\n"_s + tr("Broker response: %1").arg(visible(reason->serverText.simplified()));
        return text;
    }
    const sentences::Message message = sentences::ofError(*reason);
    return reason->kind == ErrorKind::Auth ? QString(message.what + u"\n\n"_s + message.next).trimmed() : message.what;
}

void CredentialDialog::reflect()
{
    const bool tooLong = fieldlimit::exceeds(m_user) || fieldlimit::exceeds(m_secret);
    const auto typed = typedCredential(m_profile.credentialKind, m_user->text(), m_secret->text().toUtf8());
    const QString problem = tooLong ? fieldlimit::sentence() : typed.error_or(m_named->problem());
    showLine(m_problem, problem);
    m_confirm->setEnabled((m_isSecretOptional || !m_secret->text().isEmpty()) && problem.isEmpty());
}

void CredentialDialog::confirm()
{
    auto credential = typedCredential(m_profile.credentialKind, m_user->text(), m_secret->text().toUtf8());
    if (!m_confirm->isEnabled() || !credential)
        return;
    credential->named = m_named->entered();
    m_named->setValues({});
    m_secret->clear();
    Q_EMIT confirmed(m_profile.id, *credential, m_remember->isChecked() && m_remember->isEnabled());
    accept();
}

} // namespace dlo
