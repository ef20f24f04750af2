// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/connectionform.h"

#include "brokers/descriptor.h"
#include "brokers/endpointoptions.h"
#include "brokers/signin/signinoptions.h"
#include "brokers/tlssettings.h"
#include "brokers/typedcredential.h"
#include "base/core/typedvalue.h"
#include "base/core/job.h"
#include "session/profilecheck.h"
#include "session/trashchoice.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/connections/secretfields.h"
#include "views/connections/signinform.h"
#include "views/common/text/sentences.h"
#include "views/connections/brokeroptions.h"
#include "views/connections/failureoptionsform.h"
#include "views/connections/linktemplatesform.h"
#include "views/common/filefield.h"
#include "views/connections/proxyform.h"
#include "views/common/dialogparts.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QGroupBox>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTabWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

QLineEdit *lineEdit(const QString &name, const QString &accessibleName, QWidget *parent)
{
    auto *edit = namedWidget<QLineEdit>(name, accessibleName, parent);
    fieldlimit::guard(edit);
    return edit;
}

PlainLabel *note(const QString &name, QWidget *parent)
{
    auto *label = wrappedLabel(name, parent);
    label->setAlignment(Qt::AlignTop | Qt::AlignLeading);
    return label;
}

//! In a row without a label, QFormLayout reserves the height that wrapped text would need in a narrow column.
QLabel *blankLabel()
{
    auto *label = new QLabel;
    label->setTextFormat(Qt::PlainText);
    return label;
}

} // namespace

ConnectionForm::ConnectionForm(QWidget *parent, BrokerDescriptors brokers)
    : QWidget(parent)
    , m_brokers(std::move(brokers))
    , m_name(lineEdit(u"connectionName"_s, tr("Name"), this))
    , m_broker(namedWidget<QComboBox>("connectionKind", tr("Broker"), this))
    , m_url(lineEdit(u"connectionUrl"_s, tr("URL"), this))
    , m_urlNote(note(u"connectionUrlNote"_s, this))
    , m_credential(namedWidget<QComboBox>("connectionCredential", tr("Authentication"), this))
    , m_user(lineEdit(u"connectionUser"_s, tr("Username"), this))
    , m_secret(lineEdit(u"connectionSecret"_s, tr("Password or token"), this))
    , m_remember(checkBox("connectionRemember", tr("Save in the s&ystem keychain"), this))
    , m_ca(new FileField(u"connectionCa"_s, tr("CA certificate"),
                         tr("Certificates and stores (*.pem *.crt *.cer *.jks *.p12 *.pfx);;All files (*)"), this))
    , m_clientCertificate(
          new FileField(u"connectionClientCertificate"_s, tr("Client certificate"),
                        tr("Certificates and stores (*.pem *.crt *.cer *.jks *.p12 *.pfx);;All files (*)"), this))
    , m_clientKey(
          new FileField(u"connectionClientKey"_s, tr("Client key"), tr("Keys (*.pem *.key);;All files (*)"), this))
    , m_tlsNote(note(u"connectionTlsNote"_s, this))
    , m_environment(namedWidget<QComboBox>("connectionEnvironment", tr("Environment"), this))
    , m_readOnly(checkBox("connectionReadOnly", tr("Read-&only (unlock to send or delete)"), this))
    , m_readConsent(checkBox("connectionReadConsent", tr("Always read messages without asking"), this))
    , m_encryptTrash(checkBox("connectionEncryptTrash", tr("Keep decrypted payloads in the trash, encrypted"), this))
    , m_safetyNote(note(u"connectionSafetyNote"_s, this))
    , m_pace(namedWidget<QSpinBox>("connectionPace", tr("Polling interval in seconds"), this))
    , m_paceCost(elidedLabel("connectionPaceCost", this))
    , m_proxy(new ProxyForm(this))
    , m_signIn(new SignInForm(this))
    , m_failures(new FailureOptionsForm(this))
    , m_links(new LinkTemplatesForm(this))
{
    m_pace->setToolTip(tr("How often the DLQ depth is polled while connected. Polling slows down if the broker "
                          "throttles requests or does not respond."));
    m_pace->setRange(1, ConnectionProfile::slowestSamplePace);
    m_pace->setSuffix(tr(" s", "seconds, behind a number"));
    m_secret->setEchoMode(QLineEdit::Password);
    m_safetyNote->setText(
        tr("Production connections always open read-only. Typing the connection name unlocks them for 15 minutes."));
    for (const BrokerDescriptor *each : std::as_const(m_brokers))
        m_broker->addItem(each->name(), each->id());
    offerCredentials();
    for (const auto environment : {Environment::Development, Environment::Staging, Environment::Production})
        m_environment->addItem(sentences::environment(environment), int(environment));
    m_proposedPace = m_pace->value();
    proposePace();
    build();
    connectFields();
    reflect();
}

