// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/letterheading.h"

#include "base/core/displaytime.h"
#include "views/common/badge.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/text/sentences.h"
#include "views/common/visiblelines.h"
#include "views/common/dialogparts.h"

#include <QDateTime>
#include <QEvent>
#include <QHBoxLayout>
#include <QPlainTextEdit>
#include <QTextLayout>
#include <QToolButton>
#include <QVBoxLayout>

#include <chrono>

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

//! \a text, elided so that it wraps to at most two lines in \a label.
QString inTwoLines(const QString &text, const QLabel &label)
{
    const int width = label.contentsRect().width();
    QTextLayout layout(text, label.font());
    layout.beginLayout();
    QTextLine first = layout.createLine();
    first.setLineWidth(width);
    layout.endLayout();
    const qsizetype kept = first.naturalTextWidth() <= width ? first.textLength() : 0; // a label cannot break a word
    return text.left(kept) + label.fontMetrics().elidedText(text.mid(kept), Qt::ElideRight, width);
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
    , m_top(new QWidget(this))
    , m_name(elidedLabel("letterName", this))
    , m_error(wrappedLabel("letterError", this))
    , m_whole(readOnlyTextBox("letterErrorWhole"_L1, tr("Full error text"), this))
    , m_more(toolButton("letterErrorMore", {}, this))
    , m_healthyFile(symbolButton("letterHealthyFile"_L1, tr("Compare…"),
                                 tr("Compare with healthy messages from a file to find the faulty field"), this))
    , m_hint(elidedLabel("letterHint", this))
    , m_facts(wrappedLabel("letterFacts", this))
    , m_siblings(new Badge(this))
{
    onEvent(this, QEvent::FontChange, [this] { updateSizes(); });
    m_error->setAccessibleDescription(tr("Error message"));
    m_name->setAccessibleDescription(tr("Message"));
    style::setFont(m_name, style::Text::PageTitle);
    style::setFont(m_error, style::Text::PaneTitle);
    style::setMuted(m_facts);
    m_facts->setWordWrap(false);
    for (PlainLabel *label : {m_error, m_facts}) {
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        label->installEventFilter(this);
    }
    m_whole->setMaximumHeight(160);
    m_more->setCheckable(true);
    m_more->setAutoRaise(true);
    m_healthyFile->hide();
    m_hint->hide();
    m_facts->setAccessibleDescription(tr("Failure time, retries, queue, partition and consumer group"));
    m_siblings->setObjectName("letterSiblings"_L1);
    style::setFont(m_siblings, style::Text::Caption);

    auto *title = nestedRow(style::gap);
    title->addWidget(m_name, 1);
    title->addWidget(m_facts, 1);
    auto *errorLines = nestedColumn(0);
    errorLines->addWidget(m_error);
    errorLines->addWidget(m_hint);
    errorLines->addStretch(1);
    auto *error = nestedRow(style::smallGap);
    error->addLayout(errorLines, 1);
    for (QWidget *trailing : std::initializer_list<QWidget *>{m_siblings, m_more, m_healthyFile})
        error->addWidget(trailing, 0, Qt::AlignTop);
    auto *lines = innerColumn(m_top, 0);
    lines->addLayout(title);
    lines->addLayout(error, 1);
    auto *column = innerColumn(this, 0);
    column->addWidget(m_top);
    column->addWidget(m_whole);

    connect(m_more, &QToolButton::toggled, this, [this](bool open) { fold(!open); });
    connect(m_healthyFile, &QToolButton::clicked, this, &LetterHeading::healthyFileRequested);
    m_clock.setInterval(30s);
    connect(&m_clock, &QTimer::timeout, this, &LetterHeading::updateFacts);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &LetterHeading::updateFacts);
    m_clock.start();
    updateSizes();
    fold(true);
}

void LetterHeading::showLetter(const DeadLetter &letter, const BrokerClock &clock)
{
    const auto error = letter.error.trimmed();
    const bool same = error == m_errorText;
    m_errorText = error;
    m_failedAt = letter.failureTime();
    m_brokerClock = clock;
    m_retries = letter.retries;
    updateTitle();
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

void LetterHeading::showName(const QString &name, const QString &field)
{
    m_name->setText(visible(name));
    m_name->setAccessibleDescription(field.isEmpty() ? tr("Message") : field);
    updateSizes();
}

void LetterHeading::showDiagnosis(const QString &diagnosis)
{
    m_diagnosis = diagnosis;
    updateTitle();
}

void LetterHeading::showHint(const QString &hint)
{
    showLine(m_hint, visible(hint));
    updateTitle();
}

void LetterHeading::offerHealthyFile(bool offered)
{
    m_healthyFile->setVisible(offered);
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

void LetterHeading::updateTitle()
{
    const QString &text = m_diagnosis.isEmpty() ? m_errorText : m_diagnosis;
    const QString title = text.isEmpty() ? tr("No error reported") : firstWords(text);
    QString shown = title;
    if (isVisible()) // a hint takes the second line
        shown = m_hint->isHidden()
            ? inTwoLines(title, *m_error)
            : m_error->fontMetrics().elidedText(title, Qt::ElideRight, m_error->contentsRect().width());
    m_error->setText(shown);
    m_error->setAccessibleName(shown == title ? QString() : title);
    const bool wraps = m_error->fontMetrics().horizontalAdvance(shown) > m_error->contentsRect().width();
    m_error->setFixedHeight((wraps ? 2 : 1) * m_error->fontMetrics().lineSpacing() + style::smallGap);
    m_more->setVisible(!m_errorText.isEmpty() && (shown != m_errorText || m_more->isChecked()));
}

void LetterHeading::updateFacts()
{
    QStringList facts{m_failedAt ? sentences::ago(*m_failedAt, m_brokerClock.now()) : tr("Failure time not reported")};
    if (m_retries && m_countsReceives)
        facts << tr("%Ln receive(s), including reads", nullptr, *m_retries);
    else if (m_retries)
        facts << (*m_retries == 0 ? tr("no retries") : tr("%Ln retry(s)", nullptr, *m_retries));
    facts << m_address;
    const QString all = facts.join(u" · "_s);
    const QString shown
        = isVisible() ? m_facts->fontMetrics().elidedText(all, Qt::ElideRight, m_facts->contentsRect().width()) : all;
    const QString time = m_failedAt ? tr("Failed at %1").arg(sentences::localTime(*m_failedAt)) : QString();
    m_facts->setText(shown);
    m_facts->setAccessibleName(shown == all ? QString() : all);
    m_facts->setToolTip(shown == all ? time : PlainLabel::literalToolTip(QString(all + u'\n' + time).trimmed()));
}

void LetterHeading::updateSizes()
{
    const QFontMetrics title(style::font(style::Text::PageTitle, font()));
    const QFontMetrics error(style::font(style::Text::PaneTitle, font()));
    m_name->setMaximumWidth(title.horizontalAdvance(m_name->fullText().left(foldedLength)) + style::smallGap);
    m_name->setFixedHeight(title.height() + style::smallGap);
    m_top->setFixedHeight(title.height() + 2 * error.lineSpacing() + style::gap);
}

bool LetterHeading::eventFilter(QObject *watched, QEvent *event)
{
    // Later, because the text decides about the layout that is being applied.
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange)
        QMetaObject::invokeMethod(this, watched == m_error ? &LetterHeading::updateTitle : &LetterHeading::updateFacts,
                                  Qt::QueuedConnection);
    return QWidget::eventFilter(watched, event);
}

void LetterHeading::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    updateTitle(); // the widths are known only now
    updateFacts();
}

} // namespace dlo
