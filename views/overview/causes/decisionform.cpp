// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/decisionform.h"

#include "base/core/displaytime.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/timefield.h"
#include "views/common/dialogparts.h"
#include "views/common/text/decisiontexts.h"
#include "messages/diagnosis/cause/causekey.h"
#include "views/common/namedparts.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

DecisionForm::DecisionForm(QWidget *parent)
    : QWidget(parent)
    , m_choice(namedWidget<QComboBox>("causeDecision", tr("Decision"), this))
    , m_awaited(namedWidget<QLineEdit>("causeAwaited", tr("What to wait for"), this))
    , m_until(namedWidget<TimeField>("causeUntil", tr("Date and time to wait for"), this))
    , m_fixName(namedWidget<QLineEdit>("causeFixName", tr("Name of the fix"), this))
    , m_hint(wrappedLabel("causeDecisionHint"_L1, this))
{
    setFocusProxy(m_choice);
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_awaited->setPlaceholderText(tr("release 4.2"));
    m_fixName->setToolTip(m_fixName->accessibleName());
    m_until->setCalendarPopup(true);
    m_until->setDisplayFormat(u"yyyy-MM-dd HH:mm"_s);
    m_until->setTimeZone(DisplayTime::timeZone());
    m_until->setDateTime(QDateTime::currentDateTime(DisplayTime::timeZone()).addDays(1));
    style::setMuted(m_hint);
    auto *row = nestedRow(style::gap);
    for (QWidget *field : std::initializer_list<QWidget *>{m_choice, m_awaited, m_until, m_fixName})
        row->addWidget(field, 1);
    QVBoxLayout *column = innerColumn(this, style::smallGap);
    column->addLayout(row);
    column->addWidget(m_hint);
    for (QLineEdit *field : {m_awaited, m_fixName}) {
        field->setMaxLength(int(Decision::longestLabel));
        connect(field, &QLineEdit::textChanged, this, &DecisionForm::changed);
    }
    connect(m_until, &QDateTimeEdit::dateTimeChanged, this, &DecisionForm::updateUi);
    connect(m_choice, &QComboBox::currentIndexChanged, this, &DecisionForm::updateUi);
}

void DecisionForm::show(const QList<DecisionSubject> &subjects)
{
    QStringList decided;
    QStringList scopes;
    m_shownFixName.clear();
    for (const DecisionSubject &subject : subjects) {
        for (const CauseShare &share : subject.shares) {
            if (!share.decision)
                continue;
            decided += decisiontexts::line(*share.decision);
            scopes += decisiontexts::scope(*share.decision);
            m_shownFixName = share.decision->kind == Decision::Kind::Fix ? share.decision->label : QString();
        }
    }
    decided.removeDuplicates();
    scopes.removeDuplicates();
    m_scope = scopes.mid(0, 3).join(u'\n');
    if (decided.size() > 1)
        m_shownFixName.clear();
    m_fixName->setText(m_shownFixName);
    m_choice->clear();
    m_choice->addItem(decided.isEmpty() ? tr("None") : decided.join(u"; "_s), int(Choice::Keep));
    if (!decided.isEmpty())
        m_choice->addItem(tr("Forget it"), int(Choice::Forget));
    if (std::ranges::any_of(subjects, [](const DecisionSubject &each) { return !each.cause.isEmpty(); })) {
        m_choice->addItem(tr("Wait for"), int(Choice::WaitForEvent));
        m_choice->addItem(tr("Wait until"), int(Choice::WaitUntil));
        m_choice->addItem(tr("Wait until it recovers"), int(Choice::WaitForRecovery));
    }
}

void DecisionForm::choose(Choice choice)
{
    m_choice->setCurrentIndex(std::max(0, m_choice->findData(int(choice))));
    if (choice == Choice::WaitForEvent)
        m_awaited->setFocus();
}

DecisionForm::Choice DecisionForm::choice() const
{
    return Choice(m_choice->currentData().toInt());
}

