// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/steplist.h"

#include "payload/fix/headerstep.h"
#include "payload/fields/headerchanges.h"
#include "payload/masking/displaymask.h"
#include "views/common/dialogparts.h"
#include "views/common/masknotice.h"
#include "views/common/style.h"
#include "views/review/stepform.h"
#include "views/common/text/changesentences.h"
#include "views/common/text/decodersentences.h"
#include "views/common/text/steptexts.h"

#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::vector<std::pair<QString, FixStep>> newSteps()
{
    const QString header = headerPlace({});
    return {
        {StepList::tr("Set a field"), step::Set()},
        {StepList::tr("Add a missing field"), step::Add()},
        {StepList::tr("Remove a field"), step::Remove()},
        {StepList::tr("Rename or move a field"), step::Move()},
        {StepList::tr("Convert a field"), step::Convert()},
        {StepList::tr("Find and replace"), step::Replace{.find = step::Replace::Find::Text}},
        {StepList::tr("Values from a CSV file"), step::Lookup()},
        {StepList::tr("Repair broken JSON"), step::Mend()},
        {StepList::tr("Apply JSON Merge Patch"), step::Merge()},
        {StepList::tr("Apply JSON Patch"), step::Patch()},
        {StepList::tr("Set a header"), step::Set{header}},
        {StepList::tr("Replace text in a header"), step::Replace{.place = header, .find = step::Replace::Find::Text}},
        {StepList::tr("Remove a header"), step::Remove{header}}};
}

QString titleOfStep(const FixStep &step)
{
    for (const auto &[title, blank] : newSteps()) {
        if (blank.index() == step.index() && isHeaderStep(blank) == isHeaderStep(step))
            return title;
    }
    return describeStep(step);
}

bool formShowsValues(const FixStep &step)
{
    if (const auto *convert = std::get_if<step::Convert>(&step))
        return !convert->values.isEmpty();
    return !std::holds_alternative<step::Mend>(step) && !std::holds_alternative<step::Move>(step)
        && !std::holds_alternative<step::Lookup>(step);
}

} // namespace

StepList::StepList(QWidget *parent)
    : QWidget(parent)
    , m_list(new QVBoxLayout)
    , m_note(wrappedLabel("stepNote"_L1, this))
    , m_add(plainButton("stepAdd"_L1, tr("Add ste&p"), this))
    , m_masked(new MaskNotice(tr("The step may contain masked values."), this))
{
    setObjectName("stepList"_L1);
    m_add->setMenu(new QMenu(m_add));
    for (const auto &[title, blank] : newSteps())
        m_add->menu()->addAction(title, this, [this, blank] { addStep(blank); });
    m_note->setAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    m_list->setSpacing(0);
    m_list->addWidget(m_masked);
    m_list->addWidget(m_note);
    auto *row = innerRow(this);
    row->addLayout(m_list, 1);
    row->addWidget(m_add, 0, Qt::AlignTop);
    setUpDelay(m_typing, std::chrono::milliseconds(300), this, &StepList::parse);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &StepList::showRows);
    showRows();
}

void StepList::setChange(const Change &change)
{
    m_change = m_given = change;
    for (const FixStep &step : change.specification().steps)
        insertRow(m_rows.size(), step, true);
    orderTabs();
    showRows();
}

StepList::Row &StepList::insertRow(size_t position, const FixStep &step, bool isGiven)
{
    auto *widget = new QWidget(this);
    auto *words = wrappedLabel("fixSummary"_L1, widget);
    words->setAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    setFontWeight(words, QFont::DemiBold);
    auto *edit = iconButton("fixEdit"_L1, u"edit"_s, tr("Change step"), widget);
    edit->setCheckable(true);
    edit->setEnabled(!std::holds_alternative<step::Payload>(step) && !std::holds_alternative<step::Payloads>(step));
    auto *removal = iconButton("stepRemove"_L1, u"delete"_s, tr("Remove step"), widget);
    auto *line = new QHBoxLayout;
    line->addWidget(words, 1);
    line->addWidget(edit, 0, Qt::AlignTop);
    line->addWidget(removal, 0, Qt::AlignTop);
    innerColumn(widget, style::smallGap)->addLayout(line);
    m_list->insertWidget(int(position), widget);
    widget->show();

    Row &row = **m_rows.insert(m_rows.begin() + qsizetype(position),
                               std::make_unique<Row>(Row{step, isGiven, widget, words, edit}));
    connect(edit, &QToolButton::clicked, this, [this, &row](bool isOpen) { isOpen ? open(row) : showRows(); });
    connect(removal, &QToolButton::clicked, this, [this, &row] { remove(row); });
    return row;
}

