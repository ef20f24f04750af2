// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/dryrunview.h"

#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/common/visibledelegate.h"
#include "views/review/send/leftoutmodel.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/preflightsentences.h"
#include "views/common/text/runtexts.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool dryRunPassed(const PlanCheck &dryRun)
{
    return dryRun.state() == Preflight::State::Finished && dryRun.report().isAllDone() && dryRun.leftOutCount() == 0;
}

colours::State dryRunColour(const PlanCheck &dryRun)
{
    return dryRunPassed(dryRun) && dryRun.report().findings.warnings() == 0 ? colours::State::Success
                                                                            : colours::State::Warning;
}

QString dryRunResult(const PlanCheck &dryRun)
{
    const RedriveCounts &counts = dryRun.preflight().counts();
    const auto all = plantexts::number(counts.matched());
    if (dryRunPassed(dryRun) && counts.of(RowState::Done) == counts.matched()) {
        if (const auto warnings = int(dryRun.report().findings.warnings()); warnings > 0)
            return DryRunView::tr("Dry run: %1 ready, with %Ln warning(s).", nullptr, warnings).arg(all);
        return DryRunView::tr("Dry run passed: %1 ready.").arg(all);
    }
    if (dryRun.state() == Preflight::State::Finished) {
        QStringList parts{runtexts::prospects(counts, dryRun.report().settlement, dryRun.report().withOthers)};
        if (dryRun.leftOutCount() > 0)
            parts += DryRunView::tr("%1 left out").arg(plantexts::number(dryRun.leftOutCount()));
        parts.removeAll(QString());
        return DryRunView::tr("Dry run: %1").arg(parts.join(u" · "_s));
    }
    if (const qint64 read = dryRun.preflight().report().sourceRead;
        read > 0 && dryRun.state() == Preflight::State::Running)
        return DryRunView::tr("Dry run: searching for newer events, %1 read…").arg(plantexts::number(read));
    if (dryRun.state() != Preflight::State::Stopped)
        return DryRunView::tr("Dry run: %1 of %2 checked…").arg(plantexts::number(counts.ended()), all);
    if (dryRun.preflight().haltReason() == HaltReason::PlanFileChanged
        || dryRun.preflight().haltReason() == HaltReason::PlanFileNotRead)
        return DryRunView::tr("Dry run stopped: the plan file has changed or cannot be read. Open it again.");
    if (dryRun.preflight().haltReason() == HaltReason::NotConnected)
        return DryRunView::tr("Dry run stopped: the connection is closed.");
    return DryRunView::tr("Dry run stopped.");
}

QStringList dryRunReasons(const PreflightReport &report)
{
    QMap<QString, qsizetype> reasons;
    for (const auto &[refusal, count] : report.refusals.asKeyValueRange())
        reasons[sentences::ofRefusal(refusal, report)] += count;
    QStringList lines;
    for (const auto &[reason, count] : reasons.asKeyValueRange())
        lines.append(report.counts.matched() == 1 ? reason : u"%1 × %2"_s.arg(plantexts::number(count), reason));
    return lines;
}

} // namespace

DryRunView::DryRunView(NameCache &names, QWidget *parent)
    : QWidget(parent)
    , m_leftOut(new LeftOutModel(this))
    , m_result(wrappedLabel("dryRunResult"_L1, this))
    , m_destinations(wrappedLabel("planDestinations"_L1, this))
    , m_reasons(wrappedLabel("planRefusals"_L1, this))
    , m_table(namedWidget<QTreeView>("dryRunTable"_L1, tr("Messages that are left out"), this))
{
    onEvent(this, QEvent::PaletteChange, [this] { showResult(); });
    m_result->setToolTip(tr("Nothing was sent. The broker may still reject messages in the real run."));
    m_result->setAutoFillBackground(true);
    m_result->setMargin(style::gap);
    setFontWeight(m_result, QFont::Bold);
    m_destinations->setAutoFillBackground(true);
    m_destinations->setMargin(style::gap);
    m_destinations->setAlignment(Qt::AlignTrailing | Qt::AlignTop);
    m_leftOut->setNames(names);
    m_table->setModel(m_leftOut);
    m_table->setItemDelegate(new VisibleDelegate(m_table));
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setAllColumnsShowFocus(true);
    m_table->header()->setResizeContentsPrecision(50);

    auto *band = nestedRow(0);
    band->addWidget(m_result, 3);
    band->addWidget(m_destinations, 2);
    auto *column = innerColumn(this, 4);
    column->addLayout(band);
    column->addWidget(m_reasons);
    column->addWidget(m_table);
    m_progress.setInterval(100);
    connect(&m_progress, &QTimer::timeout, this, &DryRunView::showResult);
    showDryRun(nullptr);
}

void DryRunView::showDryRun(const PlanCheck *dryRun)
{
    m_dryRun = dryRun;
    if (dryRun && dryRun->state() == Preflight::State::Running)
        m_progress.start();
    else
        m_progress.stop();
    showResult();

    const Preflight *finished
        = dryRun && dryRun->state() == Preflight::State::Finished ? &dryRun->preflight() : nullptr;
    m_destinations->setText(finished ? sentences::destinations(finished->report()) : QString());
    QStringList reasons = finished ? dryRunReasons(finished->report()) : QStringList();
    if (!m_leftAlone.empty())
        reasons.append(tr("%Ln similar message(s) left alone: the fix does not match, or is not enough.", nullptr,
                          int(m_leftAlone.size())));
    showLine(m_reasons, reasons.join(u'\n'));

    m_leftOut->setMessages(finished, m_leftAlone);
    const bool isOnlyOne = finished && dryRun->plan().letters.size() == 1 && m_leftAlone.empty();
    const int rows = isOnlyOne ? 0 : std::min(m_leftOut->rowCount(), 3);
    m_table->setVisible(rows > 0);
    if (rows == 0)
        return;
    for (const int column : {LeftOutModel::Message, LeftOutModel::Outcome}) {
        m_table->resizeColumnToContents(column);
        m_table->setColumnWidth(column, std::min(m_table->columnWidth(column) + 12, 300));
    }
    m_table->setFixedHeight(m_table->header()->sizeHint().height() + rows * m_table->sizeHintForRow(0)
                            + 2 * m_table->frameWidth());
}

void DryRunView::showResult()
{
    m_result->setText(m_dryRun ? dryRunResult(*m_dryRun) : tr("Dry run pending"));
    auto state = colours::State::Info;
    if (m_dryRun && m_dryRun->state() != Preflight::State::Running)
        state = dryRunColour(*m_dryRun);
    const colours::Pair pair = colours::state(state, palette());
    QPalette band = palette();
    band.setColor(QPalette::Window, pair.background);
    band.setColor(QPalette::WindowText, pair.text);
    for (auto *label : {m_result, m_destinations})
        label->setPalette(band);
}

} // namespace dlo
