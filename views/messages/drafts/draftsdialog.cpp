// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/drafts/draftsdialog.h"

#include "base/core/job.h"
#include "base/core/displaytime.h"
#include "base/core/errorcode.h"
#include "journal/drafts/draftstore.h"
#include "payload/masking/displaymask.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/pageparts.h"
#include "views/common/plaintextdelegate.h"
#include "views/common/theme.h"
#include "views/messages/message/draftrecords.h"
#include "views/messages/message/letterpane.h"
#include "views/common/text/entrytexts.h"
#include "views/common/text/masktexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "base/core/savefile.h"
#include "views/common/namedparts.h"
#include "views/messages/message/draftcontroller.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QGuiApplication>
#include <QHeaderView>
#include <QMessageBox>
#include <QMimeData>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

DraftsDialog::DraftsDialog(Workspace &workspace, DraftStore &store, LetterPane &letter, QWidget *parent)
    : QDialog(parent)
    , m_workspace(workspace)
    , m_store(&store)
    , m_letter(&letter)
    , m_banner(hiddenBanner("draftsBanner"_L1, this))
    , m_list(namedWidget<QTreeWidget>("draftsList", tr("Drafts"), this))
    , m_empty(wrappedLabel("draftsEmpty"_L1, this))
    , m_open(plainButton("draftsOpen"_L1, tr("&Open"), this))
    , m_copy(plainButton("draftsCopy"_L1, tr("Copy &payload"), this))
    , m_save(plainButton("draftsSave"_L1, tr("&Save to file…"), this))
    , m_delete(plainButton("draftsDelete"_L1, tr("&Delete…"), this))
{
    setUpDialog(this, "draftsDialog", tr("Drafts"));
    buildLayout();
    connect(m_list, &QTreeWidget::currentItemChanged, this, &DraftsDialog::updateButtons);
    const auto open = [this] {
        if (const auto row = current(); row && stateOf(*row) != Letter::Gone)
            Q_EMIT openRequested(row->connection, row->letter);
    };
    connect(m_list, &QTreeWidget::itemActivated, this, open);
    connect(m_open, &QPushButton::clicked, this, open);
    connect(m_copy, &QPushButton::clicked, this, [this] {
        if (const auto row = current())
            copyPayload(*row);
    });
    connect(m_save, &QPushButton::clicked, this, &DraftsDialog::chooseFile);
    connect(m_delete, &QPushButton::clicked, this, &DraftsDialog::askToDelete);
    connect(&store, &DraftStore::changed, this, &DraftsDialog::fill);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &DraftsDialog::updateButtons);
    const auto nameZone
        = [this] { m_list->headerItem()->setText(0, tr("Edited (%1)", "a time zone").arg(DisplayTime::zoneName())); };
    nameZone();
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, nameZone);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &DraftsDialog::fill);
    connect(&letter, &LetterPane::draftsChanged, this, &DraftsDialog::fill);
    for (Session *session : workspace.sessions())
        connect(&session->loader(), &LetterLoader::changed, this, &DraftsDialog::fill);
    connect(&workspace, &Workspace::sessionOpened, this, [this](Session *session) {
        connect(&session->loader(), &LetterLoader::changed, this, &DraftsDialog::fill);
        fill();
    });
    store.refresh(); // what other windows have saved
    fill();
    m_list->setFocus();
    resize(860, 420);
}

void DraftsDialog::buildLayout()
{
    m_list->setHeaderLabels({QString(), tr("Connection"), tr("Queue"), tr("Message"), tr("Still in DLQ")});
    m_list->setRootIsDecorated(false);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setItemDelegate(new PlainTextDelegate(m_list));
    m_list->header()->setStretchLastSection(true);
    m_empty->setAlignment(Qt::AlignCenter);
    style::setMuted(m_empty);
    (new QVBoxLayout(m_list->viewport()))->addWidget(m_empty);
    m_open->setProperty(theme::primary, true);
    auto *buttons = new QHBoxLayout;
    for (auto *button : {m_open, m_copy, m_save, m_delete})
        buttons->addWidget(button);
    buttons->addWidget(closeButtonRow("draftsClose"_L1, this), 1);
    auto *column
        = pageColumn(this,
                     wrappedLabel("draftsHint"_L1, this,
                                  tr("Drafts are unsent edits. They are kept until you send, revert or delete them.")));
    column->addWidget(m_banner);
    column->addWidget(m_list, 1);
    column->addLayout(buttons);
}

