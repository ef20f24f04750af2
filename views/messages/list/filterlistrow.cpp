// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/filterlistrow.h"

#include "messages/search/searchnode.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/common/text/searchsentences.h"
#include "views/common/text/visibletext.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QHBoxLayout>
#include <QPushButton>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The first list that every match must satisfy, or null.
const SearchNode *requiredList(const SearchNode &node)
{
    if (node.kind != SearchNode::Kind::And)
        return node.list ? &node : nullptr;
    for (const SearchNode &operand : node.operands) {
        if (const SearchNode *list = requiredList(operand))
            return list;
    }
    return nullptr;
}

} // namespace

FilterListRow::FilterListRow(QWidget *parent)
    : QWidget(parent)
    , m_field(namedWidget<QComboBox>("filterListField", tr("Field of the listed values"), this))
    , m_counts(elidedLabel("filterListCounts"_L1, this))
    , m_everywhere(plainButton("filterListEverywhere"_L1, tr("Search everywhere"), this))
{
    setObjectName(u"filterList"_s);
    m_field->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_field->setMinimumContentsLength(14);
    m_everywhere->setToolTip(tr("Look for each value in all DLQs, the journal and the trash"));
    auto *row = paddedRow(this, {0, 0, 0, style::gap}, style::gap);
    row->addWidget(m_field);
    row->addWidget(m_counts, 1);
    row->addWidget(m_everywhere);
    connect(&m_follower, &LetterFollower::due, this, &FilterListRow::startSurvey);
    connect(m_field, &QComboBox::activated, this, [this] {
        m_pastedScope.reset();
        if (const QVariant field = m_field->currentData(); m_node && field.isValid())
            requestScope(ListScope::ofField(field.toString()));
    });
    connect(m_everywhere, &QPushButton::clicked, this, [this] {
        // Other queues may spell a proposed field differently.
        if (m_node)
            Q_EMIT searchEverywhereRequested(
                m_node->list->withScope(m_pastedScope.value_or(m_node->list->scope())).term());
    });
    hide();
}

void FilterListRow::setLetters(LetterTableModel *letters)
{
    setLine({});
    m_follower.setLetters(letters);
}

void FilterListRow::setLine(const QString &line)
{
    if (line == m_line)
        return;
    const std::optional<ListTest> previous = m_node ? m_node->list : std::nullopt;
    m_line = line;
    m_search = LetterSearch::read(line, QDateTime::currentDateTime()).value_or(LetterSearch());
    m_node = m_search.root() ? requiredList(*m_search.root()) : nullptr;
    const bool hasSameValues = m_node && previous && previous->values().text() == m_node->list->values().text();
    if (hasSameValues && previous->scope().text() == m_node->list->scope().text())
        return m_follower.request(); // a proposal may have been ignored while the user was typing
    m_survey.cancel();
    m_counts->setText({});
    if (!hasSameValues || m_node->list->scope().text() != m_requestedScope) {
        m_pastedScope.reset();
        if (m_node)
            fillFields({});
    }
    setVisible(m_node != nullptr);
    m_follower.setActive(m_node != nullptr);
    m_follower.request();
}

void FilterListRow::startProposing()
{
    if (!m_node)
        return;
    const ListScope &scope = m_node->list->scope();
    if (scope.kind == ListScope::Kind::Any || scope.kind == ListScope::Kind::Name) {
        m_pastedScope = scope;
        m_follower.request();
    }
}

void FilterListRow::startSurvey()
{
    const LetterTableModel *letters = m_follower.letters();
    if (!m_node || !letters)
        return;
    m_follower.begin();
    auto survey
        = [list = *m_node->list, header = m_pastedScope ? m_pastedScope->name : QString(),
           entries = letters->store().snapshot(), decoder = letters->decoder()](const std::atomic_bool &cancelled) {
              return ListSurvey::of(list, header, *entries, decoder, cancelled);
          };
    m_survey.start(this, std::move(survey), [this](const ListSurvey &result) {
        m_follower.end();
        showSurvey(result);
    });
}

void FilterListRow::showSurvey(const ListSurvey &survey)
{
    const bool isChoosing = m_field->view()->isVisible();
    if (const ListScope best = ListScope::ofField(survey.proposal);
        m_pastedScope && !isChoosing && !survey.proposal.isEmpty() && best.text() != m_node->list->scope().text()) {
        return requestScope(best);
    }
    if (!isChoosing)
        fillFields(survey.fields);
    const QString total = locale().toString(survey.values);
    m_counts->setText(survey.missing.isEmpty() ? tr("%1 of %1 values found").arg(total)
                                               : tr("%1 of %2 not listed: %3")
                                                     .arg(locale().toString(survey.missing.size()), total,
                                                          sentences::ofValues(survey.missing)));
}

void FilterListRow::fillFields(const std::vector<FieldTally> &tallies)
{
    constexpr int maxFields = 20;
    const ListScope &scope = m_node->list->scope();
    m_field->clear();
    for (const FieldTally &tally : tallies | std::views::take(maxFields))
        m_field->addItem(u"%1 (%2)"_s.arg(visible(tally.field), locale().toString(tally.values)), tally.field);
    m_field->addItem(tr("Any field"), u""_s);
    const int current = m_field->findData(scope.name);
    if (current < 0)
        m_field->insertItem(0, visible(scope.name));
    m_field->setCurrentIndex(std::max(current, 0));
    m_field->view()->setMinimumWidth(std::min(m_field->view()->sizeHintForColumn(0), width()));
}

void FilterListRow::requestScope(const ListScope &scope)
{
    m_requestedScope = scope.text();
    const auto [offset, size] = m_node->termSpan;
    Q_EMIT lineChanged(QString(m_line), QString(m_line).replace(offset, size, m_node->list->withScope(scope).term()));
}

} // namespace dlo
