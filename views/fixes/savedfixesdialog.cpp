// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/fixes/savedfixesdialog.h"

#include "diagnosis/cause/causekey.h"
#include "masking/displaymask.h"
#include "content/maskmarker.h"
#include "views/common/dialogparts.h"
#include "views/common/visibledelegate.h"
#include "views/text/changesentences.h"
#include "views/text/steptexts.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QShortcut>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

SavedFixesDialog::SavedFixesDialog(SavedFixes &store, QWidget *parent)
    : QDialog(parent)
    , m_store(&store)
    , m_list(new QTreeWidget(this))
    , m_summary(wrappedLabel("savedFixesSummary"_L1, this))
    , m_status(wrappedLabel("savedFixesStatus"_L1, this))
    , m_rename(plainButton("savedFixesRename"_L1, tr("Re&name"), this))
    , m_remove(plainButton("savedFixesRemove"_L1, tr("&Remove"), this))
    , m_undo(plainButton("savedFixesUndo"_L1, tr("&Undo remove"), this))
{
    setObjectName("savedFixesDialog"_L1);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Saved fixes"));
    buildLayout();
    const auto editName = [this] {
        if (m_list->currentItem())
            m_list->editItem(m_list->currentItem(), 0);
    };
    connect(m_list, &QTreeWidget::currentItemChanged, this, &SavedFixesDialog::showCurrent);
    connect(m_list, &QTreeWidget::itemChanged, this, &SavedFixesDialog::rename);
    connect(m_list, &QTreeWidget::itemDoubleClicked, this, editName);
    connect(new QShortcut(Qt::Key_F2, this), &QShortcut::activated, this, editName);
    connect(m_rename, &QPushButton::clicked, this, editName);
    connect(m_remove, &QPushButton::clicked, this, &SavedFixesDialog::remove);
    connect(m_undo, &QPushButton::clicked, this, &SavedFixesDialog::undoRemove);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &SavedFixesDialog::fill);
    fill();
    follow(store.load());
    resize(640, 360);
}

void SavedFixesDialog::buildLayout()
{
    m_list->setObjectName("savedFixesList"_L1);
    m_list->setAccessibleName(tr("Saved fixes"));
    m_list->setHeaderLabels({tr("Name"), tr("Queue"), tr("Failure cause")});
    m_list->setRootIsDecorated(false);
    m_list->setAllColumnsShowFocus(true);
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers); // only the name is edited
    m_list->setItemDelegate(new VisibleDelegate(m_list));
    m_status->hide();
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    for (auto *button : {m_rename, m_remove, m_undo})
        buttons->addButton(button, QDialogButtonBox::ResetRole);
    buttons->button(QDialogButtonBox::Close)->setAutoDefault(false);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *column = new QVBoxLayout(this);
    column->addWidget(m_list, 1);
    column->addWidget(m_summary);
    column->addWidget(m_status);
    column->addWidget(buttons);
}

void SavedFixesDialog::fill()
{
    if (!m_store)
        return;
    const int row = m_list->currentIndex().row();
    // The rows stay if they can, so that a load which ends late does not close the name editor.
    if (m_fixes != m_store->fixes())
        m_list->clear();
    m_fixes = m_store->fixes();
    for (int at = 0; const SavedFix &fix : m_fixes) {
        const QString cause
            = DisplayMask::active().isEmpty() ? CauseKey::unversioned(fix.cause) : QString(maskmarker::text);
        const QSignalBlocker notARename(m_list);
        QTreeWidgetItem *item
            = at < m_list->topLevelItemCount() ? m_list->topLevelItem(at) : new QTreeWidgetItem(m_list);
        if (!item->flags().testFlag(Qt::ItemIsEditable))
            item->setFlags(item->flags() | Qt::ItemIsEditable);
        item->setText(0, fix.name);
        item->setText(1, fix.queue);
        item->setText(2, cause);
        item->setToolTip(2, PlainLabel::literalToolTip(cause));
        ++at;
    }
    for (const int column : {0, 1}) {
        m_list->resizeColumnToContents(column);
        m_list->setColumnWidth(column, std::clamp(m_list->columnWidth(column) + 16, 120, 240));
    }
    m_list->setCurrentItem(m_list->topLevelItem(std::min(std::max(row, 0), m_list->topLevelItemCount() - 1)));
    m_undo->setEnabled(m_removed && !std::ranges::contains(m_fixes, *m_removed));
    showCurrent();
}

const SavedFix *SavedFixesDialog::current() const
{
    const int row = m_list->currentIndex().row();
    return row >= 0 && row < std::ssize(m_fixes) ? &m_fixes[std::size_t(row)] : nullptr;
}

void SavedFixesDialog::showCurrent()
{
    const SavedFix *fix = current();
    m_rename->setEnabled(fix != nullptr);
    m_remove->setEnabled(fix != nullptr);
    if (!fix)
        return m_summary->setText(tr("No saved fixes. Edit a message, apply the edit to similar messages and click "
                                     "“Save fix” in the review."));
    m_summary->setText(describeChange(fix->change));
}

void SavedFixesDialog::rename(const QTreeWidgetItem *item)
{
    const QString &name = m_fixes[std::size_t(m_list->indexFromItem(item).row())].name;
    if (m_store && item->text(0) != name)
        follow(m_store->rename(name, item->text(0).trimmed()));
}

void SavedFixesDialog::remove()
{
    if (const SavedFix *fix = current(); fix && m_store) {
        m_removed = *fix;
        follow(m_store->remove(fix->name));
    }
}

void SavedFixesDialog::undoRemove()
{
    if (m_removed && m_store) // it was on disk before, with any decrypted values
        follow(m_store->save(*m_removed, {.decrypted = true}));
}

QCoro::Task<void> SavedFixesDialog::follow(QCoro::Task<Result<void>> change)
{
    const QPointer<SavedFixesDialog> self(this);
    const auto result = co_await std::move(change);
    if (!self)
        co_return;
    m_status->setText(result ? QString() : changesentences::ofSavedFixesError(result.error()));
    m_status->setVisible(!result);
    fill();
}

} // namespace dlo
