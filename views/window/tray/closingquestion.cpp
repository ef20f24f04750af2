// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/tray/closingquestion.h"

#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/dialogparts.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

ClosingQuestion::ClosingQuestion(bool hasTray, QWidget *parent)
    : QDialog(parent)
    , m_lines(wrappedLabel("closingLines", this))
    , m_ends(checkBox("closingEnds", tr("&Quit when finished"), this))
{
    setUpDialog(this, "closingQuestion", tr("Unfinished tasks"));
    auto *what = new PlainLabel(tr("Dead Letter Office must keep running to finish:"), PlainLabel::Fit::Wrap, this);
    setFontWeight(what, QFont::Bold);
    auto *tray
        = wrappedLabel("closingOfTray", this,
                       hasTray ? tr("Work can continue in the system tray. If a run pauses or anything is left "
                                    "undone, Dead Letter Office stays there and notifies you.")
                               : tr("This desktop has no system tray, so the window must stay open to continue."));
    auto *stop
        = new PlainLabel(tr("If you stop, actions in flight finish. The remaining messages are not started and "
                            "need a new plan. Only a scheduled or waiting run is offered again at the next start. An "
                            "unfinished export is discarded."),
                         PlainLabel::Fit::Wrap, this);
    m_ends->setChecked(true);
    m_ends->setVisible(hasTray);

    auto *buttons = new QDialogButtonBox(this);
    const auto add = [buttons](const QString &text, const char *name, QDialogButtonBox::ButtonRole role) {
        auto *button = buttons->addButton(text, role);
        button->setObjectName(QLatin1StringView(name));
        button->setAutoDefault(false);
        return button;
    };
    auto *goOn = add(tr("Continue in &tray"), "closingTray", QDialogButtonBox::ActionRole);
    goOn->setVisible(hasTray);
    auto *stopNow = add(tr("&Stop and close"), "closingStop", QDialogButtonBox::DestructiveRole);
    auto *stay = buttons->addButton(QDialogButtonBox::Cancel);
    stay->setObjectName("closingStay"_L1);
    stay->setDefault(true);
    stay->setFocus();

    auto *column = dialogColumn(this);
    column->addWidget(what);
    column->addWidget(m_lines);
    column->addSpacing(8);
    column->addWidget(tray);
    column->addWidget(m_ends);
    column->addWidget(stop);
    column->addStretch(1);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    // After the question itself has closed: whoever carries it out may close its window.
    connect(goOn, &QPushButton::clicked, this, [this] {
        accept();
        Q_EMIT trayChosen();
    });
    connect(stopNow, &QPushButton::clicked, this, [this] {
        accept();
        Q_EMIT stopChosen();
    });
    resize(520, sizeHint().height());
}

void ClosingQuestion::setLines(const QStringList &lines)
{
    m_lines->setText(lines.join(u'\n'));
}

bool ClosingQuestion::endsWhenDone() const
{
    return m_ends->isChecked();
}

} // namespace dlo
