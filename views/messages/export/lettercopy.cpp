// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/export/lettercopy.h"

#include "payload/masking/displaymask.h"
#include "views/common/text/masktexts.h"
#include "views/common/text/sentences.h"
#include "views/messages/export/exportcontroller.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "views/common/windowactions.h"

#include <QAction>
#include <QClipboard>
#include <QDateTime>
#include <QFuture>
#include <QGuiApplication>
#include <QLocale>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

LetterCopy::LetterCopy(QAction *asLetters, QAction *asTable, LettersPane &pane, QObject *parent)
    : SessionController(parent)
    , m_asLetters(asLetters)
    , m_asTable(asTable)
    , m_pane(pane)
{
    connect(asLetters, &QAction::triggered, this, [this] { copy(ExportFormat::Letters); });
    connect(asTable, &QAction::triggered, this, [this] { copy(ExportFormat::Csv); });
    connect(&pane, &LettersPane::shownChanged, this, &LetterCopy::updateUi);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &LetterCopy::updateUi);
    updateUi();
}

void LetterCopy::sessionChanged()
{
    m_copying.cancel();
}

void LetterCopy::updateUi()
{
    QString reason;
    if (!m_session)
        reason = tr("No connection is open.");
    else if (m_session->letters().rowCount() == 0)
        reason = tr("The message list is empty.");
    else if (!DisplayMask::active().isEmpty())
        reason = masktexts::revealFirst();
    WindowActions::permit(m_asLetters, reason);
    WindowActions::permit(m_asTable, reason);
}

void LetterCopy::copy(ExportFormat format)
{
    if (!m_session || m_session->letters().rowCount() == 0)
        return;
    const bool some = m_pane.table()->selectedCount() > 0;
    // Payloads that were decrypted stay out: what lies on a clipboard is kept by more programs than one thinks.
    LettersExport what{.format = format,
                       .head = ExportController::headOf(*m_session),
                       .letters = some ? m_pane.table()->selectedLetters() : m_pane.table()->shownLetters(),
                       .columns = ExportController::columnsOf(m_pane, *m_session)};
    what.head.exportedAt = QDateTime::currentMSecsSinceEpoch();
    m_copying.start(
        this, [what = std::move(what)] { return copyLetters(what, most); },
        [this](const CopyOutcome &outcome) { finish(outcome); });
}

void LetterCopy::finish(const CopyOutcome &copy)
{
    const QString size = sentences::size(most);
    if (copy.error) {
        Q_EMIT told(tr("Nothing was copied: the data exceeds %1. Export it to a file instead.").arg(size));
        return;
    }
    QGuiApplication::clipboard()->setText(QString::fromUtf8(copy.bytes));
    const qint64 letters = copy.outcome.written.letters;
    QStringList parts{tr("%Ln message(s) copied.", nullptr, int(letters))};
    if (const qint64 left = copy.outcome.leftOut + copy.outcome.tooLarge; left > 0)
        parts << tr("%Ln decrypted or oversized payload(s) omitted. Use Export to include them.", nullptr, int(left));
    Q_EMIT told(parts.join(u' '));
}

} // namespace dlo
