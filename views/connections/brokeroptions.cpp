// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/brokeroptions.h"

#include "brokers/brokeridentity.h"
#include "brokers/endpointoptions.h"
#include "brokers/signin/signinoptions.h"
#include "views/common/fieldlimit.h"
#include "views/common/plainlabel.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QCheckBox>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using OptionType = BrokerOption::Type;

//! What was typed into \a field: its lines, trimmed, without the empty ones.
QStringList typedLines(const QWidget *field)
{
    QStringList lines;
    if (const auto *line = qobject_cast<const QLineEdit *>(field))
        lines = {line->text()};
    else if (const auto *choice = qobject_cast<const QComboBox *>(field))
        lines = {choice->currentText()};
    else if (const auto *text = qobject_cast<const QPlainTextEdit *>(field))
        lines = text->toPlainText().split(u'\n');
    for (QString &line : lines)
        line = line.trimmed();
    lines.removeAll(QString());
    return lines;
}

int longestValueOf(const BrokerOption &option)
{
    return option.imported ? 256 * 1024 : fieldlimit::longest; // inline PEM may fill a client configuration
}

} // namespace

BrokerOptions::BrokerOptions(const BrokerDescriptor &broker, QFormLayout *general, QFormLayout *advanced)
    : QObject(general)
    , m_general(general)
    , m_advanced(advanced)
{
    for (const BrokerOption &option : broker.options()) {
        if (signin::isSetting(option.key)) // SignInForm has them
            continue;
        QWidget *field = addRow(option);
        field->setObjectName(broker.id() + u'.' + option.key);
        const QString caption = QString(option.label).remove(u'&').remove(u':');
        if (option.type == OptionType::Account)
            field->setAccessibleDescription(caption);
        else if (option.type != OptionType::Note)
            field->setAccessibleName(caption);
        field->setToolTip(option.help);
        m_rows.push_back({option, field});
    }
    setOptions({});
}

QWidget *BrokerOptions::addRow(const BrokerOption &option)
{
    QFormLayout *form = formOf(option);
    switch (option.type) {
    case OptionType::Note: {
        auto *note = new PlainLabel(option.label, PlainLabel::Fit::Wrap);
        form->addRow(note);
        return note;
    }
    case OptionType::Flag: {
        auto *box = new QCheckBox(option.label, form->parentWidget());
        connect(box, &QCheckBox::toggled, this, &BrokerOptions::changed);
        form->addRow(QString(), box);
        return box;
    }
    case OptionType::Account: {
        auto *account = new PlainLabel(PlainLabel::Fit::Wrap);
        m_rebind = new QCheckBox(option.placeholder.isEmpty() ? tr("Rebind to the account of the next login")
                                                              : option.placeholder,
                                 form->parentWidget());
        m_rebind->setObjectName(u"connectionRebind"_s);
        connect(m_rebind, &QCheckBox::toggled, this, &BrokerOptions::changed);
        form->addRow(option.label, account);
        form->addRow(QString(), m_rebind);
        return account;
    }
    case OptionType::Settings: {
        auto *text = new QPlainTextEdit;
        text->setPlaceholderText(option.placeholder);
        text->setTabChangesFocus(true);
        text->setFixedHeight(text->fontMetrics().lineSpacing() * 4);
        connect(text, &QPlainTextEdit::textChanged, this, &BrokerOptions::changed);
        form->addRow(option.label, text);
        return text;
    }
    case OptionType::Choice: {
        auto *choice = new QComboBox;
        choice->addItems(option.choices);
        connect(choice, &QComboBox::currentIndexChanged, this, &BrokerOptions::changed);
        form->addRow(option.label, choice);
        return choice;
    }
    case OptionType::RegistryPassword:
    case OptionType::Text:
    case OptionType::Queues:
        break;
    }
    auto *line = new QLineEdit;
    line->setPlaceholderText(option.placeholder);
    if (option.type == OptionType::RegistryPassword) {
        line->setEchoMode(QLineEdit::Password);
        m_registryPassword = line;
    }
    fieldlimit::guard(line, longestValueOf(option));
    connect(line, &QLineEdit::textChanged, this, &BrokerOptions::changed);
    form->addRow(option.label, line);
    return line;
}

