// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/masknotice.h"

#include "payload/masking/displaymask.h"
#include "views/common/badge.h"
#include "views/common/dialogparts.h"
#include "views/common/plainlabel.h"

#include <QHBoxLayout>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

MaskNotice::MaskNotice(const QString &text, QWidget *parent)
    : QWidget(parent)
    , m_text(wrappedLabel("maskNoticeText", this, text))
{
    setObjectName("maskNotice"_L1);
    m_text->setAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    auto *badge = new Badge(this);
    badge->show(colours::State::Info, tr("Masked"));
    auto *reveal = plainButton("maskReveal", tr("Reveal"), this);
    reveal->setToolTip(tr("Show masked data everywhere until you mask it again or switch connections"));
    connect(reveal, &QPushButton::clicked, this, [] { DisplayMask::instance().setRevealed(true); });

    auto *line = paddedRow(this, {0, 2, 0, 2});
    line->addWidget(badge, 0, Qt::AlignVCenter);
    line->addWidget(m_text, 1);
    line->addWidget(reveal);
}

void MaskNotice::setText(const QString &text)
{
    m_text->setText(text);
}

} // namespace dlo
