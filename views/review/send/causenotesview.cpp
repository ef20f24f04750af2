// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/causenotesview.h"

#include "messages/diagnosis/cause.h"
#include "payload/masking/displaymask.h"
#include "triage/notes/decisionstore.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/visibletext.h"

#include <QVBoxLayout>

#include <algorithm>
#include <map>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::vector<CauseNotesView::Cause> causesWithNotes(const PlannedLetters &messages, const ConnectionNotes &notes,
                                                   const MessageDecoder &decoder)
{
    std::map<std::tuple<QString, QString, QStringList>, qsizetype> counts;
    QSet<QString> queues;
    for (size_t row = 0; row < messages.size(); ++row) {
        const LetterEntry letter = messages.entry(row);
        queues.insert(letter.queue());
        ++counts[{causeOf(letter, decoder), letter.queue(), otherNamesOf(letter, decoder)}];
    }
    std::vector<CauseNotesView::Cause> causes;
    for (const auto &[names, count] : counts) {
        const auto &[signature, queue, aliases] = names;
        const QString shownQueue = queues.size() > 1 ? queue : QString();
        if (causes.empty() || causes.back().signature != signature || causes.back().queue != shownQueue)
            causes.push_back({.signature = signature, .queue = shownQueue});
        causes.back().messages += count;
        causes.back().note = causes.back().note.mergedWith(notes.find(queue, signature, aliases));
    }
    std::erase_if(causes, [](const CauseNotesView::Cause &cause) { return cause.note.isEmpty(); });
    std::ranges::stable_sort(causes, std::greater(), &CauseNotesView::Cause::messages);
    return causes;
}

} // namespace

CauseNotesView::CauseNotesView(const DecisionScope &scope, QWidget *parent)
    : QWidget(parent)
    , m_scope(scope)
    , m_connection(scope.connections.value(0))
{
    innerColumn(this, style::smallGap / 2)->setContentsMargins(style::barMargins);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    hide();
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &CauseNotesView::showCauses);
}

void CauseNotesView::setNotes(DecisionStore *notes)
{
    m_notes = notes;
    if (notes)
        connect(notes, &DecisionStore::changed, this, &CauseNotesView::findCauses);
    findCauses();
}

void CauseNotesView::setMessages(const PlannedLetters &messages)
{
    m_messages = messages;
    findCauses();
}

void CauseNotesView::findCauses()
{
    m_search.cancel();
    const auto notes = m_notes ? m_notes->causeNotes(m_scope) : ConnectionNotes();
    const auto take = [this](std::vector<Cause> causes) {
        m_causes = std::move(causes);
        showCauses();
    };
    if (notes.isEmpty())
        take({});
    else
        m_search.start(this, std::bind_front(causesWithNotes, m_messages, notes, DisplayMask::decoderFor(m_connection)),
                       take);
}

void CauseNotesView::showCauses()
{
    constexpr qsizetype mostLines = 3;
    constexpr qsizetype longestCause = 48;
    qDeleteAll(findChildren<PlainLabel *>());
    const auto addLine = [this](const QString &text) { layout()->addWidget(elidedLabel("causeNote"_L1, this, text)); };
    const auto count = std::ssize(m_causes);
    const auto shown = count > mostLines ? mostLines - 1 : count;
    for (const Cause &cause : m_causes | std::views::take(shown)) {
        // A signature may repeat a masked value.
        QString name = DisplayMask::activeFor(m_connection).isEmpty() ? causetexts::title(cause.signature).simplified()
                                                                      : QString();
        if (name.size() > longestCause)
            name = name.left(longestCause) + u'…';
        const QString queue = cause.queue.isEmpty() ? QString() : u"%1 › "_s.arg(visible(cause.queue));
        addLine(u"%1%2 (%3): %4"_s.arg(queue, name.isEmpty() ? tr("Failure cause") : visible(name),
                                       QLocale().toString(cause.messages), causetexts::line(cause.note)));
    }
    if (count > shown)
        addLine(tr("%Ln more cause(s) with a note", nullptr, int(count - shown)));
    setVisible(count > 0);
    Q_EMIT changed();
}

} // namespace dlo
