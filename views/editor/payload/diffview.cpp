// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/diffview.h"

#include "payload/masking/displaymask.h"
#include "payload/masking/maskedmessage.h"
#include "payload/fields/maskmarker.h"
#include "payload/document/editabletext.h"
#include "views/common/masknotice.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/editor/payload/diffcolumn.h"
#include "views/editor/payload/payloadtext.h"
#include "views/common/dialogparts.h"

#include <QHBoxLayout>
#include <QLocale>
#include <QScrollBar>
#include <QSettings>
#include <QShortcut>
#include <QSplitter>
#include <QStackedWidget>
#include <QStyle>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype syncLimit = qsizetype(64) * 1024; // characters

constexpr auto inlineKey = "diff/inline"_L1;

QToolButton *diffButton(const QString &name, const QString &text, QWidget *parent)
{
    auto *result = toolButton(name, text, parent);
    result->setAutoRaise(true);
    result->setFocusPolicy(Qt::TabFocus);
    return result;
}

//! A number of any length, for a sentence.
QString shortened(const QByteArray &number)
{
    constexpr qsizetype longest = 40;
    return QString::fromUtf8(number.left(longest)) + (number.size() > longest ? u"…"_s : QString());
}

//! In what a payload that \a broker stores will differ from what is sent, in plain words.
QString storedSentence(const QString &broker, const Broker::Normalised &stored)
{
    QStringList parts{DiffView::tr("%1 does not store payloads exactly as sent.").arg(broker)};
    if (stored.keysMoved)
        parts.append(DiffView::tr("Object keys are sorted."));
    if (stored.keysDropped > 0)
        parts.append(DiffView::tr("%Ln duplicate key(s) will be dropped; the last occurrence is kept.", nullptr,
                                  int(stored.keysDropped)));
    if (stored.numbersChanged > 0)
        parts.append(
            DiffView::tr("%1 is stored as %2.").arg(shortened(stored.numberSent), shortened(stored.numberStored)));
    if (stored.numbersChanged > 1)
        parts.append(DiffView::tr("%Ln more number(s) will be rewritten.", nullptr, int(stored.numbersChanged - 1)));
    if (stored.stringsRewritten > 0)
        parts.append(DiffView::tr("%Ln string(s) will be escaped differently, with the same characters.", nullptr,
                                  int(stored.stringsRewritten)));
    return parts.join(u' ');
}

//! A value that is masked on one side is masked on all, also where the edit moved it.
TextDiff maskedDiff(const DiffView::Input &input, const std::optional<QByteArray> &stored, const MaskRules &masks)
{
    const auto before = input.before.toUtf8();
    const auto after = input.after.toUtf8();
    const auto sent = maskPayload(masks, input.sent);
    if (sent.isHidden()) // also if the editor had a decoder for it
        return textDiff(sent.bytes, sent.bytes, {.language = DiffLanguage::Words});
    // A rule that selects something in a wrapper has no path in the message inside it.
    const bool isWrapped = !input.wrapper.isEmpty() || decoder::decode(DecoderId::WrappedBody, input.sent);
    const auto outer = JsonIndex::of(!isWrapped ? QByteArray() : input.wrapper.isEmpty() ? input.sent : input.wrapper);
    if (const auto selected = outer ? masks.select(*outer) : std::nullopt;
        isWrapped && (!selected || !selected->empty())) {
        const QByteArray hidden = QByteArrayView(maskmarker::text).toByteArray();
        return textDiff(hidden, hidden, {.language = DiffLanguage::Words});
    }
    MaskedValues values = maskPayload(masks, before).values;
    values.add(maskPayload(masks, after).values);
    const auto shown = [&](const QByteArray &side) {
        const auto bytes = maskPayload(masks, side, values).bytes;
        return jsontext::indent(bytes).value_or(bytes);
    };
    const TextDiffOptions options{.language = DiffLanguage::Json};
    return stored ? textDiff(shown(before), shown(after), shown(*stored), options)
                  : textDiff(shown(before), shown(after), options);
}

} // namespace

