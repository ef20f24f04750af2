// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/alertrulesdialog.h"

#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/namedparts.h"
#include "views/connections/alerts/alertruleform.h"
#include "views/connections/alerts/alerttexts.h"
#include "views/common/banner.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/common/text/visibletext.h"
#include "triage/watch/alertwatch.h"
#include "views/common/pageparts.h"

#include <QAction>
#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QListWidget>
#include <QPointer>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QUuid>
#include <QVBoxLayout>
#include <QCheckBox>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

AlertRulesDialog::AlertRulesDialog(AlertWatch &watch, QWidget *parent)
    : QDialog(parent)
    , m_watch(watch)
    , m_saved(watch.rules().rules())
    , m_rules(m_saved)
    , m_banner(hiddenBanner("alertRulesBanner", this))
    , m_list(namedWidget<QListWidget>("alertRules", tr("Alert rules"), this))
    , m_add(plainButton("alertAdd", tr("&New rule"), this))
    , m_remove(plainButton("alertRemove", tr("Remo&ve"), this))
    , m_suggest(plainButton("alertSuggest", tr("Add &suggested rules"), this))
    , m_area(new QScrollArea(this))
    , m_form(new AlertRuleForm(watch, this))
    , m_empty(wrappedLabel("alertRulesEmpty", this))
    , m_try(plainButton("alertTry", tr("&Test rule"), this))
{
    setUpDialog(this, "alertRulesDialog", tr("Alert rules"));
    buildLayout();
    connect(m_list, &QListWidget::currentRowChanged, this, &AlertRulesDialog::chooseRow);
    connect(m_list, &QListWidget::itemChanged, this, [this](const QListWidgetItem *item) {
        if (!m_filling)
            m_rules[std::size_t(m_list->row(item))].enabled = item->checkState() == Qt::Checked;
    });
    connect(m_form, &AlertRuleForm::edited, this, &AlertRulesDialog::takeForm);
    connect(m_add, &QPushButton::clicked, this, [this] { addRuleFor({}, {}, {}); });
    connect(m_remove, &QPushButton::clicked, this, &AlertRulesDialog::removeRule);
    connect(m_suggest, &QPushButton::clicked, this, &AlertRulesDialog::addSuggested);
    connect(m_try, &QPushButton::clicked, this, [this] {
        if (const int row = m_list->currentRow(); row >= 0)
            tryOut(m_rules[std::size_t(row)]);
    });
    connect(&watch, &AlertWatch::notificationFailed, this, [this] {
        if (m_tried.isEmpty())
            return;
        m_testFailed = true;
        m_banner->show(Banner::Kind::Error,
                       {tr("The desktop notification could not be shown: there is no tray or notification service."),
                        tr("Alerts still appear in this window. A command or a webhook can notify you instead.")});
    });
    connect(&watch, &AlertWatch::told, this, &AlertRulesDialog::noteTried);
    connect(m_form, &AlertRuleForm::webhookTestRequested, this, &AlertRulesDialog::testWebhook);
    if (const auto &problem = watch.webhookSecrets().problem())
        m_banner->show(Banner::Kind::Warning, alerttexts::ofError(*problem));
    fillList(0);
    m_list->setFocus();
    resize(QSize(960, 700).boundedTo(screen()->availableSize()));
}

QWidget *AlertRulesDialog::buildList()
{
    m_list->setTextElideMode(Qt::ElideRight);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto *remove = new QAction(m_list);
    remove->setShortcut(QKeySequence::Delete);
    remove->setShortcutContext(Qt::WidgetShortcut);
    connect(remove, &QAction::triggered, this, &AlertRulesDialog::removeRule);
    m_list->addAction(remove);
    auto *side = new QWidget(this);
    auto *ways = nestedRow(style::gap);
    ways->addWidget(m_add);
    ways->addWidget(m_remove);
    auto *column = innerColumn(side, style::gap);
    column->addWidget(m_list, 1);
    column->addLayout(ways);
    column->addWidget(m_suggest);
    side->setMaximumWidth(fontMetrics().averageCharWidth() * 42);
    return side;
}