void StepList::addStep(const FixStep &step)
{
    // The other steps need valid JSON.
    Row &row = insertRow(std::holds_alternative<step::Mend>(step) ? 0 : m_rows.size(), step, false);
    row.isValid = false;
    open(row);
    readForm(row);
}

void StepList::open(Row &row)
{
    if (!row.form) {
        row.widget->layout()->addWidget(row.form = new StepForm(row.step, row.widget));
        connect(row.form, &StepForm::changed, this, [this, &row] { readForm(row); });
        connect(row.form, &StepForm::templateRequested, this, &StepList::templateRequested);
        orderTabs();
    }
    for (const auto &each : m_rows)
        each->edit->setChecked(each.get() == &row);
    showRows();
    if (!row.form->isHidden())
        row.form->setFocus();
}

void StepList::remove(const Row &row)
{
    m_add->setFocus();
    for (const QWidget *child : row.widget->findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
        child->disconnect(this);
    m_list->removeWidget(row.widget);
    row.widget->hide();
    row.widget->deleteLater();
    std::erase_if(m_rows, [gone = &row](const auto &each) { return each.get() == gone; });
    showRows();
    invalidate();
}

void StepList::askForZone()
{
    if (std::ranges::any_of(m_rows, [](const auto &row) { return row->edit->isChecked(); }))
        return; // the user may be typing
    for (const auto &row : m_rows) {
        const auto *convert = std::get_if<step::Convert>(&row->step);
        if (convert && convert->to == step::Convert::To::Date && convert->zone.isEmpty() && !convert->isVersion4
            && !std::exchange(row->hasAskedForZone, true)) {
            open(*row);
            return row->form->focusSetting();
        }
    }
}

void StepList::readForm(Row &row)
{
    const StepForm::Typed typed = row.form->step();
    row.error = typed.error_or(QString());
    if (typed)
        row.step = *typed;
    invalidate();
}

void StepList::invalidate()
{
    m_parsing.cancel();
    m_change = std::unexpected(QString());
    m_typing.start();
    Q_EMIT edited();
}

void StepList::parse()
{
    ChangeSpecification specification = isEmpty() ? ChangeSpecification() : m_given.specification();
    specification.steps.clear();
    for (const auto &row : m_rows)
        specification.steps.push_back(row->step);
    m_parsing.start(this, std::bind_front(&Change::of, specification), std::bind_front(&StepList::take, this));
}

void StepList::take(const std::expected<Change, ChangeError> &change)
{
    m_change = change.transform_error(changesentences::ofError);
    const size_t firstInvalid = change ? m_rows.size() : size_t(std::max(change.error().step, 0));
    for (size_t i = m_rows.size(); i-- > 0;) {
        Row &row = *m_rows[i];
        row.isValid = row.error.isEmpty() && (i < firstInvalid || (i > firstInvalid && row.isValid));
        if (!row.error.isEmpty())
            m_change = std::unexpected(row.error);
    }
    showRows();
    Q_EMIT changed();
}

void StepList::showRows()
{
    bool hidesForm = false;
    for (int number = 0; const auto &row : m_rows) {
        const QString words = row->isValid ? describeStep(row->step) : titleOfStep(row->step);
        row->words->setText(m_rows.size() > 1 ? u"%1. %2"_s.arg(QString::number(++number), words) : words);
        for (auto *button : row->widget->findChildren<QToolButton *>(Qt::FindDirectChildrenOnly))
            button->setAccessibleDescription(words);
        const MaskRules masks = DisplayMask::active();
        const bool isMasked = row->isGiven && formShowsValues(row->step)
            && (isHeaderStep(row->step) ? !masks.isEmpty() : masks.masksPayloads());
        hidesForm = hidesForm || (row->edit->isChecked() && isMasked);
        if (row->form)
            row->form->setVisible(row->edit->isChecked() && !isMasked);
    }
    m_masked->setVisible(hidesForm);
    const auto &decoders = m_given.specification().decoders;
    showLine(m_note,
             isEmpty()              ? tr("Payload: unchanged")
                 : decoders.empty() ? QString()
                                    : tr("Decoded as %1 and encoded again").arg(sentences::decoderChain(decoders)));
}

//! A widget that is created late would be the dialog's last tab stop.
void StepList::orderTabs()
{
    QWidget *previous = m_add;
    for (const auto &row : m_rows) {
        for (QWidget *child : row->widget->findChildren<QWidget *>()) {
            if ((child->focusPolicy() & Qt::TabFocus) && !child->focusProxy() && child->window() == window())
                setTabOrder(std::exchange(previous, child), child);
        }
    }
}

} // namespace dlo