void DecisionForm::updateUi()
{
    m_awaited->setVisible(choice() == Choice::WaitForEvent);
    m_until->setVisible(choice() == Choice::WaitUntil);
    m_fixName->setVisible(choice() == Choice::Keep && !m_shownFixName.isEmpty());
    if (choice() == Choice::WaitUntil && !isComplete())
        showLine(m_hint, tr("That time is in the past."));
    else if (choice() == Choice::WaitForRecovery)
        showLine(m_hint, tr("Until no message has failed with this cause for an hour."));
    else
        showLine(m_hint, choice() == Choice::Keep ? m_scope : QString());
    Q_EMIT changed();
}

bool DecisionForm::isComplete() const
{
    if (choice() == Choice::WaitUntil)
        return m_until->dateTime() > QDateTime::currentDateTime();
    return choice() != Choice::WaitForEvent || !m_awaited->text().trimmed().isEmpty();
}

DecisionStore::DecisionChange DecisionForm::forgetting(const std::vector<CauseShare> &shares)
{
    return [shares](DecisionsByCause &decisions) {
        for (const CauseShare &share : shares) {
            if (share.decision)
                removeDecision(decisions[share.decision->cause], *share.decision);
        }
    };
}

DecisionStore::DecisionChange DecisionForm::change(const DecisionSubject &subject) const
{
    if (choice() == Choice::Forget)
        return forgetting(subject.shares);
    if (choice() == Choice::Keep) {
        const QString name = m_fixName->text().trimmed();
        if (name.isEmpty() || name == m_shownFixName)
            return {};
        return [name, shares = subject.shares](DecisionsByCause &decisions) {
            for (Decision &decision : decisions | std::views::join) {
                const auto isIt = [&decision](const CauseShare &share) {
                    return share.decision && share.decision->cause == decision.cause
                        && share.decision->doesTheSameAs(decision);
                };
                if (decision.kind == Decision::Kind::Fix && std::ranges::any_of(shares, isIt))
                    decision.label = name;
            }
        };
    }
    std::vector<std::pair<Decision, Decisions>> waits; // with what they replace
    // Without shares, the index does not know the cause yet.
    for (const CauseShare &share : subject.shares.empty() ? std::vector<CauseShare>(1) : subject.shares)
        waits.emplace_back(waitFor(subject, share), share.decision ? Decisions{*share.decision} : Decisions());
    return [waits](DecisionsByCause &decisions) {
        for (const auto &[wait, replaced] : waits)
            addDecision(decisions[wait.cause], wait, replaced);
    };
}

//! An action is kept for afterwards, unless only the user can tell when that is.
Decision DecisionForm::waitFor(const DecisionSubject &subject, const CauseShare &share) const
{
    Decision next{.cause = CauseKey::untyped(subject.cause),
                  .broker = subject.broker,
                  .account = subject.account,
                  .eventTypes = share.eventTypes};
    if (const QString type = CauseKey::parse(subject.cause).eventType; next.eventTypes.isEmpty() && !type.isEmpty())
        next.eventTypes += type;
    if (share.decision && share.decision->kind != Decision::Kind::Wait && choice() != Choice::WaitForEvent
        && share.reason != CauseShare::Reason::FailedAgain) {
        next = *share.decision;
        next.runs.clear(); // addDecision() appends
    } else if (share.decision) {
        next.filter = share.decision->filter;
        next.filterZone = share.decision->filterZone;
        next.isFilterPlain = share.decision->isFilterPlain;
    }
    if (choice() == Choice::WaitForEvent)
        next.label = m_awaited->text().trimmed();
    next.until = choice() == Choice::WaitUntil ? std::optional(m_until->dateTime().toMSecsSinceEpoch()) : std::nullopt;
    next.awaitsRecovery = choice() == Choice::WaitForRecovery;
    next.decidedAt = QDateTime::currentMSecsSinceEpoch();
    next.dailyCounts = share.perDay > 0 ? QList{share.perDay} : QList<qint64>();
    return next;
}

} // namespace dlo
