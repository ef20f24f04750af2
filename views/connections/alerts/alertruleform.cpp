// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/alertruleform.h"

#include "monitoring/alerts/outagetracker.h"
#include "brokers/progress/blockagetracker.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/namedparts.h"
#include "views/connections/alerts/alerttexts.h"
#include "views/connections/alerts/durationfield.h"
#include "views/connections/alerts/webhookfields.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/visibledelegate.h"
#include "views/common/text/visibletext.h"
#include "views/common/dialogparts.h"
#include "base/core/typedvalue.h"
#include "triage/watch/alertwatch.h"

#include <QComboBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QSet>
#include <QSpinBox>
#include <QTimeEdit>
#include <QCheckBox>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using alertrules::Fault;
using std::chrono::seconds;
constexpr int leastShown = 14; //!< characters of a choice, where there is no room for more

QWidget *inARow(std::initializer_list<QWidget *> widgets, QWidget *parent)
{
    auto *row = new QWidget(parent);
    auto *layout = innerRow(row, 4);
    for (auto *widget : widgets)
        layout->addWidget(widget);
    layout->addStretch(1);
    return row;
}

QSpinBox *figure(const char *objectName, const QString &name, QWidget *parent)
{
    auto *box = namedWidget<QSpinBox>(objectName, name, parent);
    box->setRange(0, std::numeric_limits<int>::max());
    box->setGroupSeparatorShown(true);
    return box;
}

//! A name out of a list, or typed; its first entry stands for all of them.
QComboBox *nameBox(const char *objectName, const QString &name, const QString &all, QWidget *parent)
{
    auto *box = namedWidget<QComboBox>(objectName, name, parent);
    box->setEditable(true);
    box->setInsertPolicy(QComboBox::NoInsert);
    box->setItemDelegate(new VisibleDelegate(box));
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    box->setMinimumContentsLength(leastShown);
    box->lineEdit()->setPlaceholderText(all);
    box->lineEdit()->setMaxLength(int(alertrules::longestPlace) + 1); // what has that many is too long
    return box;
}

void offer(QComboBox *box, const QStringList &names)
{
    const auto typed = box->currentText();
    box->clear();
    box->addItems(names);
    box->setCurrentIndex(-1);
    box->setEditText(typed);
}

} // namespace

AlertRuleForm::AlertRuleForm(AlertWatch &watch, QWidget *parent)
    : QWidget(parent)
    , m_watch(watch)
    , m_workspace(watch.workspace())
    , m_sentence(wrappedLabel("alertSentence", this))
    , m_name(namedWidget<QLineEdit>("alertName", this))
    , m_connection(namedWidget<QComboBox>("alertConnection", this))
    , m_queue(nameBox("alertQueue", tr("Queue"), tr("Any queue"), this))
    , m_group(nameBox("alertGroup", tr("Consumer group"), tr("Entire queue"), this))
    , m_kind(namedWidget<QComboBox>("alertKind", this))
    , m_limit(figure("alertLimit", tr("Threshold"), this))
    , m_age(new DurationField(u"alertAge"_s, tr("Age"), this))
    , m_ignoresDecided(checkBox("alertIgnoresDecided", tr("Leave out causes that are decided or waiting"), this))
    , m_ownClear(checkBox("alertOwnClear", tr("Recover&y threshold"), this))
    , m_clear(figure("alertClear", tr("Recovery threshold"), this))
    , m_clearAge(new DurationField(u"alertClearAge"_s, tr("Recovery threshold"), this))
    , m_hold(new DurationField(u"alertHold"_s, tr("For at least"), this))
    , m_quiet(new DurationField(u"alertQuiet"_s, tr("Cooldown"), this))
    , m_hasHours(checkBox("alertHasHours", tr("&Quiet hours (local time)"), this))
    , m_from(namedWidget<QTimeEdit>("alertFrom", tr("Start of quiet hours"), this))
    , m_to(namedWidget<QTimeEdit>("alertTo", tr("End of quiet hours"), this))
    , m_notify(checkBox("alertNotify", tr("Des&ktop notification"), this))
    , m_runs(checkBox("alertRuns", tr("&Run a program"), this))
    , m_program(namedWidget<QLineEdit>("alertProgram", this))
    , m_arguments(textBox("alertArguments", {}, this))
    , m_form(new QFormLayout)
{
    setObjectName("alertRuleForm"_L1);
    style::setFont(m_sentence, style::Text::PaneTitle);
    m_form->setContentsMargins(0, 0, 0, 0);
    m_form->setHorizontalSpacing(style::largeGap);
    m_form->setVerticalSpacing(style::gap);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_form->setRowWrapPolicy(QFormLayout::WrapLongRows);
    buildWhat();
    buildWhere();
    buildTimes();
    buildTold();
    for (const auto *box : {m_ownClear, m_hasHours, m_notify, m_runs})
        connect(box, &QCheckBox::toggled, this, &AlertRuleForm::note);
    for (const auto *field : {m_age, m_clearAge, m_hold, m_quiet})
        connect(field, &DurationField::changed, this, &AlertRuleForm::note);
    setTabOrder({m_clearAge->findChild<QComboBox *>(), m_connection, m_queue, m_group});
    auto *column = paddedColumn(this, {0, 0, 8, 0}, 12);
    column->addWidget(m_sentence);
    column->addLayout(m_form);
    column->addStretch(1);
    setRule({});
}

