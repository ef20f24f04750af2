// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/brokeroptions.h"

#include "brokers/endpointoptions.h"
#include "views/common/checkbox.h"
#include "views/common/fieldlimit.h"
#include "views/common/plainlabel.h"

#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

const QString yes = u"yes"_s;

//! Lines of "name = value", those that name something EZGH lets one set.
bool isRouteLine(const QString &line)
{
    static const QRegularExpression form(u"^(route|field)\\.[A-Za-z]+\\s*=\\s*\\S+$"_s);
    return form.match(line).hasMatch();
}

void addQueues(BrokerOptions::Options &options, const QString &typed)
{
    if (const auto queues = enteredQueues({{queuesOption, typed}}); !queues.isEmpty())
        options.insert(queuesOption, queues.join(u' '));
}

} // namespace

BrokerOptions::BrokerOptions(QWidget *parent)
    : QWidget(parent)
    , m_sqs(new QWidget(this))
    , m_region(new QLineEdit(m_sqs))
    , m_awsProfile(new QLineEdit(m_sqs))
    , m_accountText(new PlainLabel(PlainLabel::Fit::Wrap, m_sqs))
    , m_rebind(new CheckBox(tr("Rebind to the account of the next login"), m_sqs))
    , m_queueNames(new QLineEdit(m_sqs))
    , m_ezgh(new QWidget(this))
    , m_queueIds(new QLineEdit(m_ezgh))
    , m_routes(new QPlainTextEdit(m_ezgh))
{
    buildSqs();
    buildEzgh();
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_sqs);
    column->addWidget(m_ezgh);
    setKind({});
    setOptions({});
}

void BrokerOptions::buildSqs()
{
    m_region->setObjectName(u"connectionRegion"_s);
    m_region->setAccessibleName(tr("Region"));
    m_region->setPlaceholderText(u"eu-central-1"_s);
    m_awsProfile->setObjectName(u"connectionAwsProfile"_s);
    m_awsProfile->setAccessibleName(tr("Profile"));
    m_awsProfile->setPlaceholderText(u"default"_s);
    m_awsProfile->setToolTip(tr("A profile from this computer's AWS config and credentials files"));
    m_sqsForm = new QFormLayout(m_sqs);
    m_sqsForm->setContentsMargins(0, 0, 0, 0);
    m_sqsForm->addRow(tr("Re&gion:"), m_region);
    m_sqsForm->addRow(tr("Pro&file:"), m_awsProfile);
    m_accountText->setObjectName(u"connectionAccount"_s);
    m_accountText->setAccessibleName(tr("AWS account"));
    m_sqsForm->addRow(tr("Account:"), m_accountText);
    m_rebind->setObjectName(u"connectionRebind"_s);
    m_sqsForm->addRow(QString(), m_rebind);
    connect(m_rebind, &QCheckBox::toggled, this, &BrokerOptions::changed);
    m_queueNames->setObjectName(u"connectionQueueNames"_s);
    m_queueNames->setAccessibleName(tr("Queues"));
    m_queueNames->setPlaceholderText(tr("Only needed if queues cannot be listed"));
    m_queueNames->setToolTip(tr("Names, URLs or ARNs, separated by spaces or commas"));
    m_sqsForm->addRow(tr("&Queues:"), m_queueNames);
    for (QLineEdit *edit : {m_region, m_awsProfile, m_queueNames}) {
        fieldlimit::guard(edit);
        connect(edit, &QLineEdit::textChanged, this, &BrokerOptions::changed);
    }
}

void BrokerOptions::buildEzgh()
{
    auto *explanation = new PlainLabel(PlainLabel::Fit::Wrap, m_ezgh);
    explanation->setText(tr("Reading and redrive are documented for this broker; the operations below are not. Enable "
                            "only those that you know work."));
    auto *column = new QVBoxLayout(m_ezgh);
    column->setContentsMargins(0, 0, 0, 0);
    m_queueIds->setObjectName(u"connectionQueueIds"_s);
    m_queueIds->setAccessibleName(tr("Queue IDs"));
    m_queueIds->setPlaceholderText(tr("Only needed if queues cannot be listed"));
    m_queueIds->setToolTip(tr("IDs of DLQs and their source queues, separated by spaces or commas"));
    fieldlimit::guard(m_queueIds);
    connect(m_queueIds, &QLineEdit::textChanged, this, &BrokerOptions::changed);
    auto *queues = new QFormLayout;
    queues->addRow(tr("Queue &IDs:"), m_queueIds);
    column->addLayout(queues);
    column->addWidget(explanation);
    const std::pair<QString, QString> choices[] = {{u"confirmed.send"_s, tr("Sen&d messages")},
                                                   {u"confirmed.receive"_s, tr("Receive &messages")},
                                                   {u"confirmed.delete"_s, tr("Delete messa&ges")},
                                                   {u"confirmed.purge"_s, tr("Purge &queues")}};
    for (const auto &[option, text] : choices) {
        auto *box = new CheckBox(text, m_ezgh);
        box->setObjectName(option);
        m_confirmed.insert(option, box);
        column->addWidget(box);
        setTabOrder(box, m_routes);
        connect(box, &QCheckBox::toggled, this, &BrokerOptions::changed);
    }
    m_routes->setObjectName(u"connectionRoutes"_s);
    m_routes->setAccessibleName(tr("Route and field overrides"));
    m_routes->setPlaceholderText(
        tr("Route and field overrides, one per line, such as route.purge = POST /queues/{queue}/purge"));
    m_routes->setTabChangesFocus(true);
    m_routes->setFixedHeight(m_routes->fontMetrics().lineSpacing() * 4);
    column->addWidget(m_routes);
    connect(m_routes, &QPlainTextEdit::textChanged, this, &BrokerOptions::changed);
}