void AlertRulesDialog::buildLayout()
{
    m_empty->setText(
        tr("No rules yet, so no alerts will fire. Create a rule or add the suggested ones: more than 100 dead letters "
           "in a queue for two minutes, a new failure cause, and a redriven message that fails again."));
    m_area->setWidget(m_form);
    m_form->setAutoFillBackground(false);
    m_area->setWidgetResizable(true);
    m_area->setFrameShape(QFrame::NoFrame);
    m_try->setToolTip(tr("Trigger the rule's notification, program and webhook, marked as a test"));
    auto *buttons = dialogButtons(this, QDialogButtonBox::Save | QDialogButtonBox::Cancel, [this] { save(); });
    m_save = buttons->button(QDialogButtonBox::Save);
    m_save->setObjectName("alertSave"_L1);
    auto *side = buildList();
    auto *right = nestedColumn(style::gap);
    style::setMuted(m_empty);
    m_empty->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    right->addWidget(m_empty, 1);
    right->addWidget(m_area, 1);
    right->addWidget(m_try, 0, Qt::AlignLeft);
    auto *middle = new QHBoxLayout;
    middle->setContentsMargins(0, style::gap, 0, 0);
    middle->setSpacing(style::largeGap);
    middle->addWidget(side, 1);
    middle->addLayout(right, 2);
    auto *column = pageColumn(
        this, wrappedLabel("alertRulesHint", this, tr("Ticked rules are checked while the program is running.")));
    column->addWidget(m_banner);
    column->addLayout(middle, 1);
    column->addWidget(buttons);
}

QString AlertRulesDialog::nameOf(const AlertRule &rule) const
{
    auto name = rule.name.trimmed().isEmpty() ? tr("(unnamed)") : visible(rule.name);
    if (!alertrules::faults(rule).empty())
        return u"⚠ "_s + name;
    const auto obstacle = obstacleOf(rule, m_watch);
    if (!obstacle)
        return name;
    return obstacle->isPartial ? tr("(limited) %1", "name of a rule").arg(name)
                               : tr("(cannot fire) %1", "name of a rule").arg(name);
}

void AlertRulesDialog::fillList(int select)
{
    m_filling = true;
    m_list->clear();
    for (const auto &rule : m_rules) {
        auto *item = new QListWidgetItem(nameOf(rule), m_list);
        item->setSizeHint({0, style::pageRowHeight(font())});
        item->setFlags(item->flags() | Qt::ItemIsUserCheckable);
        item->setCheckState(rule.enabled ? Qt::Checked : Qt::Unchecked);
    }
    m_filling = false;
    m_list->setCurrentRow(std::min(select, m_list->count() - 1));
    chooseRow(m_list->currentRow());
}

void AlertRulesDialog::chooseRow(int row)
{
    if (m_filling)
        return;
    if (row >= 0)
        m_form->setRule(m_rules[std::size_t(row)]);
    reflect();
}

void AlertRulesDialog::takeForm()
{
    const int row = m_list->currentRow();
    if (row < 0)
        return;
    auto &rule = m_rules[std::size_t(row)];
    const bool enabled = rule.enabled;
    rule = m_form->rule();
    rule.enabled = enabled;
    m_filling = true;
    m_list->item(row)->setText(nameOf(rule));
    m_filling = false;
    reflect();
}

void AlertRulesDialog::reflect()
{
    const int row = m_list->currentRow();
    const bool none = m_rules.empty();
    m_empty->setVisible(none);
    m_area->setVisible(!none);
    m_try->setVisible(!none);
    m_suggest->setVisible(none);
    m_remove->setEnabled(row >= 0);
    m_try->setEnabled(row >= 0 && alertrules::faults(m_rules[std::size_t(row)]).empty());
    const bool fine
        = std::ranges::all_of(m_rules, [](const AlertRule &rule) { return alertrules::faults(rule).empty(); });
    m_save->setEnabled(fine);
    m_save->setToolTip(fine ? QString() : tr("Correct the rules marked ⚠ before saving"));
}