void AlertRuleForm::buildWhat()
{
    m_name->setMaxLength(int(alertrules::longestName) + 1);
    m_form->addRow(tr("Na&me"), m_name);
    addProblem(Fault::Name);
    m_kind->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_kind->setMinimumContentsLength(leastShown);
    const QMap<AlertKind, QString> names{{AlertKind::Depth, tr("DLQ depth exceeds threshold")},
                                         {AlertKind::Arrivals, tr("Arrivals per minute exceed threshold")},
                                         {AlertKind::NewSignature, tr("New failure cause appears")},
                                         {AlertKind::Oldest, tr("Age of oldest message exceeds threshold")},
                                         {AlertKind::DiedAgain, tr("Message redriven from here fails again")},
                                         {AlertKind::Blocked, tr("Consumer group is blocked")}};
    for (const AlertKind kind : alertrules::conditions)
        m_kind->addItem(names.value(kind), int(kind));
    m_form->addRow(tr("Con&dition"), m_kind);
    m_form->addRow(tr("T&hreshold"), inARow({m_limit, m_age}, this));
    qobject_cast<QLabel *>(m_form->labelForField(m_limit->parentWidget()))->setBuddy(m_limit);
    addProblem(Fault::Limit);
    m_form->addRow(QString(), m_ignoresDecided);
    connect(m_ignoresDecided, &QCheckBox::toggled, this, &AlertRuleForm::note);
    m_ownClear->setToolTip(
        tr("Recover only at a lower value, so that a value that fluctuates around the threshold raises "
           "only one alert"));
    m_form->addRow(QString(), inARow({m_ownClear, m_clear, m_clearAge}, this));
    addProblem(Fault::ClearBelow);
    connect(m_name, &QLineEdit::textEdited, this, &AlertRuleForm::note);
    connect(m_kind, &QComboBox::currentIndexChanged, this, [this] {
        if (AlertKind(m_kind->currentData().toInt()) == AlertKind::Blocked)
            m_hold->setSeconds(std::max<qint64>(m_hold->seconds(), blockedAfterMs / 1000));
        if (!m_filling)
            offerNames();
        note();
    });
    connect(m_limit, &QSpinBox::valueChanged, this, &AlertRuleForm::note);
    connect(m_clear, &QSpinBox::valueChanged, this, &AlertRuleForm::note);
}