bool BrokerOptions::hasAdvanced() const
{
    return std::ranges::any_of(m_rows, [](const Row &row) { return row.option.advanced; });
}

void BrokerOptions::setShown(bool shown, CredentialKind credential)
{
    const Options current = options();
    for (const auto &[option, field] : m_rows) {
        const bool applies = option.onlyWith.value_or(credential) == credential
            && (option.onlyIf.first.isEmpty() || current.value(option.onlyIf.first) == option.onlyIf.second);
        const auto *line = qobject_cast<const QLineEdit *>(field);
        const bool isUnused = option.imported && line && line->text().isEmpty() && !line->isModified();
        formOf(option)->setRowVisible(field, shown && applies && !isUnused);
        if (option.type == OptionType::Account)
            formOf(option)->setRowVisible(m_rebind, shown && !m_account.isEmpty());
    }
}

void BrokerOptions::setOptions(const Options &options)
{
    m_others = options;
    for (const Row &row : m_rows)
        m_others.remove(row.option.key);
    for (const auto &[option, field] : m_rows) {
        if (field == m_registryPassword)
            continue;
        const QString value = options.value(option.key, option.defaultValue);
        if (auto *line = qobject_cast<QLineEdit *>(field)) {
            line->setText(option.type == OptionType::Queues ? enteredQueues(options).join(u' ') : value);
            line->setCursorPosition(0);
        } else if (auto *choice = qobject_cast<QComboBox *>(field)) {
            choice->setCurrentIndex(std::max(0, choice->findText(value)));
        } else if (auto *box = qobject_cast<QCheckBox *>(field)) {
            box->setChecked(value == "yes"_L1);
        } else if (auto *text = qobject_cast<QPlainTextEdit *>(field)) {
            QStringList lines;
            const Options settings = std::exchange(m_others, {});
            for (const auto &[name, setting] : settings.asKeyValueRange())
                lines.append(name + " = "_L1 + setting);
            text->setPlainText(lines.join(u'\n'));
        } else if (option.type == OptionType::Account) {
            m_account = value;
            static_cast<PlainLabel *>(field)->setText(value.isEmpty() ? tr("Saved on first connection")
                                                                      : BrokerIdentity::fromString(value).label());
            m_rebind->setChecked(false);
        }
    }
}

BrokerOptions::Options BrokerOptions::options() const
{
    Options result = m_others;
    for (const auto &[option, field] : m_rows) {
        if (field == m_registryPassword)
            continue;
        const QStringList lines = typedLines(field);
        if (const auto *box = qobject_cast<const QCheckBox *>(field)) {
            if (box->isChecked() != (option.defaultValue == "yes"_L1))
                result.insert(option.key, box->isChecked() ? u"yes"_s : u"no"_s);
        } else if (option.type == OptionType::Account && !m_account.isEmpty()) {
            result.insert(option.key, m_rebind->isChecked() ? QString() : m_account);
        } else if (option.type == OptionType::Settings) {
            for (const QString &line : lines)
                result.insert(line.section(u'=', 0, 0).trimmed(), line.section(u'=', 1).trimmed());
        } else {
            const QString value = option.type == OptionType::Queues
                ? enteredQueues({{queuesOption, lines.value(0)}}).join(u' ')
                : lines.value(0);
            if (!value.isEmpty() && value != option.defaultValue)
                result.insert(option.key, value);
        }
    }
    return result;
}

QString BrokerOptions::problem() const
{
    for (const auto &[option, field] : m_rows) {
        if (const auto *line = qobject_cast<const QLineEdit *>(field);
            line && fieldlimit::exceeds(line, longestValueOf(option)))
            return fieldlimit::sentence(longestValueOf(option));
        for (const QString &line : option.validate ? typedLines(field) : QStringList()) {
            if (QString problem = option.validate(line); !problem.isEmpty())
                return problem;
        }
    }
    return {};
}

} // namespace dlo