void AlertRulesDialog::addRule(AlertRule rule)
{
    if (rule.name.isEmpty())
        rule.name = alerttexts::usualName(rule);
    m_rules.push_back(std::move(rule));
    fillList(int(m_rules.size()) - 1);
}

void AlertRulesDialog::addRuleFor(const QString &connection, const QString &queue, const QString &group)
{
    AlertRule rule;
    rule.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    rule.connection = connection;
    rule.queue = queue;
    rule.group = group;
    rule.holdFor = std::chrono::minutes(2);
    rule.onOutage = OutageActions::All;
    addRule(rule);
    m_form->focusFirst();
}

void AlertRulesDialog::addSuggested()
{
    for (auto &rule : alertrules::suggested())
        addRule(rule);
    m_list->setCurrentRow(0);
    m_list->setFocus();
}

void AlertRulesDialog::removeRule()
{
    const int row = m_list->currentRow();
    if (row < 0)
        return;
    m_rules.erase(m_rules.begin() + row);
    fillList(row);
}

void AlertRulesDialog::tryOut(const AlertRule &rule)
{
    m_tried = rule.id;
    m_testFailed = false;
    const bool silent = !rule.notify && !rule.command.enabled && !rule.webhook.enabled;
    m_banner->show(Banner::Kind::Info,
                   silent ? sentences::Message{tr("This rule has no actions. Its alerts are only listed."), {}}
                          : sentences::Message{tr("Test alert triggered."), {}});
    if (const auto obstacle = obstacleOf(rule, m_watch); obstacle && !obstacle->isPartial) {
        m_testFailed = true;
        m_banner->show(Banner::Kind::Warning, {alerttexts::obstacle(rule, *obstacle), tr("Test alert triggered.")});
    }
    m_watch.tryOut(rule);
}

void AlertRulesDialog::testWebhook()
{
    AlertRule rule = m_form->rule();
    rule.notify = rule.command.enabled = false;
    tryOut(rule);
}

void AlertRulesDialog::noteTried(const AlertRecord &alert, const QString &code, const QString &detail)
{
    if (m_tried.isEmpty() || alert.rule != m_tried)
        return;
    if (!code.isEmpty()) {
        m_testFailed = true;
        m_banner->show(Banner::Kind::Error, alerttexts::failure(alert, code, detail));
    } else if (!m_testFailed) {
        const auto response
            = detail.isEmpty() ? QString() : tr("The server responded with status %1.").arg(visible(detail));
        m_banner->show(Banner::Kind::Success, {tr("Test succeeded."), response});
    }
}

QCoro::Task<void> AlertRulesDialog::save()
{
    if (m_isSaving)
        co_return;
    const QPointer self(this);
    setSaving(true); // the keychain may prompt
    const auto saved = co_await saveChanges();
    if (!self)
        co_return;
    setSaving(false);
    if (saved)
        accept();
    else
        m_banner->show(Banner::Kind::Error, alerttexts::ofError(saved.error()));
}

void AlertRulesDialog::setSaving(bool saving)
{
    m_isSaving = saving;
    m_area->setEnabled(!saving);
    m_list->parentWidget()->setEnabled(!saving);
}

//! Only what was changed here is written: another window may have changed other rules. Rules are removed last, so
//! that a keychain failure cannot cost a rule whose replacement is not saved.
QCoro::Task<Result<void>> AlertRulesDialog::saveChanges()
{
    const QPointer self(this);
    const auto rules = m_rules;
    for (const auto &rule : rules) {
        if (std::ranges::contains(m_saved, rule))
            continue;
        const auto saved = co_await m_watch.webhookSecrets().put(rule);
        if (!self || !saved)
            co_return saved;
        std::erase_if(m_saved, [&rule](const AlertRule &each) { return each.id == rule.id; });
        m_saved.push_back(rule);
    }
    for (const auto &rule : m_saved) {
        if (std::ranges::contains(rules, rule.id, &AlertRule::id))
            continue;
        if (const auto removed = m_watch.rules().remove(rule.id); !removed)
            co_return removed;
    }
    co_return Result<void>();
}

} // namespace dlo