void AlertRuleForm::buildWhere()
{
    m_connection->setItemDelegate(new VisibleDelegate(m_connection));
    m_connection->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_connection->setMinimumContentsLength(leastShown);
    m_form->addRow(tr("&Connection"), m_connection);
    m_form->addRow(tr("Qu&eue"), m_queue);
    m_form->addRow(tr("Consumer &group"), m_group);
    addProblem(Fault::Place);
    m_cannotFire = wrappedLabel("alertCannotFire", this);
    m_cannotFire->setMinimumHeight(m_cannotFire->fontMetrics().height());
    m_form->addRow(QString(), m_cannotFire);
    for (const Session *session : m_workspace.sessions())
        connect(session, &Session::dataChanged, this, &AlertRuleForm::reflect);
    connect(m_connection, &QComboBox::currentIndexChanged, this, [this] {
        if (!m_filling)
            offerNames();
        note();
    });
    connect(m_queue, &QComboBox::editTextChanged, this, &AlertRuleForm::note);
    connect(m_group, &QComboBox::editTextChanged, this, &AlertRuleForm::note);
}

void AlertRuleForm::buildTimes()
{
    m_hold->setToolTip(tr("How long the condition must hold before the alert fires. Unmonitored time does not count."));
    m_form->addRow(tr("&For at least"), m_hold);
    m_quiet->setToolTip(tr("How long after recovery this rule stays silent for the same queue"));
    m_form->addRow(tr("Coo&ldown"), m_quiet);
    addProblem(Fault::Times);
    m_hasHours->setToolTip(
        tr("During quiet hours, alerts are only listed. Those still firing afterwards notify you then."));
    for (auto *time : {m_from, m_to})
        time->setDisplayFormat(u"HH:mm"_s); // seconds are not kept
    m_form->addRow(QString(),
                   inARow({m_hasHours, m_from, new QLabel(tr("to", "from one time to another"), this), m_to}, this));
    addProblem(Fault::QuietHours);
    connect(m_from, &QTimeEdit::timeChanged, this, &AlertRuleForm::note);
    connect(m_to, &QTimeEdit::timeChanged, this, &AlertRuleForm::note);
}

void AlertRuleForm::buildTold()
{
    m_form->addRow(tr("Actions"), m_notify);
    m_form->addRow(QString(), m_runs);
    m_program->setMaxLength(int(alertrules::longestPlace));
    m_form->addRow(tr("&Program"), m_program);
    m_arguments->setPlaceholderText(tr("One argument per line, for example queue={queue}"));
    m_arguments->setToolTip(tr("Placeholders: {queue}, {group}, {connection}, {rule}, {value} and {limit}. No shell is "
                               "used: each line is passed literally as one argument."));
    m_arguments->setFixedHeight(m_arguments->fontMetrics().lineSpacing() * 3 + 16);
    m_form->addRow(tr("&Arguments"), m_arguments);
    addProblem(Fault::Command);
    m_webhook = new WebhookFields(m_form, this);
    addProblem(Fault::Webhook);
    m_onOutage = namedWidget<QComboBox>("alertOnOutage", this);
    m_onOutage->addItem(tr("Run all of these actions"), int(OutageActions::All));
    m_onOutage->addItem(tr("Desktop notification only"), int(OutageActions::Desktop));
    m_onOutage->addItem(tr("No alert"), int(OutageActions::None));
    m_onOutage->setToolTip(tr("What happens when the broker cannot be reached or signed in to for %1")
                               .arg(alerttexts::duration(OutageTracker::delay.count())));
    m_form->addRow(tr("&Broker unreachable"), m_onOutage);
    connect(m_program, &QLineEdit::textEdited, this, &AlertRuleForm::note);
    connect(m_arguments, &QPlainTextEdit::textChanged, this, &AlertRuleForm::note);
    connect(m_webhook, &WebhookFields::edited, this, &AlertRuleForm::note);
    connect(m_webhook, &WebhookFields::testRequested, this, &AlertRuleForm::webhookTestRequested);
    connect(m_onOutage, &QComboBox::currentIndexChanged, this, &AlertRuleForm::note);
}

void AlertRuleForm::addProblem(Fault fault)
{
    auto *label = wrappedLabel(u"alertProblem%1"_s.arg(int(fault)), this);
    label->setMinimumHeight(label->fontMetrics().height()); // else as high as if there were no room beside it
    m_form->addRow(QString(), label);
    m_problems[int(fault)] = label;
}

void AlertRuleForm::focusFirst()
{
    m_name->setFocus();
    m_name->selectAll();
}

