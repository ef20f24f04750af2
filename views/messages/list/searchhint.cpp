// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/searchhint.h"

#include "base/core/displaytime.h"
#include "messages/search/lettersearch.h"
#include "messages/search/searchphrase.h"
#include "views/common/dialogparts.h"
#include "views/common/text/searchsentences.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace dlo {

using namespace Qt::StringLiterals;

SearchHint::SearchHint(QWidget *parent)
    : QWidget(parent)
    , m_problem(wrappedLabel("filterProblem"_L1, this))
    , m_reading(elidedLabel("filterReading"_L1, this))
    , m_correct(plainButton("filterCorrect", tr("Use suggestion"), this))
    , m_phrase(plainButton("filterPhrase", tr("Search as phrase"), this))
{
    setObjectName(u"filterHint"_s);
    m_phrase->setToolTip(tr("Search for the text exactly as typed (Shift+Enter in the filter field)"));
    auto *row = paddedRow(this, {8, 0, 8, 4});
    row->addWidget(m_problem, 1);
    row->addWidget(m_reading, 1);
    row->addWidget(m_correct);
    row->addWidget(m_phrase);
    // Copies, because choosing a line changes the offers.
    connect(m_correct, &QPushButton::clicked, this, [this] { Q_EMIT chosen(QString(m_correctedLine)); });
    connect(m_phrase, &QPushButton::clicked, this, [this] { Q_EMIT chosen(QString(m_phraseLine)); });
    hide();
}

void SearchHint::showReading(const QString &line)
{
    const auto search = LetterSearch::read(line, QDateTime::currentDateTime(DisplayTime::timeZone()));
    const QString reading = search ? sentences::ofSearchReading(*search) : QString();
    m_reading->setText(reading);
    m_reading->show();
    m_problem->hide();
    offer(line, {});
    setVisible(!reading.isEmpty());
}

void SearchHint::showProblem(const QString &line, const SearchError &error)
{
    constexpr qsizetype longestShown = 80;
    QString text = tr("%1 The list is unchanged.").arg(sentences::ofSearchError(error));
    if (!error.corrected.isEmpty() && error.corrected.size() <= longestShown)
        text += u'\n' + tr("Suggestion: %1").arg(visible(error.corrected));
    m_problem->setText(text);
    m_problem->show();
    m_reading->hide();
    offer(line, error.corrected);
    show();
}

void SearchHint::disableOffers()
{
    m_correct->setEnabled(false);
    m_phrase->setEnabled(false);
}

void SearchHint::offer(const QString &line, const QString &corrected)
{
    m_correctedLine = corrected;
    m_phraseLine = phraseSearch(line).value_or(QString());
    m_correct->setToolTip(PlainLabel::literalToolTip(corrected));
    m_correct->setVisible(!m_correctedLine.isEmpty());
    m_phrase->setVisible(!m_phraseLine.isEmpty());
    m_correct->setEnabled(true);
    m_phrase->setEnabled(true);
}

} // namespace dlo
