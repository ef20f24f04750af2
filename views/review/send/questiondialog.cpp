// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/questiondialog.h"

#include "session/session.h"
#include "views/common/dialogparts.h"

#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

QuestionDialog::QuestionDialog(const CarefulQuestion &question, Session *session, QWidget *parent)
    : ConfirmationDialog(parent)
    , m_whyNot(question.whyNot)
    , m_reason(wrappedLabel(question.name + u"WhyNot"_s, this))
    , m_confirm(new QPushButton(question.confirm, this))
{
    setObjectName(question.name + u"Dialog"_s);
    setWindowTitle(question.title);
    auto *column = dialogColumn(this);
    auto *subject = wrappedLabel(question.name + u"Subject"_s, this, question.subject);
    setFontWeight(subject, QFont::DemiBold);
    column->addWidget(subject);
    column->addWidget(wrappedLabel(question.name + u"Text"_s, this, question.lines.join(u"\n\n"_s)));
    column->addWidget(m_reason);
    column->addStretch(1);

    column->addWidget(buttonRow(question.name, m_confirm, true));

    if (session) {
        connect(session, &Session::permissionsChanged, this, &QuestionDialog::update);
        connect(session, &Session::stateChanged, this, &QuestionDialog::update);
        connect(&session->redriver(), &Redriver::busyChanged, this, &QuestionDialog::update);
        connect(session, &QObject::destroyed, this, &QDialog::reject);
    }
    update();
    resize(520, sizeHint().height());
}

void QuestionDialog::update()
{
    const auto why = m_whyNot ? m_whyNot() : QString();
    showLine(m_reason, why);
    m_confirm->setEnabled(why.isEmpty());
}

} // namespace dlo