void ConnectionForm::build()
{
    auto *column = innerColumn(this);
    auto *tabs = m_tabs = namedWidget<QTabWidget>("connectionTabs", tr("Connection settings"), this);
    m_advanced = new QFormLayout(new QWidget(this));
    tabs->setUsesScrollButtons(false); // the form is at least as wide as its tabs
    tabs->addTab(generalPage(), tr("General"));
    tabs->addTab(networkPage(), tr("Network"));
    tabs->addTab(m_signIn, tr("Sign-in"));
    tabs->addTab(m_failures, tr("Failure reasons"));
    tabs->addTab(m_links, tr("Links"));
    tabs->addTab(m_advanced->parentWidget(), tr("Advanced"));
    column->addWidget(tabs);
    setFocusProxy(m_url);
}

QWidget *ConnectionForm::generalPage()
{
    auto *page = new QWidget(this);
    m_form = new QFormLayout(page);
    m_import = plainButton("connectionImport", {}, page);
    auto *brokerRow = new QHBoxLayout;
    brokerRow->addWidget(m_broker, 1);
    brokerRow->addWidget(m_import);
    m_form->addRow(tr("&Broker:"), brokerRow);
    static_cast<QLabel *>(m_form->labelForField(brokerRow))->setBuddy(m_broker);
    m_form->addRow(tr("&URL:"), m_url);
    m_form->addRow(blankLabel(), m_urlNote);
    m_form->addRow(tr("&Name:"), m_name);
    m_form->addRow(tr("Aut&hentication:"), m_credential);
    m_form->addRow(tr("Use&rname:"), m_user);
    m_form->addRow(tr("&Password:"), m_secret);
    m_form->addRow(QString(), m_remember);
    for (const BrokerDescriptor *each : std::as_const(m_brokers))
        m_options.push_back(new BrokerOptions(*each, m_form, m_advanced));
    m_form->addRow(tr("&Environment:"), m_environment);
    m_form->addRow(QString(), m_readOnly);
    m_form->addRow(blankLabel(), m_safetyNote);
    m_form->addRow(QString(), m_readConsent);
    m_encryptTrash->setChecked(encryptsTrash(&m_profile));
    m_form->addRow(QString(), m_encryptTrash);
    setTabOrder(m_broker, m_import);
    QWidget *previous = m_import;
    for (int row = 1; row < m_form->rowCount(); ++row) {
        const QLayoutItem *item = m_form->itemAt(row, QFormLayout::FieldRole);
        if (item && !qobject_cast<QLabel *>(item->widget()))
            setTabOrder(std::exchange(previous, item->widget()), item->widget());
    }
    auto *paceRow = new QHBoxLayout;
    paceRow->addWidget(m_pace);
    paceRow->addWidget(m_paceCost, 1);
    m_form->addRow(tr("Polling inter&val:"), paceRow);
    static_cast<QLabel *>(m_form->labelForField(paceRow))->setBuddy(m_pace);
    setTabOrder(previous, m_pace);
    return page;
}

QWidget *ConnectionForm::networkPage()
{
    auto *page = new QWidget(this);
    auto *column = new QVBoxLayout(page);
    column->addWidget(m_proxy);
    auto *tls = new QGroupBox(tr("TLS"), page);
    auto *files = new QFormLayout(tls);
    files->addRow(tr("C&A certificate:"), m_ca);
    files->addRow(tr("Client &certificate:"), m_clientCertificate);
    files->addRow(tr("C&lient key:"), m_clientKey);
    files->addRow(QString(), m_tlsNote);
    m_tlsSecrets = new SecretFields(files, m_clientKey);
    column->addWidget(tls);
    column->addStretch(1);
    return page;
}

