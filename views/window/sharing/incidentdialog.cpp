// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/sharing/incidentdialog.h"

#include "base/core/displaytime.h"
#include "base/core/job.h"
#include "triage/sharing/incident.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/messages/export/tickettext.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/steptexts.h"
#include "views/common/text/masktexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QDialogButtonBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

IncidentDialog::IncidentDialog(const Incident &incident, QWidget *parent)
    : QDialog(parent)
{
    setUpDialog(this, "incidentDialog", tr("Incident"));
    const QString source = incident.head.source.connection.left(100);
    auto *title = wrappedLabel("incidentTitle"_L1, this, tr("Incident on %1").arg(visible(source)));
    style::setFont(title, style::Text::Headline);
    QStringList facts{
        tr("Saved by %1 at %2")
            .arg(visible(incident.author.left(100)), DisplayTime::dateAndMinute(incident.head.exportedAt))};
    if (!incident.isMasked)
        facts << tr("not masked");
    if (!incident.hasAllRuns)
        facts << tr("runs may be missing");
    auto *causes = readOnlyTextBox("incidentCauses"_L1, tr("Notes, fixes and runs"), this);
    causes->document()->setDocumentMargin(style::gap);
    auto *buttons = dialogButtons(this, QDialogButtonBox::Close, &QDialog::accept);
    auto *column = dialogColumn(this);
    column->addWidget(title);
    column->addWidget(wrappedLabel("incidentFacts"_L1, this, facts.join(u" · "_s)));
    if (incident.isMasked)
        column->addWidget(wrappedLabel("incidentMasking"_L1, this, masktexts::appliedRules(incident.maskRules)));
    column->addWidget(causes, 1);
    column->addWidget(wrappedLabel(
        "incidentNext"_L1, this,
        tr("Continuing adds these notes and fixes to yours and opens the DLQ. Nothing is sent without a review.")));
    buttons->addButton(tr("Continue on the &broker"), QDialogButtonBox::AcceptRole)
        ->setObjectName("incidentContinue"_L1);
    column->addWidget(buttons);
    onWorker(causesText, incident).then(causes, [causes](const QString &text) { causes->setPlainText(text); });
    resize(44 * fontMetrics().height(), 26 * fontMetrics().height());
}

QString IncidentDialog::causesText(const Incident &incident)
{
    constexpr int mostListed = 200;
    const auto isBare
        = [](const IncidentCause &cause) { return cause.note.isEmpty() && cause.fixes.empty() && cause.runs.empty(); };
    QStringList blocks;
    for (const IncidentCause &cause : incident.causes) {
        if (blocks.size() >= mostListed && isBare(cause))
            continue;
        QStringList lines{visible(cause.cause),
                          tr("%Ln message(s) in %1", nullptr, int(cause.messages)).arg(visible(cause.queue))};
        if (!cause.note.isEmpty())
            lines << causetexts::line(cause.note);
        for (const IncidentFix &fix : cause.fixes)
            lines << tr("Fix “%1”: %2").arg(visible(fix.name), describeChange(fix.change)).replace(u'\n', "; "_L1);
        for (const CauseAction &run : cause.runs)
            lines << tr("%1, %2 by %3: %4 done, %5 not done, %6 unfinished, at least %7 failed again")
                         .arg(sentences::utcTime(run.at), causeActionName(run), visible(run.who),
                              QString::number(run.done), QString::number(run.notDone), QString::number(run.open),
                              QString::number(run.failedAgain))
                    + (run.verdict.isEmpty() ? QString() : u" · "_s + visible(run.verdict));
        blocks << lines.join("\n      "_L1);
    }
    if (const auto more = std::ssize(incident.causes) - blocks.size(); more > 0)
        blocks << tr("%Ln more failure cause(s) without notes, fixes or runs", nullptr, int(more));
    return blocks.join("\n\n"_L1);
}

} // namespace dlo