void BrokerOptions::setKind(const QString &kind)
{
    m_kind = kind;
    m_sqs->setVisible(kind == "sqs"_L1);
    m_ezgh->setVisible(kind == "ezgh"_L1);
    setVisible(kind == "sqs"_L1 || kind == "ezgh"_L1);
}

void BrokerOptions::setAmbient(bool ambient)
{
    m_sqsForm->setRowVisible(m_awsProfile, ambient);
}

void BrokerOptions::focusQueues()
{
    (m_kind == "sqs"_L1 ? m_queueNames : m_queueIds)->setFocus();
}

void BrokerOptions::setOptions(const Options &options)
{
    m_region->setText(options.value(u"region"_s));
    m_awsProfile->setText(options.value(u"profile"_s));
    m_account = options.value(accountOption);
    m_accountText->setText(m_account.isEmpty() ? tr("Saved on first connection") : m_account);
    m_rebind->setChecked(false);
    m_sqsForm->setRowVisible(m_rebind, !m_account.isEmpty());
    for (QLineEdit *edit : {m_queueNames, m_queueIds})
        edit->setText(enteredQueues(options).join(u' '));
    for (const auto &[option, box] : m_confirmed.asKeyValueRange())
        box->setChecked(options.value(option) == yes);
    QStringList lines;
    for (const auto &[name, value] : options.asKeyValueRange()) {
        if (name.startsWith("route."_L1) || name.startsWith("field."_L1))
            lines.append(name + " = "_L1 + value);
    }
    m_routes->setPlainText(lines.join(u'\n'));
}

BrokerOptions::Options BrokerOptions::options() const
{
    Options result;
    if (m_kind == "sqs"_L1) {
        for (const auto &[name, edit] : {std::pair{u"region"_s, m_region}, std::pair{u"profile"_s, m_awsProfile}}) {
            if (const QString text = edit->text().trimmed(); !text.isEmpty())
                result.insert(name, text);
        }
        if (!m_account.isEmpty())
            result.insert(accountOption, m_rebind->isChecked() ? QString() : m_account);
        addQueues(result, m_queueNames->text());
    } else if (m_kind == "ezgh"_L1) {
        addQueues(result, m_queueIds->text());
        for (const auto &[option, box] : m_confirmed.asKeyValueRange()) {
            if (box->isChecked())
                result.insert(option, yes);
        }
        const QStringList lines = m_routes->toPlainText().split(u'\n', Qt::SkipEmptyParts);
        for (const QString &line : lines) {
            if (isRouteLine(line.trimmed()))
                result.insert(line.section(u'=', 0, 0).trimmed(), line.section(u'=', 1).trimmed());
        }
    }
    return result;
}

QString BrokerOptions::problem() const
{
    if (const QLineEdit *queues = m_kind == "sqs"_L1 ? m_queueNames : m_queueIds; fieldlimit::exceeds(queues))
        return fieldlimit::sentence();
    if (m_kind == "sqs"_L1) {
        static const QRegularExpression form(u"^[a-z0-9-]{1,64}$"_s);
        const QString region = m_region->text().trimmed();
        if (!region.isEmpty() && !form.match(region).hasMatch())
            return tr("Invalid region. Example: eu-central-1.");
    }
    if (m_kind == "ezgh"_L1) {
        const QStringList lines = m_routes->toPlainText().split(u'\n', Qt::SkipEmptyParts);
        for (const QString &line : lines) {
            if (!line.trimmed().isEmpty() && !isRouteLine(line.trimmed()))
                return tr("Invalid override “%1”. Use route.NAME = PATH or field.NAME = NAME.")
                    .arg(line.trimmed().left(60));
        }
    }
    return {};
}

QString BrokerOptions::usualUrl() const
{
    const QString region = m_region->text().trimmed();
    if (m_kind != "sqs"_L1 || region.isEmpty() || !problem().isEmpty())
        return {};
    const QString suffix = region.startsWith("cn-"_L1) ? u".amazonaws.com.cn"_s : u".amazonaws.com"_s;
    return u"https://sqs."_s + region + suffix;
}

} // namespace dlo