//! For a new connection, unless the user has chosen another interval.
void ConnectionForm::proposePace()
{
    if (!m_profile.id.isEmpty() || m_pace->value() != m_proposedPace)
        return;
    m_proposedPace = broker().defaultPollSeconds();
    const QSignalBlocker quiet(m_pace);
    m_pace->setValue(m_proposedPace);
}

void ConnectionForm::connectFields()
{
    connect(m_import, &QPushButton::clicked, this, &ConnectionForm::chooseClientConfig);
    connect(m_url, &QLineEdit::textChanged, this, &ConnectionForm::urlEdited);
    connect(m_url, &QLineEdit::editingFinished, this, &ConnectionForm::tidyAddress);
    for (QLineEdit *edit : {m_name, m_user, m_secret})
        connect(edit, &QLineEdit::textChanged, this, &ConnectionForm::reflect);
    for (FileField *field : {m_ca, m_clientCertificate, m_clientKey})
        connect(field, &FileField::changed, this, &ConnectionForm::reflect);
    for (BrokerOptions *each : m_options)
        connect(each, &BrokerOptions::changed, this, &ConnectionForm::reflect);
    connect(m_broker, &QComboBox::currentIndexChanged, this, &ConnectionForm::offerCredentials);
    connect(m_broker, &QComboBox::currentIndexChanged, this, &ConnectionForm::proposePace);
    connect(m_proxy, &ProxyForm::changed, this, &ConnectionForm::reflect);
    connect(m_signIn, &SignInForm::changed, this, &ConnectionForm::reflect);
    connect(m_tlsSecrets, &SecretFields::changed, this, &ConnectionForm::reflect);
    connect(m_links, &LinkTemplatesForm::changed, this, &ConnectionForm::reflect);
    connect(m_failures, &FailureOptionsForm::changed, this, &ConnectionForm::reflect);
    for (QComboBox *box : {m_broker, m_credential, m_environment})
        connect(box, &QComboBox::currentIndexChanged, this, &ConnectionForm::reflect);
    connect(m_pace, &QSpinBox::valueChanged, this, &ConnectionForm::reflect);
    connect(m_environment, &QComboBox::activated, this, [this] {
        if (m_environment->currentData().toInt() == int(Environment::Production))
            m_readOnly->setChecked(true);
    });
}

void ConnectionForm::setProfile(const ConnectionProfile &profile)
{
    m_profile = profile;
    m_name->setText(profile.name);
    m_broker->setCurrentIndex(qMax(0, m_broker->findData(profile.kind)));
    m_url->setText(broker().addressText(profile.url));
    m_credential->setCurrentIndex(qMax(0, m_credential->findData(int(profile.credentialKind))));
    auto brokerOptions = profile.options;
    brokerOptions.remove(deadLetterQueuesOption); // ProfileStore::put() keeps the current marks
    brokerOptions.remove(liveQueuesOption);
    brokerOptions.remove(retryTimesOption);
    brokerOptions.remove(readConsentOption);
    m_readConsent->setChecked(hasReadConsent(profile));
    brokerOptions.remove(encryptTrashOption);
    m_encryptTrash->setChecked(encryptsTrash(&profile));
    m_proxy->takeFrom(brokerOptions);
    m_failures->takeFrom(brokerOptions);
    m_links->takeFrom(brokerOptions);
    m_signIn->takeFrom(brokerOptions);
    brokerOptions.remove(namedsecrets::tlsOption);
    m_importedSecrets.reset();
    options().setOptions(brokerOptions);
    m_proxy->setSetting(profile.proxy);
    m_user->setText(profile.user);
    m_ca->setFile(profile.caFile);
    m_clientCertificate->setFile(profile.clientCertificateFile);
    m_clientKey->setFile(profile.clientKeyFile);
    m_environment->setCurrentIndex(m_environment->findData(int(profile.environment)));
    m_readOnly->setChecked(profile.readOnly);
    m_pace->setValue(profile.samplePace);
    m_proposedPace = ConnectionProfile().samplePace;
    proposePace();
    m_secret->setPlaceholderText(profile.id.isEmpty() ? QString() : tr("Leave empty to keep unchanged"));
    if (QLineEdit *password = options().registryPassword(); password && broker().needsRegistryPassword(profile.options))
        password->setPlaceholderText(m_secret->placeholderText());
    reflect();
}

