// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/restcheck.h"

#include "brokers/brokerregistry.h"
#include "brokers/findingtypes.h"

namespace dlo {

namespace {

//! The run itself keeps its order, limits its resends and guards each removal. A check of only the rest would take the
//! messages that the run has dealt with for strangers.
Overrides withoutOwnGuards(Overrides overrides)
{
    overrides.add(Overrides::ofSideEffects(u"force").value_or(Overrides()));
    overrides.add({.allowed = {QLatin1StringView(finding::redriveLoop.code)}});
    for (const FindingType *type : findingTypes()) {
        if (type->needsList)
            overrides.add({.allowed = {QLatin1StringView(type->code)}});
    }
    return overrides;
}

} // namespace

RestCheck::RestCheck(MakeCheck make)
    : m_make(std::move(make))
{ }

QCoro::Task<QPointer<PlanCheck>> RestCheck::run(const RedrivePlan &plan, const RunTally &tally, QObject *parent)
{
    Finding::Rows rows;
    for (quint32 row = 0; row < plan.letters.size(); ++row) {
        if (tally.row(row).state == RowState::NotStarted)
            rows.push_back(row);
    }
    m_isDue = !rows.empty();
    if (rows.empty())
        co_return nullptr;
    RedrivePlan rest = plan;
    rest.letters = plan.letters.only(rows);
    rest.overrides = withoutOwnGuards(plan.overrides);
    const QPointer<PlanCheck> check = m_make(std::move(rest), parent);
    check->setMode(Preflight::Mode::Preview);
    co_await check->runToEnd();
    if (!check)
        co_return nullptr;
    check->deleteLater();
    if (check->state() == PlanCheck::State::Finished) {
        m_isDue = false;
        m_harms.clear();
        for (const Finding &harm : check->leftOut()) {
            for (const quint32 row : harm.rows())
                m_harms.insert(rows[row], harm.code());
        }
    }
    co_return QPointer(check);
}

} // namespace dlo