QList<DraftsDialog::Row> DraftsDialog::rows() const
{
    QList<Row> rows;
    if (!m_store || !m_letter)
        return rows;
    for (const auto &entry : m_store->entries())
        rows.push_back({.connection = entry.connection, .letter = entry.letter, .at = entry.savedAt, .onDisk = true});
    for (const auto &[connection, letter] : m_letter->drafts().ids()) {
        if (!m_store->find({connection, letter}))
            rows.push_back(
                {.connection = connection, .letter = letter, .at = m_letter->drafts().find(connection, letter)->at});
    }
    std::ranges::stable_sort(rows, std::ranges::greater(), &Row::at);
    return rows;
}

std::optional<DraftsDialog::Row> DraftsDialog::current() const
{
    const int row = m_list->indexOfTopLevelItem(m_list->currentItem());
    return row >= 0 && row < m_rows.size() ? std::optional(m_rows[row]) : std::nullopt;
}

//! Only a list that was read to its end and would show the letter tells that it is gone.
DraftsDialog::Letter DraftsDialog::stateOf(const Row &row) const
{
    Session *session = m_workspace.session(row.connection);
    if (!session)
        return Letter::Unknown;
    if (session->letters().store().find(row.letter) >= 0)
        return Letter::There;
    const auto &loader = session->loader();
    DeadLetter letter;
    letter.address.queue = row.letter.queue;
    letter.address.group = row.letter.group;
    const bool tells = loader.tellsAll() && loader.query().matches(letter);
    return tells ? Letter::Gone : Letter::Unknown;
}

QString DraftsDialog::stateText(const Row &row) const
{
    switch (stateOf(row)) {
    case Letter::There:
        return tr("Yes");
    case Letter::Gone:
        return tr("No");
    case Letter::Unknown:
        break;
    }
    return m_workspace.session(row.connection) ? tr("Unknown (not loaded)") : tr("Unknown (not connected)");
}

QString DraftsDialog::connectionName(const QString &id) const
{
    const auto *profile = m_workspace.profiles().find(id);
    return profile ? profile->name : tr("(removed connection)");
}

void DraftsDialog::fill()
{
    const auto before = current();
    const int place = m_list->indexOfTopLevelItem(m_list->currentItem());
    m_rows = rows();
    {
        const QSignalBlocker quiet(m_list);
        const bool first = m_list->topLevelItemCount() == 0;
        m_list->clear();
        for (const auto &row : std::as_const(m_rows)) {
            const QString id = entrytexts::listedName(m_workspace.session(row.connection), row.letter);
            const auto when = DisplayTime::dateAndMinute(row.at);
            m_list->addTopLevelItem(
                new QTreeWidgetItem({row.onDisk ? when : tr("%1 (not saved)").arg(when), connectionName(row.connection),
                                     row.letter.queue, id, stateText(row)}));
        }
        const auto same = std::ranges::find_if(m_rows, [&](const Row &row) {
            return before && row.connection == before->connection && row.letter == before->letter;
        });
        const auto stay = same != m_rows.end() ? int(same - m_rows.begin()) : std::max(place, 0);
        m_list->setCurrentItem(m_list->topLevelItem(std::min(stay, int(m_rows.size()) - 1)));
        for (int column = 0; first && column < m_list->columnCount() - 1; ++column)
            resizeColumn(column);
    }
    showLine(m_empty, m_rows.isEmpty() ? tr("No drafts. Edit a payload to create one.") : QString());
    updateButtons();
}

void DraftsDialog::resizeColumn(int column)
{
    constexpr int margin = 16;
    m_list->resizeColumnToContents(column);
    m_list->setColumnWidth(column, m_list->columnWidth(column) + margin);
}

void DraftsDialog::updateButtons()
{
    const auto row = current();
    const bool known = row && m_workspace.profiles().find(row->connection);
    const bool gone = row && stateOf(*row) == Letter::Gone;
    m_open->setEnabled(known && !gone);
    m_open->setToolTip(gone ? tr("The message is no longer in the DLQ. You can still copy or save the draft.")
                            : tr("Open the message with this draft"));
    const bool masked = row && DisplayMask::activeFor(row->connection).masksPayloads();
    m_copy->setEnabled(row && !masked);
    m_copy->setToolTip(masked ? masktexts::revealFirst() : QString());
    for (auto *button : {m_save, m_delete})
        button->setEnabled(row.has_value());
}