void ConnectionForm::addMapping(const QString &entries)
{
    m_tabs->setCurrentWidget(m_proxy->parentWidget());
    m_proxy->addMapping(entries);
}

void ConnectionForm::chooseClientConfig()
{
    auto *dialog = openFileDialog({}, this, tr("Import %1").arg(broker().clientConfigName()));
    connect(dialog, &QFileDialog::fileSelected, this, &ConnectionForm::importClientConfig);
    dialog->open();
}

void ConnectionForm::importClientConfig(const QString &file)
{
    const BrokerDescriptor *chosen = &broker();
    onWorker([chosen, file] {
        return loadClientConfig(*chosen, file);
    }).then(this, [this, chosen](const ClientConfigResult &config) {
        if (chosen != &broker())
            return;
        if (config)
            apply(*config);
        Q_EMIT imported(config.transform([](const ClientConfig &read) { return read.notes; }));
    });
}

//! Replaces the login and the certificates. The address and the options stay unless the file has its own.
void ConnectionForm::apply(const ClientConfig &config)
{
    QUrl url = config.url.host().isEmpty() ? address().url : config.url;
    if (!config.url.scheme().isEmpty())
        url.setScheme(config.url.scheme());
    m_url->setText(broker().addressText(url));
    m_credential->setCurrentIndex(qMax(0, m_credential->findData(int(config.credential.kind))));
    m_user->setText(config.credential.user);
    m_secret->setText(QString::fromUtf8(config.credential.secret.reveal()));
    m_signIn->clearCommand(); // its secret is not meant for the address in the file
    m_importedSecrets = config.credential.named.keys();
    m_tlsSecrets->setValues(config.credential.named);
    m_ca->setFile(config.caFile);
    m_clientCertificate->setFile(config.clientCertificateFile);
    m_clientKey->setFile(config.clientKeyFile);
    auto merged = options().options();
    for (const BrokerOption &each : broker().options()) {
        if (each.imported)
            merged.remove(each.key);
    }
    merged.insert(config.options);
    options().setOptions(merged);
    if (QLineEdit *password = options().registryPassword())
        password->setText(QString::fromUtf8(config.credential.registryPassword.reveal()));
    reflect();
}

//! Those that the broker takes; the choice stays where it can.
void ConnectionForm::offerCredentials()
{
    const QString before = m_credential->currentText();
    const QSignalBlocker quiet(m_credential);
    m_credential->clear();
    for (const CredentialKind kind : broker().credentialKinds())
        m_credential->addItem(broker().credentialType(kind).name, int(kind));
    m_credential->setCurrentIndex(qMax(0, m_credential->findText(before)));
}

//! A row for each secret that the files may need. A saved one goes when its file is replaced.
void ConnectionForm::offerTlsSecrets()
{
    using namespace namedsecrets;
    const bool isSameIdentity = m_clientCertificate->file() == m_profile.clientCertificateFile
        && m_clientKey->file() == m_profile.clientKeyFile;
    QStringList saved
        = m_importedSecrets || broker().id() != m_profile.kind ? QStringList() : namesIn(m_profile.options);
    saved.removeIf([&](const QString &name) {
        const bool isOfKey = name == keyStorePassword || name == keyPassword || name == keyPem;
        return name == trustStorePassword ? m_ca->file() != m_profile.caFile : isOfKey && !isSameIdentity;
    });
    QStringList wanted = m_importedSecrets.value_or(saved);
    wanted += tlssettings::possibleSecrets(profile().endpoint({}));
    QStringList names = tlsNames();
    names.removeIf([&wanted](const QString &name) { return !wanted.contains(name); });
    m_tlsSecrets->setNames(names, saved);
}

const BrokerDescriptor &ConnectionForm::broker() const
{
    return *m_brokers.at(m_broker->currentIndex());
}

