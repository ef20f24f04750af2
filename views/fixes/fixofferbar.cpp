// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/fixes/fixofferbar.h"

#include "views/common/dialogparts.h"
#include "views/common/icons.h"
#include "views/fixes/fixoffer.h"
#include "views/text/changesentences.h"
#include "views/text/visibletext.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace dlo {

FixOfferBar::FixOfferBar(QWidget *parent)
    : QWidget(parent)
    , m_apply(new QPushButton(this))
    , m_note(wrappedLabel("fixOfferNote"_L1, this))
{
    setObjectName("fixOffer"_L1);
    m_apply->setObjectName("fixOfferApply"_L1);
    m_apply->setIcon(lineIcon(u"run"_s));
    m_apply->setToolTip(
        tr("Review the fix before anything is sent (%1)")
            .arg(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Return).toString(QKeySequence::NativeText)));
    m_note->setAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    auto *dismiss = new QToolButton(this);
    dismiss->setObjectName("fixOfferDismiss"_L1);
    dismiss->setIcon(lineIcon(u"clear"_s));
    dismiss->setAutoRaise(true);
    dismiss->setAccessibleName(tr("Dismiss this suggestion"));
    dismiss->setToolTip(dismiss->accessibleName());
    auto *line = new QHBoxLayout(this);
    line->setContentsMargins(0, 0, 0, 0);
    line->addWidget(m_apply);
    line->addWidget(m_note, 1);
    line->addWidget(dismiss);
    connect(m_apply, &QPushButton::clicked, this, &FixOfferBar::accepted);
    connect(dismiss, &QToolButton::clicked, this, &FixOfferBar::dismissed);
    hide();
}

void FixOfferBar::showOffer(const FixOffer &offer, bool isListComplete, const QString &whyNot, bool isInFile)
{
    const int count = int(offer.matching);
    QStringList notes;
    if (offer.noFix == NoFix::Unchanged && offer.headersEdited) {
        notes.append(tr("Header edits cannot be applied to similar messages."));
    } else if (offer.noFix) {
        notes.append(tr("No fix for similar messages: %1").arg(changesentences::ofNoFix(*offer.noFix)));
    } else if (count == 0) {
        notes.append(tr("No similar message has the values that you changed."));
    } else if (!whyNot.isEmpty()) {
        notes.append(whyNot);
    } else {
        if (offer.headersEdited)
            notes.append(tr("Without header edits."));
        if (!isListComplete)
            notes.append(tr("Loaded messages only."));
    }
    m_note->setText(notes.join(u' '));

    const QString name
        = fontMetrics().elidedText(offer.fix.name, Qt::ElideRight, 20 * fontMetrics().averageCharWidth());
    const ChangeSpecification &change = offer.fix.change.specification();
    const QString field = actionText(
        fontMetrics().elidedText(change.convert.place, Qt::ElideLeft, 20 * fontMetrics().averageCharWidth()));
    if (isInFile)
        m_apply->setText(
            tr("Save fix for %Ln message(s)…", nullptr, count + (offer.source == FixOffer::Source::Edit ? 1 : 0)));
    else if (offer.source == FixOffer::Source::Saved)
        m_apply->setText(tr("Apply saved fix “%1” to %Ln message(s)…", nullptr, count).arg(actionText(name)));
    else if (change.kind != ChangeSpecification::Kind::Convert)
        m_apply->setText(tr("Apply to %Ln similar message(s)…", nullptr, count));
    else if (change.convert.to == ConvertSpecification::To::Number)
        m_apply->setText(tr("Convert %1 to a number in %Ln similar message(s)…", nullptr, count).arg(field));
    else
        m_apply->setText(tr("Convert %1 to text in %Ln similar message(s)…", nullptr, count).arg(field));
    m_apply->setAccessibleDescription(m_note->fullText());
    m_apply->setEnabled(whyNot.isEmpty());
    m_apply->setVisible(count > 0);
    show();
}

} // namespace dlo
