// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/sentbeforeform.h"

#include "journal/journal.h"
#include "views/common/dialogparts.h"

#include <QVBoxLayout>
#include <QCheckBox>

using namespace Qt::StringLiterals;

namespace dlo {

SentBeforeForm::SentBeforeForm(Journal &journal, QWidget *parent)
    : QWidget(parent)
    , m_journal(&journal)
    , m_words(wrappedLabel("planSentBefore"_L1, this))
    , m_anyway(checkBox("planSendAnyway"_L1, tr("Send even if sent &before (creates duplicates)"), this))
{
    auto *column = innerColumn(this, 4);
    column->addWidget(m_words);
    column->addWidget(m_anyway);
    connect(m_anyway, &QCheckBox::toggled, this, &SentBeforeForm::reflect);
    connect(m_anyway, &QCheckBox::toggled, this, &SentBeforeForm::wantedChanged);
    reflect();
}

QCoro::Task<void> SentBeforeForm::setLetters(QString broker, PlannedLetters letters)
{
    const QPointer<SentBeforeForm> self(this);
    const auto number = ++m_count;
    m_sent = 0;
    const auto counted = co_await journalqueries::sentBefore(m_journal, broker, letters);
    if (!self || number != m_count || !counted)
        co_return; // a run asks the journal once more of each
    m_sent = std::max(m_sent, *counted);
    reflect();
}

bool SentBeforeForm::isWanted() const
{
    return m_anyway->isChecked();
}

void SentBeforeForm::setWanted(bool wanted)
{
    m_anyway->setChecked(wanted);
}

void SentBeforeForm::setRefused(qsizetype count)
{
    m_sent = std::max(m_sent, count);
    reflect();
}

void SentBeforeForm::reflect()
{
    const auto sent = tr("%Ln message(s) were or may have been sent before.", nullptr, int(m_sent));
    const auto left = tr("A message is skipped if sending it again would create a duplicate.");
    m_words->setText(u"⚠ "_s + (m_anyway->isChecked() ? sent : sent + u' ' + left));
    m_words->setVisible(m_sent > 0);
    setVisible(m_sent > 0 || m_anyway->isChecked());
}

} // namespace dlo