BrokerOptions &ConnectionForm::options() const
{
    return *m_options.at(size_t(m_broker->currentIndex()));
}

//! The one that is typed, or else the broker's default.
UrlInput ConnectionForm::address() const
{
    const QString typed = typedvalue::trimmed(m_url->text()).toString();
    return broker().parseAddress(typed.isEmpty() ? broker().defaultAddress(options().options()) : typed);
}

CredentialKind ConnectionForm::kind() const
{
    return CredentialKind(m_credential->currentData().toInt());
}

ConnectionProfile ConnectionForm::profile() const
{
    ConnectionProfile profile = m_profile;
    profile.url = address().url;
    profile.name = m_name->text().trimmed();
    if (profile.name.isEmpty())
        profile.name = profile.url.host();
    profile.kind = broker().id();
    profile.credentialKind = kind();
    profile.user = credential().user;
    profile.options = options().options();
    profile.options.insert(address().options);
    profile.options.insert(m_proxy->options());
    profile.options.insert(m_failures->options());
    profile.options.insert(m_links->options());
    if (m_readConsent->isChecked() && broker().needsReadConsent())
        profile.options.insert(readConsentOption, u"yes"_s);
    if (!m_encryptTrash->isChecked() || m_profile.options.contains(encryptTrashOption))
        profile.options.insert(encryptTrashOption, m_encryptTrash->isChecked() ? u"yes"_s : u"no"_s);
    profile.options.insert(m_signIn->options());
    namedsecrets::setTlsNames(profile.options, m_tlsSecrets->available());
    profile.proxy = m_proxy->setting();
    profile.caFile = m_ca->file();
    profile.clientCertificateFile = m_clientCertificate->file();
    profile.clientKeyFile = m_clientKey->file();
    profile.environment = Environment(m_environment->currentData().toInt());
    profile.readOnly = m_readOnly->isChecked();
    profile.samplePace = m_pace->value();
    return profile;
}

Credential ConnectionForm::credential() const
{
    Credential typed
        = typedCredential(kind(), m_user->text(), m_secret->text().toUtf8()).value_or(Credential{.kind = kind()});
    if (const QLineEdit *password = options().registryPassword())
        typed.registryPassword = typedvalue::password(password->text().toUtf8());
    typed.named = m_tlsSecrets->entered();
    typed.named.insert(m_signIn->headerValues().entered());
    return typed;
}

bool ConnectionForm::asksForSecret() const
{
    return signin::needsStoredSecret(kind(), m_signIn->options());
}

bool ConnectionForm::secretTyped() const
{
    return asksForSecret() && !m_secret->text().isEmpty();
}

bool ConnectionForm::remember() const
{
    return asksForSecret() && m_remember->isChecked();
}

void ConnectionForm::clearSecret()
{
    m_secret->clear();
    m_proxy->clearPassword();
    m_tlsSecrets->setValues({});
    m_signIn->headerValues().setValues({});
    if (QLineEdit *password = options().registryPassword())
        password->clear();
}

void ConnectionForm::urlEdited(const QString &text)
{
    // More than a key stroke came at once: it was pasted, and a password in it is taken out of sight now.
    const bool pasted = text.size() - m_urlLength > 1;
    m_urlLength = text.size();
    m_addressNote.clear();
    const UrlInput::Problem problem = address().problem;
    if (problem == UrlInput::Problem::WrongScheme || (problem == UrlInput::Problem::NotAnUrl && pasted)) {
        const auto other
            = std::ranges::find_if(m_brokers, [&text](const BrokerDescriptor *each) { return each->recognises(text); });
        if (other != m_brokers.end())
            m_broker->setCurrentIndex(int(other - m_brokers.begin()));
    }
    if (pasted)
        tidyAddress();
    reflect();
}

