// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/clientconfig.h"
#include "session/connectionprofile.h"

#include <QWidget>

#include <vector>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QTabWidget;

namespace dlo {

class FailureOptionsForm;
class LinkTemplatesForm;
class FileField;
class BrokerOptions;
class PlainLabel;
class ProxyForm;
class SecretFields;
class SignInForm;
struct UrlInput;

/*! The fields of a connection, and what is wrong with them, said beside the field. A user and password pasted as part
   of the URL are moved into their own fields at once, so that they are neither shown nor saved with it. */
class ConnectionForm final : public QWidget
{
    Q_OBJECT
public:
    explicit ConnectionForm(QWidget *parent = nullptr, BrokerDescriptors brokers = brokerDescriptors());

    void setProfile(const ConnectionProfile &profile);
    //! As typed; id and temporary are those of setProfile().
    [[nodiscard]] ConnectionProfile profile() const;
    [[nodiscard]] Credential credential() const;
    //! The credential has a password or token, and no command gives it.
    [[nodiscard]] bool asksForSecret() const;
    [[nodiscard]] bool secretTyped() const;
    [[nodiscard]] bool remember() const;
    //! Why it cannot be used as it is; empty when it can. Shown beside the fields.
    [[nodiscard]] QString problem() const;
    [[nodiscard]] const ProxyForm &proxy() const { return *m_proxy; }
    //! Appends \a entries to the address map, and shows it.
    void addMapping(const QString &entries);
    void clearSecret();
    //! Fills the form from the broker's client configuration file, later.
    void importClientConfig(const QString &file);

Q_SIGNALS:
    void changed();
    void imported(const std::expected<QStringList, QString> &notes);

private:
    void build();
    [[nodiscard]] QWidget *generalPage();
    [[nodiscard]] QWidget *networkPage();
    void chooseClientConfig();
    void apply(const ClientConfig &config);
    void proposePace();
    void connectFields();
    void urlEdited(const QString &text);
    void tidyAddress();
    void offerCredentials();
    void offerTlsSecrets();
    [[nodiscard]] const BrokerDescriptor &broker() const;
    [[nodiscard]] BrokerOptions &options() const;
    [[nodiscard]] UrlInput address() const;
    void reflect();
    [[nodiscard]] QString urlProblem() const;
    [[nodiscard]] CredentialKind kind() const;

    BrokerDescriptors m_brokers;
    ConnectionProfile m_profile;
    QLineEdit *m_name;
    QComboBox *m_broker;
    QLineEdit *m_url;
    PlainLabel *m_urlNote;
    std::vector<BrokerOptions *> m_options; //!< in the order of m_brokers
    QComboBox *m_credential;
    QLineEdit *m_user;
    QLineEdit *m_secret;
    QCheckBox *m_remember;
    FileField *m_ca;
    FileField *m_clientCertificate;
    FileField *m_clientKey;
    PlainLabel *m_tlsNote;
    QComboBox *m_environment;
    QCheckBox *m_readOnly;
    QCheckBox *m_readConsent;
    QCheckBox *m_encryptTrash;
    PlainLabel *m_safetyNote;
    QSpinBox *m_pace;
    PlainLabel *m_paceCost;
    ProxyForm *m_proxy;
    SignInForm *m_signIn;
    FailureOptionsForm *m_failures;
    LinkTemplatesForm *m_links;
    SecretFields *m_tlsSecrets = nullptr;
    std::optional<QStringList> m_importedSecrets; //!< their names; they replace the saved ones
    int m_proposedPace = 0;
    QFormLayout *m_form = nullptr;
    QTabWidget *m_tabs = nullptr;
    QFormLayout *m_advanced = nullptr;
    QPushButton *m_import = nullptr;
    qsizetype m_urlLength = 0;
    QString m_addressNote; //!< of the last pasted address, until it is edited
};

} // namespace dlo