QString AlertRuleForm::connectionName() const
{
    const auto *profile = m_workspace.profiles().find(m_connection->currentData().toString());
    return profile ? profile->name : QString();
}

void AlertRuleForm::setRule(const AlertRule &rule)
{
    m_filling = true;
    m_rule = rule;
    m_name->setText(rule.name);
    m_connection->clear();
    m_connection->addItem(tr("All connections"), QString());
    for (const auto &profile : m_workspace.profiles().profiles())
        m_connection->addItem(profile.name, profile.id);
    if (!rule.connection.isEmpty() && m_connection->findData(rule.connection) < 0)
        m_connection->addItem(tr("(removed connection)"), rule.connection);
    m_connection->setCurrentIndex(m_connection->findData(rule.connection));
    m_queue->setEditText(rule.queue);
    m_group->setEditText(rule.group);
    m_kind->setCurrentIndex(m_kind->findData(int(rule.kind)));
    const auto clear = alertrules::clearLevel(rule);
    constexpr auto largest = qint64(std::numeric_limits<int>::max());
    m_limit->setValue(int(std::min(rule.limit, largest)));
    m_age->setSeconds(rule.limit);
    m_ignoresDecided->setChecked(rule.ignoresDecided);
    m_ownClear->setChecked(rule.clearBelow.has_value());
    m_clear->setValue(int(std::min(clear, largest)));
    m_clearAge->setSeconds(clear);
    m_hold->setSeconds(rule.holdFor.count());
    m_quiet->setSeconds(rule.quietFor.count());
    m_hasHours->setChecked(rule.quietHours.has_value());
    m_from->setTime(rule.quietHours ? rule.quietHours->from : QTime(22, 0));
    m_to->setTime(rule.quietHours ? rule.quietHours->to : QTime(6, 0));
    m_notify->setChecked(rule.notify);
    m_runs->setChecked(rule.command.enabled);
    m_program->setText(rule.command.program);
    m_arguments->setPlainText(rule.command.arguments.join(u'\n'));
    m_webhook->setWebhook(rule.webhook);
    m_onOutage->setCurrentIndex(m_onOutage->findData(int(rule.onOutage)));
    m_filling = false;
    offerNames();
    reflect();
}