//! Moves the login and the implied options to their own fields.
void ConnectionForm::tidyAddress()
{
    const UrlInput input = address();
    if (!input.hadUserInfo() && input.note.isEmpty())
        return;
    if (input.hadUserInfo()) {
        if (const int login = m_credential->findData(int(CredentialKind::UserLogin)); login >= 0)
            m_credential->setCurrentIndex(login);
        m_user->setText(input.user);
    }
    if (!input.password.isEmpty())
        m_secret->setText(QString::fromUtf8(input.password.reveal()));
    if (!input.options.isEmpty()) {
        auto merged = options().options();
        merged.insert(input.options);
        options().setOptions(merged);
    }
    m_url->setText(broker().addressText(input.url)); // also forgets the undo steps, which still held it
    m_addressNote = input.note;
    reflect();
}

QString ConnectionForm::urlProblem() const
{
    const UrlInput input = address();
    const AddressFormat format = broker().addressFormat();
    return input.problem == UrlInput::Problem::NotAnUrl ? tr("Invalid URL. Example: %1.").arg(format.example)
                                                        : input.problemText(format.schemes);
}

QString ConnectionForm::problem() const
{
    if (address().problem == UrlInput::Problem::Empty)
        return broker().addressFormat().prompt;
    for (const QLineEdit *edit : {m_url, m_name, m_user, m_secret}) {
        if (fieldlimit::exceeds(edit))
            return tr("%1: %2", "a field, and what is wrong with it")
                .arg(edit->accessibleName(), fieldlimit::sentence());
    }
    if (const QString problem = urlProblem(); !problem.isEmpty())
        return problem;
    if (const auto typed = typedCredential(kind(), m_user->text(), m_secret->text().toUtf8()); !typed)
        return typed.error();
    for (const QString &problem :
         {options().problem(), m_proxy->problem(), m_failures->problem(), m_links->problem(), m_tlsSecrets->problem(),
          signin::problemOfSaved(broker(), kind(), m_signIn->options()), m_signIn->headerValues().problem()}) {
        if (!problem.isEmpty())
            return problem;
    }
    return profilecheck::problem(profile(), broker()).sentence;
}

void ConnectionForm::reflect()
{
    const UrlInput input = address();
    const AddressFormat format = broker().addressFormat();
    const CredentialType type = broker().credentialType(kind());
    m_name->setPlaceholderText(input.url.host());
    const QString fallback = broker().defaultAddress(options().options());
    m_url->setPlaceholderText(fallback.isEmpty() ? format.example : fallback);
    for (BrokerOptions *each : m_options)
        each->setShown(each == &options(), kind());
    m_tabs->setTabVisible(m_tabs->indexOf(m_advanced->parentWidget()), options().hasAdvanced());
    m_form->setRowVisible(m_readConsent, broker().needsReadConsent());
    m_tabs->setTabVisible(m_tabs->indexOf(m_signIn), m_signIn->offerFor(broker()));
    offerTlsSecrets();
    m_import->setText(tr("Import %1…").arg(broker().clientConfigName()));
    m_import->setVisible(!broker().clientConfigName().isEmpty());
    m_form->setRowVisible(m_user, hasUser(kind()));
    m_form->setRowVisible(m_secret, asksForSecret());
    m_form->setRowVisible(m_remember, asksForSecret());
    for (const auto &[field, label] :
         {std::pair{m_url, format.label}, {m_user, type.userLabel}, {m_secret, type.secretLabel}})
        static_cast<QLabel *>(m_form->labelForField(field))->setText(label);
    QString urlNote = urlProblem();
    if (urlNote.isEmpty())
        urlNote = broker().exposure({.url = input.url, .credential = {.kind = kind()}, .options = profile().options});
    if (!m_addressNote.isEmpty())
        urlNote = (m_addressNote + u' ' + urlNote).trimmed();
    m_urlNote->setText(urlNote);
    m_form->setRowVisible(m_urlNote, !urlNote.isEmpty());
    const qint64 pollsPerDay = std::chrono::days(1) / std::chrono::seconds(m_pace->value());
    m_paceCost->setText(broker().pollsEachQueue()
                            ? tr("Up to %1 requests per day for each DLQ").arg(QLocale().toString(pollsPerDay))
                            : QString());
    showLine(m_tlsNote, profilecheck::certificateProblem(profile(), broker()).sentence);
    m_form->setRowVisible(m_safetyNote, m_environment->currentData().toInt() == int(Environment::Production));
    Q_EMIT changed();
}

} // namespace dlo
