// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/trashletterview.h"

#include "journal/trash/journalarchive.h"
#include "payload/masking/displaymask.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/editor/text/editorpane.h"
#include "views/messages/message/detailsview.h"
#include "views/messages/message/historytexts.h"
#include "views/messages/message/historyview.h"
#include "views/messages/message/maskedtabs.h"
#include "views/editor/payload/headersview.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/editor/payload/payloadviews.h"
#include "views/common/text/entrytexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/trashtexts.h"
#include "views/common/text/visibletext.h"

#include <QTabWidget>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

TrashLetterView::TrashLetterView(JournalArchive &archive, QWidget *parent)
    : QWidget(parent)
    , m_archive(&archive)
    , m_heading(elidedLabel("trashLetterHeading"_L1, this))
    , m_what(wrappedLabel("trashLetterWhat"_L1, this))
    , m_error(elidedLabel("trashLetterError"_L1, this))
    , m_note(wrappedLabel("trashLetterNote"_L1, this))
    , m_tabs(namedWidget<QTabWidget>("trashLetterTabs"_L1, this))
    , m_headers(new HeadersView(m_tabs))
    , m_details(new DetailsView(m_tabs))
    , m_history(new HistoryView(m_tabs))
{
    setObjectName("trashLetter"_L1);
    auto *page = new QWidget(m_tabs);
    auto *editor = new PayloadEditor(page);
    m_payload = new PayloadViews(editor, new EditorPane(editor, page), page);
    auto *column = innerColumn(page);
    column->addWidget(m_note);
    column->addWidget(m_payload, 1);
    m_tabs->addTab(page, tr("Payload"));
    m_tabs->addTab(m_headers, tr("Headers"));
    m_tabs->addTab(m_details, tr("Details"));
    m_tabs->addTab(m_history, tr("History"));
    buildLayout();
    m_masked = new MaskedTabs(*m_tabs, *page, *m_headers);
    connect(m_masked, &MaskedTabs::errorMasked, this, [this](const QString &error) {
        m_error->setText(error.isEmpty() ? QString() : tr("Error: %1").arg(visible(error.simplified())));
    });
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &TrashLetterView::updateMasking);
    m_history->setArchive(&archive);
    connect(m_history, &HistoryView::keptRequested, this, &TrashLetterView::keptRequested);
    showNone({});
}

void TrashLetterView::buildLayout()
{
    setFontWeight(m_heading, QFont::DemiBold);
    m_note->setMargin(8);
    m_tabs->setDocumentMode(true);
    m_headers->setBlocked(tr("Headers in the trash are read-only."));
    auto *column = paddedColumn(this, {8, 0, 0, 0}, 6);
    column->addWidget(m_heading);
    column->addWidget(m_what);
    column->addWidget(m_error);
    column->addWidget(m_tabs, 1);
}

void TrashLetterView::updateMasking()
{
    m_masked->showLetter(m_letter, DisplayMask::activeFor(m_connection), DisplayMask::decoderFor(m_connection));
}

void TrashLetterView::showNone(const QString &why)
{
    ++m_generation;
    m_shown.reset();
    m_payload->clear();
    m_headers->showHeaders({});
    m_history->clear();
    m_heading->setText(why);
    m_what->hide();
    m_error->hide();
    m_tabs->hide();
}

void TrashLetterView::showLetter(const TrashedLetter &letter, const QString &name)
{
    m_heading->setText(name == letter.letter.name()
                           ? entrytexts::letterName(letter.letter.key(), name)
                           : u"%1 · %2"_s.arg(visible(name), visible(letter.letter.address.queue)));
    const bool isRecorded = letter.entry.id != 0;
    showLine(m_what, isRecorded ? historytexts::action(letter.entry) : QString());
    m_what->setToolTip(PlainLabel::literalToolTip(historytexts::when(letter.entry.at, letter.entry.who)));
    const std::tuple shown(letter.entry.id, letter.kept, letter.letter.key());
    if (std::exchange(m_shown, shown) == shown)
        return;
    ++m_generation;
    m_letter = letter.letter;
    m_connection = letter.entry.connection;
    updateMasking();
    m_error->setVisible(!letter.letter.error.isEmpty());
    m_tabs->show();
    m_headers->showHeaders(letter.letter.headers);
    m_tabs->setTabVisible(m_masked->indexOf(m_headers),
                          !letter.letter.headers.empty() && letter.entry.computer.isEmpty());
    m_details->setNumbersPartitions(letter.letter.isLogRecord());
    m_details->showLetter(letter.letter);
    m_history->showLetter(letter.entry.broker, letter.letter);
    m_payload->clear();
    const auto why = trashtexts::whyNoPayload(letter);
    showLine(m_note, why);
    m_payload->setVisible(why.isEmpty());
    if (!isRecorded)
        m_payload->showPayload(letter.letter.payload, false);
    else if (why.isEmpty())
        readPayload(letter, m_generation);
}

QCoro::Task<void> TrashLetterView::readPayload(TrashedLetter letter, quint64 generation)
{
    const QPointer self(this);
    if (!m_archive)
        co_return;
    const auto whole = co_await m_archive->letter(letter.entry.id);
    if (!self || generation != m_generation)
        co_return;
    if (!whole) {
        showLine(m_note, tr("Cannot read the payload. %1").arg(sentences::ofError(whole.error()).what));
        m_payload->hide();
        co_return;
    }
    m_letter = *whole;
    updateMasking();
    m_payload->showPayload(whole->payload, false);
    m_details->showLetter(*whole);
    m_history->showLetter(letter.entry.broker, *whole);
}

} // namespace dlo