DiffView::DiffView(QSettings *settings, QWidget *parent)
    : QWidget(parent)
    , m_settings(settings)
    , m_summary(elidedLabel("diffSummary", this))
    , m_why(wrappedLabel("diffStoredWhy", this))
    , m_masked(new MaskNotice(tr("Changes to masked values are not shown."), this))
    , m_previous(diffButton(u"diffPrevious"_s, tr("Previous change"), this))
    , m_next(diffButton(u"diffNext"_s, tr("Next change"), this))
    , m_sideBySide(diffButton(u"diffSideBySide"_s, tr("Side by side"), this))
    , m_inline(diffButton(u"diffInline"_s, tr("Inline"), this))
    , m_pages(new QStackedWidget(this))
    , m_columns(new QSplitter(this))
{
    m_why->hide();
    auto *column = innerColumn(this, 4);
    m_masked->hide();
    column->addWidget(m_masked);
    buildBar();
    buildColumns();
    column->addWidget(m_pages, 1);
    column->addWidget(m_why);
    setInline(m_settings && m_settings->value(inlineKey).toBool());
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] {
        m_diff = {};
        fill();
        compare(m_input);
    });
}

void DiffView::buildBar()
{
    m_previous->setIcon(style()->standardIcon(QStyle::SP_ArrowUp));
    m_next->setIcon(style()->standardIcon(QStyle::SP_ArrowDown));
    m_previous->setToolTip(tr("Previous change (Shift+F7)"));
    m_next->setToolTip(tr("Next change (F7)"));
    for (auto *step : {m_previous, m_next}) {
        step->setToolButtonStyle(Qt::ToolButtonIconOnly);
        step->setAccessibleName(step->text());
    }
    for (auto *mode : {m_sideBySide, m_inline})
        mode->setCheckable(true);
    connect(m_previous, &QToolButton::clicked, this, [this] { go(-1); });
    connect(m_next, &QToolButton::clicked, this, [this] { go(1); });
    // clicked, not toggled: a mode stays when it is chosen again.
    connect(m_sideBySide, &QToolButton::clicked, this, [this] { setInline(false); });
    connect(m_inline, &QToolButton::clicked, this, [this] { setInline(true); });
    connect(new QShortcut(Qt::Key_F7, this), &QShortcut::activated, this, [this] { go(1); });
    connect(new QShortcut(Qt::SHIFT | Qt::Key_F7, this), &QShortcut::activated, this, [this] { go(-1); });
    auto *bar = nestedRow(2);
    bar->addWidget(m_summary, 1);
    for (auto *item : {m_previous, m_next, m_sideBySide, m_inline})
        bar->addWidget(item);
    qobject_cast<QVBoxLayout *>(layout())->addLayout(bar);
}

void DiffView::buildColumns()
{
    m_columns->setChildrenCollapsible(false);
    const std::array names{u"diffBefore"_s, u"diffAfter"_s, u"diffStored"_s};
    const std::array spoken{tr("Before"), tr("After (to be sent)"), tr("As stored by the broker")};
    for (size_t i = 0; i < m_sides.size(); ++i) {
        auto *side = new QWidget(m_columns);
        auto *rows = innerColumn(side, 2);
        m_headings[i] = new PlainLabel(spoken[i], PlainLabel::Fit::Elide, side);
        m_sides[i] = new DiffColumn(side);
        m_sides[i]->setObjectName(names[i]);
        m_sides[i]->setAccessibleName(spoken[i]);
        m_sides[i]->setMinimumWidth(100);
        rows->addWidget(m_headings[i]);
        rows->addWidget(m_sides[i], 1);
        m_columns->addWidget(side);
        connect(m_sides[i], &QPlainTextEdit::cursorPositionChanged, this, &DiffView::updateSummary);
    }
    m_sides.back()->parentWidget()->hide();
    joinScrollBars();
    m_text = namedWidget<DiffColumn>("diffText", tr("Inline diff"), m_pages);
    connect(m_text, &QPlainTextEdit::cursorPositionChanged, this, &DiffView::updateSummary);
    m_pages->addWidget(m_columns);
    m_pages->addWidget(m_text);
    const auto signs = tr("− removed   + added   ~ whitespace only   → stored differently   × not stored here");
    for (auto *shown : {m_sides[0], m_sides[1], m_sides[2], m_text}) {
        shown->setToolTip(signs);
        shown->setAccessibleDescription(signs);
    }
}