AlertRule AlertRuleForm::rule() const
{
    auto rule = m_rule;
    rule.name = m_name->text();
    rule.connection = m_connection->currentData().toString();
    rule.queue = m_queue->currentText();
    rule.group = m_group->currentText();
    rule.kind = AlertKind(m_kind->currentData().toInt());
    const bool ofAge = rule.kind == AlertKind::Oldest;
    rule.limit = ofAge ? m_age->seconds() : m_limit->value();
    rule.clearBelow.reset();
    if (m_ownClear->isChecked() && alertrules::hasLimit(rule.kind))
        rule.clearBelow = ofAge ? m_clearAge->seconds() : m_clear->value();
    rule.holdFor = seconds(m_hold->seconds());
    rule.quietFor = seconds(m_quiet->seconds());
    rule.quietHours.reset();
    if (m_hasHours->isChecked())
        rule.quietHours = {.from = m_from->time(), .to = m_to->time()};
    rule.ignoresDecided = rule.kind == AlertKind::Depth && m_ignoresDecided->isChecked();
    rule.notify = m_notify->isChecked();
    // Explorer's "Copy as path" adds quotes. Any other quotes belong to the argument.
    static const QRegularExpression copiedPath(uR"re((?m)^"((?:[A-Za-z]:|\\)\\[^"\n]*)"$)re"_s);
    const QString lines = m_arguments->toPlainText().replace(copiedPath, u"\\1"_s);
    rule.command = {.enabled = m_runs->isChecked(),
                    .program = typedvalue::unquoted(m_program->text()),
                    .arguments = lines.isEmpty() ? QStringList() : lines.split(u'\n')};
    rule.webhook = m_webhook->webhook();
    rule.onOutage = OutageActions(m_onOutage->currentData().toInt());
    return rule;
}

//! Of the connections that are open; other names can be typed.
void AlertRuleForm::offerNames()
{
    QSet<QString> queues;
    QSet<QString> groups;
    const auto chosen = m_connection->currentData().toString();
    const bool isAboutGroups = AlertKind(m_kind->currentData().toInt()) == AlertKind::Blocked;
    m_group->lineEdit()->setPlaceholderText(isAboutGroups ? tr("Any group") : tr("Entire queue"));
    for (const Session *session : m_workspace.sessions()) {
        if (!chosen.isEmpty() && chosen != session->profile().id)
            continue;
        for (const auto &queue : session->queues())
            queues.insert(queue.name);
        if (!isAboutGroups && !session->policy().lettersHaveGroups())
            continue;
        for (const auto &group : session->catalogue().groups())
            groups.insert(group.name);
    }
    const Session *only = m_workspace.session(chosen);
    setFormRowVisible(m_group,
                      isAboutGroups || !only || !only->isReady() || only->policy().lettersHaveGroups()
                          || !m_group->currentText().isEmpty());
    m_filling = true;
    for (const auto &[box, names] : {std::pair(m_queue, queues), std::pair(m_group, groups)}) {
        QStringList sorted(names.begin(), names.end());
        sorted.sort();
        offer(box, sorted);
    }
    m_filling = false;
}

void AlertRuleForm::note()
{
    if (m_filling)
        return;
    if (m_name->text() == alerttexts::usualName(m_rule)) // nobody gave it a name of their own
        m_name->setText(alerttexts::usualName(rule()));
    m_rule = rule();
    reflect();
    Q_EMIT edited();
}

void AlertRuleForm::reflect()
{
    const auto rule = this->rule();
    QString sentence = alerttexts::sentence(rule, connectionName());
    if (rule.kind == AlertKind::Oldest)
        sentence += u' '
            + tr("Age is measured from the failure time, or from the send time if the message has no failure time.");
    m_sentence->setText(sentence);
    const bool limited = alertrules::hasLimit(rule.kind);
    const bool ofAge = rule.kind == AlertKind::Oldest;
    m_form->setRowVisible(m_limit->parentWidget(), limited);
    m_form->setRowVisible(m_clear->parentWidget(), limited);
    m_form->setRowVisible(m_hold, (limited && !ofAge) || rule.kind == AlertKind::Blocked);
    m_limit->setVisible(!ofAge);
    m_form->setRowVisible(m_ignoresDecided, AlertKind(m_kind->currentData().toInt()) == AlertKind::Depth);
    m_age->setVisible(ofAge);
    m_clear->setVisible(!ofAge);
    m_clearAge->setVisible(ofAge);
    m_clear->setEnabled(m_ownClear->isChecked());
    m_clearAge->setEnabled(m_ownClear->isChecked());
    if (!m_ownClear->isChecked() && limited) {
        m_filling = true;
        m_clear->setValue(int(std::min<qint64>(alertrules::clearLevel(rule), std::numeric_limits<int>::max())));
        m_clearAge->setSeconds(alertrules::clearLevel(rule));
        m_filling = false;
    }
    m_from->setEnabled(m_hasHours->isChecked());
    m_to->setEnabled(m_hasHours->isChecked());
    m_form->setRowVisible(m_program, rule.command.enabled);
    m_form->setRowVisible(m_arguments, rule.command.enabled);
    const auto obstacle = obstacleOf(rule, m_watch);
    if (obstacle) {
        const bool isNormal = obstacle->kind == RuleObstacle::Kind::OnlyWhenLoaded;
        m_cannotFire->setText((isNormal ? QString() : u"⚠ "_s) + alerttexts::obstacle(rule, *obstacle));
    }
    m_form->setRowVisible(m_cannotFire, obstacle.has_value());
    const auto faults = alertrules::faults(rule);
    for (auto each = m_problems.cbegin(); each != m_problems.cend(); ++each) {
        const auto fault = Fault(each.key());
        const bool isWrong = std::ranges::find(faults, fault) != faults.end();
        (*each)->setText(isWrong ? u"⚠ "_s + alerttexts::fault(rule, fault) : QString());
        m_form->setRowVisible(*each, isWrong);
    }
}

} // namespace dlo
