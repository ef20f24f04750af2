// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/harmcard.h"

#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/common/visibledelegate.h"
#include "views/review/send/leftoutmodel.h"
#include "views/common/text/preflightsentences.h"

#include <QCheckBox>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString answerText(Question question)
{
    switch (question) {
    case Question::ToleratesRepeats:
        return HarmCard::tr("They tolerate repeats; do not ask again");
    case Question::IndependentEvents:
        return HarmCard::tr("The events are independent; do not ask again");
    case Question::IgnoresRoutingKey:
        return HarmCard::tr("Consumers ignore the routing key; do not ask again");
    case Question::AcceptsPlainText:
        return HarmCard::tr("It may store plain text; do not ask again");
    case Question::None:
        break;
    }
    return {};
}

} // namespace

HarmCard::HarmCard(RedriveAction action, NameCache &names, QWidget *parent)
    : QWidget(parent)
    , m_action(action)
    , m_heading(wrappedLabel("harmHeading"_L1, this))
    , m_column(new QVBoxLayout(this))
    , m_model(new LeftOutModel(this))
    , m_messages(namedWidget<QTreeView>("harmMessages"_L1, tr("Affected messages"), this))
{
    setObjectName("harmCard"_L1);
    setFontWeight(m_heading, QFont::Bold);
    m_model->setNames(names);
    m_messages->setModel(m_model);
    m_messages->setItemDelegate(new VisibleDelegate(m_messages));
    m_messages->setRootIsDecorated(false);
    m_messages->setUniformRowHeights(true);
    m_messages->setHeaderHidden(true);
    m_messages->hideColumn(LeftOutModel::Outcome);
    m_messages->hideColumn(LeftOutModel::Reason);
    m_messages->hide();
    m_column->setContentsMargins(style::paneMargins);
    m_column->setSpacing(style::gap);
    m_column->addWidget(m_heading);
    m_column->addWidget(m_messages);
    hide();
}

HarmCard::Row HarmCard::addRow(const QString &code)
{
    auto *widget = new QWidget(this);
    const Row row{.widget = widget,
                  .text = wrappedLabel(u"harm:"_s + code, widget),
                  .answer = checkBox(u"answer:"_s + code, {}, widget),
                  .show = toolButton(u"show:"_s + code, tr("Show"), widget),
                  .allow
                  = checkBox(u"allow:"_s + code,
                             m_action == RedriveAction::Remove ? tr("Delete anyway") : tr("Send anyway"), widget)};
    row.show->setCheckable(true);
    auto *words = nestedColumn(style::smallGap);
    words->addWidget(row.text);
    words->addWidget(row.answer);
    auto *line = innerRow(widget);
    line->addLayout(words, 1);
    line->addWidget(row.show);
    line->addWidget(row.allow);
    m_column->insertWidget(m_column->count() - 1, widget);
    widget->show();
    for (QWidget *stop : QWidgetList{row.answer, row.show, row.allow})
        insertTabStop(stop, m_messages);
    connect(row.answer, &QCheckBox::clicked, this, [this, code](bool isTicked) { Q_EMIT answered(code, isTicked); });
    connect(row.allow, &QCheckBox::clicked, this, [this, code](bool isTicked) { Q_EMIT allowed(code, isTicked); });
    connect(row.show, &QToolButton::clicked, this,
            [this, code](bool isDown) { showMessagesOf(isDown ? code : QString()); });
    return row;
}

void HarmCard::showHarms(const std::vector<ReviewConsent::Harm> &harms, const PlannedLetters &letters,
                         qsizetype leftOut)
{
    std::erase_if(m_rows, [&harms](const auto &each) {
        const bool isGone = !std::ranges::contains(harms, each.first, &ReviewConsent::Harm::code);
        if (isGone)
            delete each.second.widget;
        return isGone;
    });
    for (const ReviewConsent::Harm &harm : harms) {
        Row &row = m_rows[harm.code];
        if (!row.widget)
            row = addRow(harm.code);
        QStringList texts;
        std::ranges::transform(harm.findings, std::back_inserter(texts), sentences::ofFinding);
        row.text->setText(texts.join(u'\n'));
        row.letters = harm.rows.empty() ? letters : letters.only(harm.rows);
        row.answer->setText(answerText(harm.question));
        row.answer->setVisible(harm.question != Question::None);
        row.answer->setChecked(harm.isAnswered);
        row.show->setVisible(letters.size() > 1);
        row.allow->setChecked(harm.isAllowed);
        row.allow->setEnabled(!harm.isAnswered);
        for (QWidget *control : QWidgetList{row.answer, row.show, row.allow})
            control->setAccessibleDescription(row.text->fullText());
    }
    m_heading->setText(leftOut == 0 ? tr("No message is left out")
                           : m_action == RedriveAction::Push
                           ? tr("%Ln message(s) are left out", nullptr, int(leftOut))
                           : tr("%Ln message(s) are left out, and stay in the DLQ", nullptr, int(leftOut)));
    setAccessibleName(m_heading->fullText());
    showMessagesOf(m_listed);
    setVisible(!harms.empty());
}

void HarmCard::showMessagesOf(const QString &code)
{
    m_listed = code;
    for (const auto &[each, row] : m_rows)
        row.show->setChecked(each == m_listed);
    const auto row = m_rows.find(m_listed);
    m_model->setMessages(nullptr, row == m_rows.end() ? PlannedLetters() : row->second.letters);
    m_messages->setVisible(m_model->rowCount() > 0);
    m_messages->setFixedHeight(std::min(m_model->rowCount(), 4) * m_messages->sizeHintForRow(0)
                               + 2 * m_messages->frameWidth());
}

void HarmCard::paintEvent(QPaintEvent * /*event*/)
{
    paintCard(this, rect(), colours::state(colours::State::Warning, palette()).background);
}

} // namespace dlo