//! All columns show the same lines at the same height.
void DiffView::joinScrollBars()
{
    for (auto *from : m_sides) {
        from->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        for (auto *to : m_sides) {
            if (from == to)
                continue;
            connect(from->verticalScrollBar(), &QScrollBar::valueChanged, to->verticalScrollBar(),
                    &QScrollBar::setValue);
            connect(from->horizontalScrollBar(), &QScrollBar::valueChanged, to->horizontalScrollBar(),
                    &QScrollBar::setValue);
        }
        // A scroll bar in one column only would leave room for fewer lines there.
        connect(from->horizontalScrollBar(), &QScrollBar::rangeChanged, this, [this] {
            const bool any = std::ranges::any_of(
                m_sides, [](const DiffColumn *side) { return side->horizontalScrollBar()->maximum() > 0; });
            for (auto *side : m_sides)
                side->setHorizontalScrollBarPolicy(any ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff);
        });
    }
}

DiffView::Outcome DiffView::outcomeOf(const Input &input, const MaskRules &masks)
{
    const TextDiffOptions options{.language = input.isJson ? DiffLanguage::Json : DiffLanguage::Words};
    const auto before = input.before.toUtf8();
    const auto after = input.after.toUtf8();
    auto stored = input.normaliser ? input.normaliser(input.sent) : std::nullopt;
    if (stored && input.sent.size() <= payloadtext::maxCompared) { // it takes many times as much memory
        const auto shown = EditableText(stored->bytes).shown();
        if (shown != EditableText(input.sent).shown()) {
            if (masks.masksPayloads()) // without the explanation, which quotes values
                return {.diff = maskedDiff(input, stored->bytes, masks), .stored = std::nullopt};
            return {.diff = textDiff(before, after, shown.toUtf8(), options), .stored = std::move(stored)};
        }
    }
    return {.diff = masks.masksPayloads() ? maskedDiff(input, std::nullopt, masks) : textDiff(before, after, options),
            .stored = std::nullopt};
}

void DiffView::compare(const Input &input)
{
    m_comparing.cancel();
    m_input = input;
    const MaskRules masks
        = input.connection.isEmpty() ? DisplayMask::active() : DisplayMask::activeFor(input.connection);
    m_masked->setVisible(masks.masksPayloads());
    if (input.before.size() + input.after.size() + input.sent.size() <= syncLimit
        && (!masks.masksPayloads() || (isQuickToMask(input.sent) && isQuickToMask(input.wrapper)))) {
        showOutcome(outcomeOf(input, masks));
        return;
    }
    m_comparing.start(
        this, [input, masks] { return outcomeOf(input, masks); },
        [this](const Outcome &outcome) { showOutcome(outcome); });
    updateSummary();
}

