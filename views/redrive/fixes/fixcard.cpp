// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/fixes/fixcard.h"

#include "messages/names/messagenamer.h"
#include "payload/masking/displaymask.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/common/theme.h"
#include "views/redrive/fixes/fixactions.h"
#include "views/common/text/fixtexts.h"
#include "views/common/text/steptexts.h"
#include "views/common/text/visibletext.h"

#include <QAction>
#include <QFontDatabase>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString cutForCard(const QString &text, qsizetype longest)
{
    return text.size() > longest ? QString(text.left(longest) + u'…') : text;
}

//! The review has all of them.
QString firstStepsOf(const Change &fix)
{
    constexpr qsizetype mostLines = 3;
    QStringList lines;
    for (const FixStep &step : fix.specification().steps) {
        for (const QString &line : describeStep(step).split(u'\n'))
            lines.append(cutForCard(line, 110));
    }
    if (lines.size() > mostLines)
        lines = lines.first(mostLines - 1)
            << FixCard::tr("and %Ln more step(s)", nullptr, int(lines.size() - mostLines + 1));
    return lines.join(u'\n');
}

//! Empty while anything is masked: without its message, an excerpt cannot be checked against the rules.
QString shownExample(const FixExample &example)
{
    return DisplayMask::active().isEmpty() ? fixtexts::example(example) : QString();
}

} // namespace

FixCard::FixCard(const FixActions &actions, QWidget *parent)
    : QFrame(parent)
    , m_title(wrappedLabel("fixTitle", this))
    , m_example(elidedLabel("fixExample", this))
    , m_evidence(wrappedLabel("fixEvidence", this))
    , m_chooseAgain(actionButton("fixChooseAgain", tr("Back"), actions.choose, this))
    , m_leftover(plainButton("fixLeftover", tr("Edit the first"), this))
    , m_applyHere(actionButton("fixApplyHere", tr("Apply here"), actions.applyHere, this))
    , m_template(actionButton("fixTemplate", tr("CSV template…"), actions.lookUp, this))
    , m_review(actionButton("fixReviewAll", tr("Review for all…"), actions.review, this))
    , m_dismiss(iconButton("fixDismiss", u"clear"_s, actions.dismiss->statusTip(), this))
    , m_answerGrid(new QGridLayout)
{
    setObjectName("fixCard"_L1);
    setAccessibleName(tr("Fix"));
    style::setFont(m_title, style::Text::PaneTitle);
    QFont fixed; // Only the family is set, so that the size follows the window's.
    fixed.setFamilies(QFontDatabase::systemFont(QFontDatabase::FixedFont).families());
    m_example->setFont(fixed);
    style::setMuted(m_evidence);
    m_review->setProperty(theme::primary, true);
    connect(m_dismiss, &QToolButton::clicked, actions.dismiss, &QAction::trigger);

    m_leftover->setToolTip(tr("Show the first message that the fix does not repair"));
    connect(m_leftover, &QPushButton::clicked, this, &FixCard::leftoverRequested);

    auto *top = new QHBoxLayout;
    top->addWidget(m_title, 1);
    top->addWidget(m_dismiss, 0, Qt::AlignTop);
    auto *buttons = nestedRow(style::gap);
    buttons->addWidget(m_evidence, 1);
    buttons->addStretch();
    for (auto *button : {m_chooseAgain, m_leftover, m_applyHere, m_template, m_review})
        buttons->addWidget(button, 0, Qt::AlignBottom);
    m_answerGrid->setColumnStretch(0, 1);
    m_answerGrid->setSpacing(style::gap);
    auto *column = innerColumn(this, style::smallGap);
    column->setContentsMargins(style::paneMargins + QMargins(style::smallGap, 0, style::smallGap, style::gap));
    column->addLayout(top);
    column->addWidget(m_example);
    column->addLayout(buttons);
    column->addLayout(m_answerGrid);
    hide();
}

void FixCard::showOffer(const FixOffer &offer, const Context &context)
{
    const bool hasFix = !offer.noFix && !offer.question;
    const bool wasAnswering
        = std::ranges::any_of(m_answers, [](const AnswerRow &row) { return row.button->hasFocus(); });
    m_title->setText(titleOf(offer));
    showLine(m_example, hasFix && offer.example ? shownExample(*offer.example) : QString());
    showLine(m_evidence, noteOf(offer, context));
    showAnswers(offer);
    m_chooseAgain->setVisible(hasFix && m_chooseAgain->isEnabled());
    m_leftover->setVisible(hasFix && offer.leftovers.count > 0);
    m_applyHere->setVisible(hasFix && offer.example && offer.source != FixOffer::Source::Edit);
    m_template->setVisible(offer.noFix == NoFix::IndividualValue && context.next != NextStep::SaveInFile);
    m_review->setText(reviewTextOf(offer, context.next));
    m_review->setVisible(hasFix && offer.matching != 0);
    for (auto *button : {m_applyHere, m_template, m_review})
        button->setAccessibleDescription(m_title->fullText() + u'\n' + m_evidence->fullText());
    show();
    if (wasAnswering && hasFix)
        m_review->setFocus(Qt::OtherFocusReason);
}