QCoro::Task<Result<QByteArray>> DraftsDialog::payload(Row row)
{
    const QPointer self(this);
    if (const auto draft = m_letter ? m_letter->drafts().find(row.connection, row.letter) : std::nullopt) {
        co_return co_await onWorker([draft = *draft] { return draft.composed(); });
    }
    if (!m_store)
        co_return fail({.kind = ErrorKind::Cancelled});
    const auto record = co_await m_store->read({row.connection, row.letter});
    if (!self || !record)
        co_return fail(record ? Error{.kind = ErrorKind::Cancelled} : record.error());
    co_return co_await onWorker([record = *record]() -> Result<QByteArray> {
        if (const auto draft = draftrecords::draftOf(record))
            return draft->composed();
        // Its decoders do not read it any more: better the text as it was typed than nothing.
        if (record.text)
            return record.text->typed.toUtf8();
        return record.bytes ? *record.bytes : record.document.present.value_or(record.document.payload);
    });
}

QCoro::Task<void> DraftsDialog::copyPayload(Row row)
{
    const QPointer self(this);
    const auto bytes = co_await payload(row);
    if (!self)
        co_return;
    if (!bytes)
        co_return say(bytes.error());
    const auto text = QString::fromUtf8(*bytes);
    if (text.toUtf8() != *bytes) {
        m_banner->show(Banner::Kind::Warning,
                       {tr("Not copied: the payload is not text."), tr("Save it to a file instead.")});
        co_return;
    }
    QGuiApplication::clipboard()->setText(text);
    m_banner->show(Banner::Kind::Success,
                   {tr("Payload copied to the clipboard (%1).").arg(sentences::size(bytes->size())), {}});
}

void DraftsDialog::chooseFile()
{
    const auto row = current();
    if (!row)
        return;
    auto *dialog = saveFileDialog("draftsFileDialog"_L1, tr("Save draft payload"), this);
    connect(dialog, &QFileDialog::fileSelected, this, [this, row = *row](const QString &name) { save(row, name); });
    dialog->open();
}

QCoro::Task<void> DraftsDialog::save(Row row, QString name)
{
    const QPointer self(this);
    const auto bytes = co_await payload(row);
    if (!self)
        co_return;
    if (!bytes)
        co_return say(bytes.error());
    const auto trouble = co_await onWorker([name, bytes = *bytes] {
        SaveFile file(name);
        const bool written = file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.commit();
        return written ? QString() : file.errorString();
    });
    if (!self)
        co_return;
    if (trouble.isEmpty())
        m_banner->show(Banner::Kind::Success, {tr("Saved as %1.").arg(visible(name)), {}});
    else
        m_banner->show(Banner::Kind::Error, {tr("Not saved: %1").arg(visible(trouble)), {}});
}

void DraftsDialog::say(const Error &error)
{
    if (error.kind == ErrorKind::Cancelled)
        return;
    if (error.code == ErrorCode::NoDraft)
        m_banner->show(Banner::Kind::Info,
                       {tr("This draft no longer exists. It was sent or discarded in another window."), {}});
    else
        m_banner->show(Banner::Kind::Error,
                       {tr("Could not read this draft. %1").arg(visible(error.serverText)),
                        tr("It stays in the list until you delete it.")});
}

void DraftsDialog::askToDelete()
{
    const auto row = current();
    if (!row)
        return;
    auto *box
        = questionBox("draftsDeleteQuestion", QMessageBox::Warning, tr("Delete draft?"), tr("Delete draft?"), this);
    box->setInformativeText(tr("The draft from %1 cannot be restored. The message in the DLQ is not affected.")
                                .arg(DisplayTime::dateAndMinute(row->at)));
    auto *remove = addAnswer(box, "draftsDeleteConfirm", tr("&Delete draft"));
    connect(remove, &QPushButton::clicked, this, [this, row = *row] {
        if (m_letter)
            m_letter->draftController().remove({row.connection, row.letter});
    });
    box->open();
}

} // namespace dlo