void DiffView::showOutcome(const Outcome &outcome)
{
    m_diff = outcome.diff;
    const bool third = m_diff.hasStored;
    m_headings.back()->setText(tr("As stored by %1").arg(m_input.broker));
    m_sides.back()->parentWidget()->setVisible(third);
    m_sides[1]->setVerticalScrollBarPolicy(third ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
    m_sides.back()->setVerticalScrollBarPolicy(Qt::ScrollBarAsNeeded);
    showLine(m_why, outcome.stored ? storedSentence(m_input.broker, *outcome.stored) : QString());
    m_pages->setVisible(!m_diff.rows.empty());
    fill();
    Q_EMIT compared();
}

void DiffView::setInline(bool isInline)
{
    m_inline->setChecked(isInline);
    m_sideBySide->setChecked(!isInline);
    if (m_settings && m_settings->value(inlineKey).toBool() != isInline)
        m_settings->setValue(inlineKey, isInline);
    m_pages->setCurrentIndex(isInline ? 1 : 0);
    fill();
}

void DiffView::fill()
{
    if (m_inline->isChecked()) {
        m_text->showLines(inlineLines(m_diff));
    } else {
        constexpr std::array sides{DiffSide::Before, DiffSide::After, DiffSide::Stored};
        for (size_t i = 0; i < m_sides.size(); ++i) {
            if (sides[i] != DiffSide::Stored || m_diff.hasStored)
                m_sides[i]->showLines(sideLines(m_diff, sides[i]));
        }
    }
    if (const auto all = stops(); !all.empty()) {
        leader()->goTo(all.front());
        leader()->verticalScrollBar()->setValue(0); // as much of the beginning as there is
    }
    updateSummary();
}

DiffColumn *DiffView::leader() const
{
    if (m_inline->isChecked())
        return m_text;
    const auto focused = std::ranges::find_if(m_sides, [](const DiffColumn *side) { return side->hasFocus(); });
    return focused != m_sides.end() ? *focused : m_sides[1];
}

std::vector<int> DiffView::stops() const
{
    std::vector<int> result;
    const auto &lines = leader()->lines();
    for (size_t i = 0; i < lines.size(); ++i) {
        if (lines[i].isStop)
            result.push_back(int(i));
    }
    return result;
}

void DiffView::go(int direction)
{
    const auto all = stops();
    const int here = leader()->currentLine();
    const auto next = direction > 0 ? std::ranges::upper_bound(all, here) : std::ranges::lower_bound(all, here);
    if (direction > 0 ? next == all.end() : next == all.begin())
        return;
    const int line = direction > 0 ? *next : *std::prev(next);
    if (m_inline->isChecked()) {
        m_text->goTo(line);
    } else {
        for (auto *side : m_sides)
            side->goTo(line);
    }
    updateSummary();
}

void DiffView::updateSummary()
{
    const auto all = stops();
    const int here = leader()->currentLine();
    const auto behind = std::ranges::upper_bound(all, here);
    const auto current = int(behind - all.begin());
    m_summary->setText(summary(all, current));
    m_next->setEnabled(!m_comparing.isRunning() && behind != all.end());
    m_previous->setEnabled(!m_comparing.isRunning() && std::ranges::lower_bound(all, here) != all.begin());
    for (auto *mode : {m_sideBySide, m_inline})
        mode->setEnabled(!m_comparing.isRunning() && !m_diff.rows.empty());
}

QString DiffView::summary(const std::vector<int> &stops, int current) const
{
    if (m_comparing.isRunning())
        return tr("Comparing…");
    const auto places = m_diff.changes + m_diff.spacingChanges;
    if (places == 0 && !m_masked->isHidden() && m_input.before != m_input.after)
        return tr("The changes are in masked data.");
    if (places == 0)
        return m_diff.hasStored ? tr("No edits. The broker will store the payload in a different form.")
                                : tr("No changes. The payload is sent as received.");
    QStringList parts;
    if (m_diff.gaveUp)
        parts.append(tr("Too different to compare line by line. Everything from the first to the last difference is "
                        "shown as removed and added."));
    else if (m_diff.changes == 0)
        parts.append(tr("%Ln change(s), whitespace only.", nullptr, int(places)));
    else
        parts.append(tr("Change %1 of %2.").arg(QLocale().toString(std::max(current, 1)), QLocale().toString(places)));
    if (m_diff.changes > 0 && m_diff.spacingChanges > 0)
        parts.append(tr("%Ln change(s) in whitespace only.", nullptr, int(m_diff.spacingChanges)));
    if (m_diff.isCut)
        parts.append(tr("Showing the first %Ln change(s).", nullptr, int(stops.size())));
    return parts.join(u' ');
}

} // namespace dlo