QString FixCard::titleOf(const FixOffer &offer)
{
    if (offer.question)
        return tr("Which result is right?");
    if (offer.noFix == NoFix::IndividualValue && DisplayMask::active().isEmpty())
        return tr("Each message needs its own %1").arg(visible(cutForCard(offer.individualFields.join(u", "), 80)));
    if (offer.noFix)
        return tr("No fix for similar messages");
    const QString steps = firstStepsOf(offer.fix.change);
    switch (offer.source) {
    case FixOffer::Source::Edit:
        return tr("Your edit: %1").arg(steps);
    case FixOffer::Source::SentEdit:
        return tr("The edit you sent: %1").arg(steps);
    case FixOffer::Source::Saved:
        return tr("Saved fix “%1”: %2").arg(visible(cutForCard(offer.fix.name, 30)), steps);
    case FixOffer::Source::Held:
    case FixOffer::Source::Suggested:
        break;
    }
    return tr("Suggested fix: %1").arg(steps);
}

QString FixCard::noteOf(const FixOffer &offer, const Context &context)
{
    if (offer.question && !DisplayMask::active().isEmpty())
        return tr("Reveal the masked values to see the results.");
    if (offer.question) {
        const DeadLetter letter = offer.question->message.letter();
        const MessageNamer namer(DisplayMask::decoderFor());
        const QString name = namer.isQuick(letter) ? namer.nameOf(letter).text : letter.name();
        return tr("For message %1:").arg(visible(cutForCard(name, 40)));
    }
    if (offer.noFix)
        return fixtexts::noFix(*offer.noFix);
    QStringList notes;
    if (offer.leftovers.count > 0)
        notes.append(
            tr("%Ln message(s) would still break the rule, and are left out.", nullptr, int(offer.leftovers.count)));
    if (offer.matching == 0)
        return notes.value(0, tr("It changes no similar message."));
    if (offer.source == FixOffer::Source::Held)
        notes.append(tr("This fix has held for the same cause before."));
    else if (offer.evidence)
        notes.append(fixtexts::evidence(*offer.evidence));
    if (const qsizetype valid = offer.leftovers.unneeded + offer.leftovers.spared; valid > 0)
        notes.append(tr("%Ln message(s) look valid, and stay unchanged.", nullptr, int(valid)));
    if (!context.isListComplete)
        notes.append(tr("Loaded messages only."));
    if (!context.whyNot.isEmpty())
        notes.append(context.whyNot);
    return notes.join(u' ');
}

QString FixCard::reviewTextOf(const FixOffer &offer, NextStep next)
{
    if (next == NextStep::Unlock)
        return tr("Unlock and review…");
    if (!offer.matching)
        return next == NextStep::SaveInFile ? tr("Save fix…") : tr("Review for all…");
    const int count = int(*offer.matching + offer.leftovers.unneeded)
        + (offer.source == FixOffer::Source::Edit && offer.includesShown ? 1 : 0);
    if (next == NextStep::SaveInFile)
        return tr("Save fix for %Ln message(s)…", nullptr, count);
    return count == 1 ? tr("Review…") : tr("Review for all %L1…").arg(count);
}

void FixCard::showAnswers(const FixOffer &offer)
{
    const qsizetype count = offer.question ? std::ssize(offer.question->answers) : 0;
    while (m_answers.size() < count)
        addAnswerRow();
    for (qsizetype row = 0; row < m_answers.size(); ++row) {
        QString text;
        if (row < count) {
            const auto &[change, example] = offer.question->answers[std::size_t(row)];
            text = QString(firstStepsOf(change) + u'\n' + cutForCard(shownExample(example), 110)).trimmed();
        }
        showLine(m_answers[row].result, text);
        m_answers[row].button->setAccessibleName(tr("Choose: %1").arg(text));
        m_answers[row].button->setVisible(row < count);
    }
}

void FixCard::addAnswerRow()
{
    const int row = int(m_answers.size());
    auto *button = plainButton(u"fixAnswer%1"_s.arg(row), tr("Choose"), this);
    auto *result = wrappedLabel(u"fixResult%1"_s.arg(row), this);
    m_answerGrid->addWidget(result, row, 0);
    m_answerGrid->addWidget(button, row, 1);
    setTabOrder(row == 0 ? m_review : m_answers.last().button, button);
    connect(button, &QPushButton::clicked, this, [this, row] { Q_EMIT answered(row); });
    m_answers.append({button, result});
}

void FixCard::focusAnswers()
{
    if (!m_answers.isEmpty())
        m_answers.first().button->setFocus(Qt::ShortcutFocusReason);
}

void FixCard::paintEvent(QPaintEvent *)
{
    paintCard(this, rect().adjusted(0, 0, 0, -style::smallGap),
              colours::state(colours::State::Info, palette()).background);
}

} // namespace dlo
