// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/export/maskreview.h"

#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeView>

using namespace Qt::StringLiterals;

namespace dlo {

MaskReview::MaskReview(const MaskRules &fixed, const MaskRules &chosen, MessageDecoder decoder, QWidget *parent)
    : QWidget(parent)
    , m_decoder(std::move(decoder))
    , m_model(new MaskReviewModel(fixed, chosen, this))
    , m_table(namedWidget<QTreeView>("maskReviewRules", tr("Masking rules"), this))
    , m_field(namedWidget<QLineEdit>("maskReviewField", tr("Another field to hide"), this))
    , m_summary(wrappedLabel("maskReviewSummary", this))
{
    m_table->setModel(m_model);
    m_table->setRootIsDecorated(false);
    m_table->setFixedHeight(8 * style::rowHeight(font()) + style::smallGap / 2); // the header and the built-in rules
    m_table->setColumnWidth(MaskReviewModel::Rule, 17 * fontMetrics().height());
    m_table->setColumnWidth(MaskReviewModel::Result, 8 * fontMetrics().height());
    m_summary->setMinimumHeight(2 * fontMetrics().lineSpacing()); // so that the dialog keeps its size
    m_field->setPlaceholderText(tr("Another field, such as notes, /customer/city or header:user"));
    auto *add = plainButton("maskReviewAdd", tr("&Hide"), this);
    add->setEnabled(false);

    auto *row = new QHBoxLayout;
    row->addWidget(m_field, 1);
    row->addWidget(add);
    auto *column = innerColumn(this, style::smallGap);
    column->addWidget(m_table);
    column->addLayout(row);
    column->addWidget(m_summary);

    connect(m_model, &MaskReviewModel::rulesChanged, this, &MaskReview::survey);
    connect(add, &QPushButton::clicked, this, &MaskReview::addTyped);
    connect(m_field, &QLineEdit::textChanged, this, [this, add](const QString &text) {
        add->setEnabled(MaskRules::isValidPath(text));
        Q_EMIT changed();
    });
}

void MaskReview::setMessages(LetterList messages, bool withDecrypted)
{
    m_messages = std::move(messages);
    m_withDecrypted = withDecrypted;
    survey();
}

bool MaskReview::isSettled() const
{
    return !m_job.isRunning() && m_field->text().trimmed().isEmpty();
}

//! Enter in the field must not save the file without that rule.
void MaskReview::keyPressEvent(QKeyEvent *event)
{
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && !m_field->text().isEmpty())
        return addTyped();
    QWidget::keyPressEvent(event);
}

void MaskReview::addTyped()
{
    if (!MaskRules::isValidPath(m_field->text()))
        return;
    m_model->add(MaskRule::ofId(m_field->text().trimmed()));
    m_field->clear();
    m_table->scrollToBottom();
}

void MaskReview::survey()
{
    m_model->setSurvey(std::nullopt);
    m_summary->setText(tr("Looking for private data…"));
    m_job.start(
        this,
        [messages = m_messages, rules = m_model->rules(), decoder = m_decoder,
         withDecrypted = m_withDecrypted](const std::atomic_bool &cancelled) {
            MaskSurvey found;
            const std::size_t count = std::min(messages.size(), mostSurveyed);
            for (std::size_t at = 0; at < count && !cancelled; ++at)
                found.add(MaskScan(rules, messages[at * messages.size() / count].letter(), decoder), decoder,
                          withDecrypted);
            return std::optional(found);
        },
        [this](const MaskSurvey &found) { showSurvey(found); });
    Q_EMIT changed();
}

void MaskReview::showSurvey(const MaskSurvey &survey)
{
    m_model->setSurvey(survey);
    QStringList parts{
        survey.suspects.empty() ? tr("Nothing else looks private, but free text can hold anything.")
                                : u"⚠ "_s
                + tr("Rows that still look private: %1. Select a check box to hide one.").arg(survey.suspects.size())};
    if (survey.hiddenPayloads > 0)
        parts
            << tr("Payloads that are hidden whole because the rules cannot read them: %L1.").arg(survey.hiddenPayloads);
    if (std::cmp_less(survey.messages, m_messages.size()))
        parts << tr("The counts are from a sample of %L1 messages.").arg(survey.messages);
    m_summary->setText(parts.join(u' '));
    Q_EMIT changed();
}

} // namespace dlo
