// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/filternamedialog.h"

#include "messages/search/searchmemory.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/text/visibletext.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

FilterNameDialog::FilterNameDialog(const SearchMemory &memory, const QString &present, QWidget *parent)
    : QDialog(parent)
    , m_memory(memory)
    , m_present(present)
    , m_name(new QLineEdit(present, this))
    , m_note(wrappedLabel("filterNameNote"_L1, this))
{
    setUpDialog(this, "filterNameDialog", present.isEmpty() ? tr("Save filter") : tr("Rename filter"));
    build();
    connect(m_name, &QLineEdit::textChanged, this, &FilterNameDialog::reflect);
    m_name->selectAll();
    reflect();
}

void FilterNameDialog::build()
{
    m_name->setObjectName(u"filterName"_s);
    m_name->setMaxLength(int(SearchMemory::longestName));
    auto *buttons = dialogButtons(this, QDialogButtonBox::NoButton, &FilterNameDialog::choose);
    m_save = buttons->addButton(tr("&Save"), QDialogButtonBox::AcceptRole);
    m_save->setObjectName(u"filterNameSave"_s);
    m_cancel = buttons->addButton(QDialogButtonBox::Cancel);
    auto *column = new QVBoxLayout(this);
    column->addWidget(labelFor(m_name, tr("&Name:")));
    column->addWidget(m_name);
    column->addWidget(m_note);
    column->addWidget(buttons);
    setMinimumWidth(360);
}

QString FilterNameDialog::name() const
{
    return m_name->text().trimmed();
}

bool FilterNameDialog::isTaken() const
{
    const auto *there = m_memory.find(name());
    return there && there->name.compare(m_present, Qt::CaseInsensitive) != 0;
}

void FilterNameDialog::reflect()
{
    const bool isNew = m_present.isEmpty();
    const bool full = isNew && !m_memory.find(name()) && qsizetype(m_memory.named().size()) >= SearchMemory::mostNamed;
    m_askedAbout.clear();
    m_save->setText(isNew ? tr("&Save") : tr("&Rename"));
    m_save->setEnabled(SearchMemory::isName(name()) && !full && (isNew || !isTaken()));
    m_save->setDefault(true);
    if (full)
        m_note->setText(tr("Too many saved filters. Remove one first."));
    else if (!isNew && isTaken())
        m_note->setText(tr("A filter with this name already exists."));
    else
        m_note->setText(tr("Saved filters are available on all connections."));
}

void FilterNameDialog::choose()
{
    if (isTaken() && m_askedAbout != name()) {
        m_askedAbout = name();
        m_note->setText(tr("The filter “%1” already exists. Replace it?").arg(visible(name())));
        m_save->setText(tr("&Replace"));
        m_cancel->setDefault(true); // a held Enter replaces nothing
        m_cancel->setFocus();
        return;
    }
    Q_EMIT named(name());
    accept();
}

} // namespace dlo
