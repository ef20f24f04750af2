// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/sentbefore.h"

#include "journal/trash/journalarchive.h"
#include "base/core/displaytime.h"
#include "views/common/text/sentences.h"
#include "views/messages/message/historytexts.h"
#include "views/common/dialogparts.h"

#include <QDateTime>

#include <chrono>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

SentBefore::SentBefore(QWidget *parent)
    : PlainLabel(PlainLabel::Fit::Wrap, parent)
{
    setObjectName("letterSentBefore"_L1);
    setUpDelay(m_later, 250ms, this, &SentBefore::read);
    m_clock.setInterval(30s);
    connect(&m_clock, &QTimer::timeout, this, &SentBefore::updateText);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &SentBefore::updateText);
    hide();
}

void SentBefore::setArchive(JournalArchive *archive)
{
    if (m_archive)
        m_archive->disconnect(this);
    m_archive = archive;
    if (archive) {
        connect(archive, &JournalArchive::changed, this, [this] {
            if (!m_later.isActive())
                m_later.start();
        });
    }
    read();
}

void SentBefore::showLetter(const QString &broker, const LetterKey &letter)
{
    if (m_broker == broker && m_letter == letter)
        return;
    m_broker = broker;
    m_letter = letter;
    m_sent.reset();
    updateText();
    read();
}

QCoro::Task<void> SentBefore::read()
{
    if (!m_archive || m_letter == LetterKey())
        co_return;
    const QPointer self(this);
    const auto generation = ++m_generation;
    const auto found = co_await m_archive->cameOf(m_broker, m_letter);
    if (!self || generation != m_generation || !found) // the journal tells of its trouble itself
        co_return;
    m_sent = *found;
    updateText();
}

void SentBefore::updateText()
{
    if (!m_sent) {
        m_clock.stop();
        return hide();
    }
    const auto ago = sentences::ago(m_sent->at, QDateTime::currentMSecsSinceEpoch());
    setText(m_sent->diedBy == MatchedBy::Content
                ? tr("Probably failed again: a message with the same content was redriven from here %1.").arg(ago)
                : tr("Redriven from here %1 and failed again.").arg(ago));
    setToolTip(PlainLabel::literalToolTip(historytexts::when(m_sent->at, m_sent->who)));
    show();
    m_clock.start();
}

} // namespace dlo
