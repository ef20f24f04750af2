// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/letter/letterheading.h"

#include "core/displaytime.h"
#include "views/common/badge.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/text/sentences.h"
#include "views/common/visiblelines.h"
#include "views/letter/sentbefore.h"
#include "views/common/dialogparts.h"

#include <QDateTime>
#include <QEvent>
#include <QHBoxLayout>
#include <QPlainTextEdit>
#include <QToolButton>
#include <QVBoxLayout>

#include <chrono>
#include <QRegularExpression>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {
constexpr qsizetype foldedLength = 160;

QString firstWords(const QString &error)
{
    const auto line = error.trimmed().section(u'\n', 0, 0).simplified();
    return visible(line.size() > foldedLength ? line.left(foldedLength).trimmed() + u'…' : line);
}

//! A name cut to \a longest characters (the Details tab has all of it), and isolated so that a right-to-left script
//! cannot reorder its neighbours.
QString shortName(const QString &name, qsizetype longest = 40)
{
    return QChar(0x2068) + visible(name.size() > longest ? name.left(longest - 1) + u'…' : name) + QChar(0x2069);
}
} // namespace

LetterHeading::LetterHeading(QWidget *parent)
    : QWidget(parent)
    , m_error(wrappedLabel("letterError", this))
    , m_whole(new QPlainTextEdit(this))
    , m_more(new QToolButton(this))
    , m_facts(wrappedLabel("letterFacts", this))
    , m_siblings(new Badge(this))
    , m_sentBefore(new SentBefore(this))
{
    m_error->setAccessibleDescription(tr("Error message"));
    m_whole->setObjectName("letterErrorWhole"_L1);
    m_whole->setAccessibleName(tr("Full error text"));
    m_whole->setReadOnly(true);
    m_whole->setTabChangesFocus(true);
    m_whole->setMaximumHeight(160);
    m_more->setObjectName("letterErrorMore"_L1);
    m_more->setCheckable(true);
    m_more->setAutoRaise(true);
    m_facts->setAccessibleDescription(tr("Failure time, retries, queue, partition and consumer group"));
    m_siblings->setObjectName("letterSiblings"_L1);
    m_siblings->setContentsMargins(6, 0, 6, 0);

    auto *top = new QHBoxLayout;
    top->setSpacing(8);
    top->addWidget(m_error, 1);
    top->addWidget(m_more, 0, Qt::AlignTop);
    auto *facts = new QHBoxLayout;
    facts->setSpacing(4);
    facts->addWidget(m_facts, 1);
    facts->addWidget(m_siblings, 0, Qt::AlignTop);
    auto *column = innerColumn(this, 2);
    column->addLayout(top);
    column->addWidget(m_whole);
    column->addLayout(facts);
    column->addWidget(m_sentBefore);

    connect(m_more, &QToolButton::toggled, this, [this](bool open) { fold(!open); });
    m_clock.setInterval(30s);
    connect(&m_clock, &QTimer::timeout, this, &LetterHeading::updateFacts);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &LetterHeading::updateFacts);
    m_clock.start();
    applyStyle();
    fold(true);
}

void LetterHeading::showLetter(const DeadLetter &letter)
{
    const auto error = letter.error.trimmed();
    const bool same = error == m_errorText;
    m_errorText = error;
    m_failedAt = letter.failureTime();
    m_retries = letter.retries;
    m_error->setText(error.isEmpty() ? tr("No error reported") : firstWords(error));
    static const QRegularExpression longWord(uR"(\S{36})"_s); // a label cannot wrap it
    m_more->setVisible(firstWords(error) != error || error.contains(longWord));
    if (!same) {
        m_whole->setPlainText(visibleLines(error.left(PlainLabel::maxShown)));
        m_more->setChecked(false);
    }
    const auto &address = letter.address;
    QStringList parts{shortName(address.queue)};
    if (address.partition != QString()) // a standard queue of SQS or EZGH has neither partitions nor groups
        parts << (address.partition ? shortName(*address.partition) : tr("partition removed"));
    if (!address.group.isEmpty())
        parts << shortName(sentences::groupName(address.group));
    m_address = parts.join(u" / "_s);
    updateFacts();
}

void LetterHeading::showSiblings(const QStringList &groups)
{
    if (groups.isEmpty())
        return m_siblings->hide();
    constexpr qsizetype longest = 20; // a badge cannot wrap
    QStringList names;
    for (const auto &group : groups)
        names.append(sentences::groupName(group));
    const auto all = names.join(u", "_s);
    auto brief = all;
    if (all.size() > longest)
        brief
            = shortName(names.first(), longest - 4) + (names.size() > 1 ? u" +%1"_s.arg(names.size() - 1) : QString());
    m_siblings->show(colours::State::Warning, tr("Also failed in: %1", "consumer groups").arg(brief));
    m_siblings->setAccessibleName(tr("Also failed in: %1", "consumer groups").arg(all));
    m_siblings->setToolTip(PlainLabel::literalToolTip(m_siblings->accessibleName()));
}

void LetterHeading::fold(bool folded)
{
    m_whole->setVisible(!folded);
    m_more->setText(folded ? tr("More") : tr("Less"));
    m_more->setToolTip(folded ? tr("Show the full error text") : tr("Collapse the error text"));
}

void LetterHeading::updateFacts()
{
    QStringList facts{m_failedAt ? sentences::ago(*m_failedAt, QDateTime::currentMSecsSinceEpoch())
                                 : tr("Failure time not reported")};
    if (m_retries && m_countsReceives)
        facts << tr("%Ln receive(s), including reads", nullptr, *m_retries);
    else if (m_retries)
        facts << (*m_retries == 0 ? tr("no retries") : tr("%Ln retry(s)", nullptr, *m_retries));
    facts << m_address;
    m_facts->setText(facts.join(u" · "_s));
    m_facts->setToolTip(m_failedAt ? tr("Failed at %1").arg(sentences::localTime(*m_failedAt)) : QString());
}

void LetterHeading::applyStyle()
{
    auto big = font();
    big.setPointSizeF(big.pointSizeF() * 1.15);
    big.setWeight(QFont::DemiBold);
    m_error->setFont(big);
    setTextColour(m_facts, colours::muted(palette()));
}

void LetterHeading::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        applyStyle();
}

} // namespace dlo
