// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/unfinisheddialog.h"

#include "core/displaytime.h"
#include "journal/entries/journalrescues.h"
#include "letters/names/namecache.h"
#include "masking/displaymask.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/send/unfinishedbatchpane.h"
#include "views/text/entrytexts.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QSet>
#include <QVBoxLayout>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

UnfinishedDialog::UnfinishedDialog(Session *session, QWidget *parent)
    : QDialog(parent)
    , m_session(session)
    , m_banner(hiddenBanner("unfinishedVerdict"_L1, this))
    , m_list(new QListWidget(this))
    , m_known(wrappedLabel("unfinishedKnown"_L1, this))
    , m_reason(wrappedLabel("unfinishedReason"_L1, this))
    , m_findOut(plainButton("unfinishedFindOut"_L1, tr("&Resolve…"), this))
    , m_arrived(plainButton("unfinishedArrived"_L1, {}, this))
    , m_notArrived(plainButton("unfinishedNotArrived"_L1, {}, this))
    , m_arrivedUpTo(plainButton("unfinishedArrivedUpTo"_L1, tr("Arrived &up to this one…"), this))
    , m_batch(new UnfinishedBatchPane(session, this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName("unfinishedDialog"_L1);
    setWindowTitle(tr("Unfinished actions"));
    buildLayout();
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &UnfinishedDialog::fill);
    connect(m_findOut, &QPushButton::clicked, this, [this] { request(UnfinishedBatch::Mode::FindOut); });
    connect(m_arrived, &QPushButton::clicked, this, [this] { request(UnfinishedBatch::Mode::Sent); });
    connect(m_notArrived, &QPushButton::clicked, this, [this] { request(UnfinishedBatch::Mode::NotSent); });
    connect(m_arrivedUpTo, &QPushButton::clicked, this, &UnfinishedDialog::askArrivedUpTo);
    connect(m_batch, &UnfinishedBatchPane::started, this, [this] {
        m_banner->dismiss();
        updateButtons();
    });
    connect(m_batch, &UnfinishedBatchPane::entryEnded, this, &UnfinishedDialog::batchEntryEnded);
    connect(m_batch, &UnfinishedBatchPane::finished, this,
            [this](Banner::Kind kind, const sentences::Message &summary) {
                m_banner->show(kind, summary);
                fill();
                m_list->setFocus();
            });
    connect(m_list, &QListWidget::itemSelectionChanged, this, [this] {
        if (const auto entry = current())
            m_chosen = entry->id;
        showCurrent();
    });
    connect(session, &Session::permissionsChanged, this, &UnfinishedDialog::fill);
    connect(session, &Session::stateChanged, this, &UnfinishedDialog::updateButtons);
    connect(&session->redriver(), &Redriver::busyChanged, this, &UnfinishedDialog::updateButtons);
    connect(&session->names(), &NameCache::invalidated, this, [this] {
        ++m_naming;
        if (!DisplayMask::activeFor(m_session->profile().id).isEmpty()) // It may quote a value.
            m_banner->dismiss();
        m_values.clear();
        updateRows();
        loadNames(m_entries);
    });
    connect(session, &QObject::destroyed, this, &QDialog::reject);
    fill();
    m_list->setFocus();
    resize(640, 460);
}

void UnfinishedDialog::buildLayout()
{
    m_list->setObjectName("unfinishedList"_L1);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setAccessibleName(tr("Actions with an unknown outcome"));
    auto *label = new QLabel(tr("&Actions that are incomplete or have an unknown outcome:"), this);
    label->setWordWrap(true);
    label->setBuddy(m_list);
    auto *ways = new QHBoxLayout;
    ways->setSpacing(8);
    for (auto *button : {m_findOut, m_arrived, m_notArrived, m_arrivedUpTo})
        ways->addWidget(button);
    ways->addStretch(1);
    auto *column = dialogColumn(this);
    column->addWidget(m_banner);
    column->addWidget(label);
    column->addWidget(m_list, 1);
    column->addWidget(m_known);
    column->addWidget(m_batch);
    column->addLayout(ways);
    column->addWidget(m_reason);
    column->addWidget(closeButtonRow("unfinishedClose"_L1, this));
}

std::vector<JournalEntry> UnfinishedDialog::selected() const
{
    std::vector<JournalEntry> entries;
    for (const QModelIndex &index : m_list->selectionModel()->selectedIndexes())
        entries.push_back(m_entries[index.row()]);
    return entries;
}

std::optional<JournalEntry> UnfinishedDialog::current() const
{
    const auto rows = m_list->selectionModel()->selectedIndexes();
    return rows.size() == 1 ? std::optional(m_entries[rows.front().row()]) : std::nullopt;
}

void UnfinishedDialog::request(UnfinishedBatch::Mode mode)
{
    const auto entries = selected();
    if (entries.empty())
        return;
    if (entries.size() > 1)
        m_batch->ask(entries, mode);
    else if (mode == UnfinishedBatch::Mode::FindOut)
        Q_EMIT findOutRequested(entries.front());
    else
        Q_EMIT settleRequested(entries.front(), mode == UnfinishedBatch::Mode::Sent);
}

QCoro::Task<> UnfinishedDialog::askArrivedUpTo()
{
    const auto entry = current();
    if (!entry || !m_session)
        co_return;
    const QPointer self(this);
    const auto found = co_await ArrivalSplit::at(&m_session->journal(), *entry, {m_entries.cbegin(), m_entries.cend()},
                                                 m_session->info().capabilities);
    if (!self)
        co_return;
    if (!found)
        m_banner->show(Banner::Kind::Error, sentences::ofError(found.error()));
    else if (const auto &split = *found)
        m_batch->ask(*split, messageName(entry->letter));
    else
        m_banner->show(Banner::Kind::Warning,
                       {tr("These messages were not sent in one order."), tr("Mark each one as sent or not sent.")});
}

void UnfinishedDialog::showVerdict(Banner::Kind kind, const Verdict &verdict)
{
    if (m_batch->isRunning()) // its summary follows
        return;
    auto message = sentences::ofVerdict(verdict);
    message.what
        = tr("%1: %2", "a dead letter, and what happened to it").arg(messageName(verdict.letter), message.what);
    m_banner->show(kind, message);
}

void UnfinishedDialog::fill()
{
    if (!m_session || m_batch->isRunning())
        return;
    const auto selectedBefore = selected();
    const auto before = current();
    const int row = m_list->currentRow();
    m_entries = m_session->policy().unfinished();
    for (auto first = m_entries.begin(); first != m_entries.end();) { // the messages of a run in the order of sending
        const qint64 run = first->run;
        const auto last = std::find_if(first + 1, m_entries.end(),
                                       [run](const JournalEntry &each) { return run == 0 || each.run != run; });
        std::reverse(std::exchange(first, last), last);
    }
    const auto isChosen = [this](const JournalEntry &entry) { return entry.id == m_chosen; };
    // What is being found out has left the list until that is done; another one must not stand in its place meanwhile.
    if (before && isChosen(*before) && m_session->redriver().isBusy(before->letter)
        && std::ranges::none_of(m_entries, isChosen))
        m_entries.insert(std::min<qsizetype>(row, m_entries.size()), *before);
    {
        const QSignalBlocker quiet(m_list);
        m_list->clear();
        for (const auto &entry : std::as_const(m_entries))
            m_list->addItem(rowText(entry));
        const auto same = std::ranges::find_if(m_entries, isChosen);
        const auto stay = same != m_entries.end() ? int(same - m_entries.begin()) : std::max(row, 0);
        m_list->setCurrentRow(std::min(stay, int(m_entries.size()) - 1), QItemSelectionModel::ClearAndSelect);
        if (selectedBefore.size() > 1)
            reselect(selectedBefore);
    }
    if (const auto entry = current(); entry && m_chosen == 0)
        m_chosen = entry->id;
    showCurrent();
    loadNames(m_entries);
}

//! After a crash, the DLQ may not be listed, and the user needs the IDs to search the consumer's log.
QCoro::Task<> UnfinishedDialog::loadNames(QList<JournalEntry> entries)
{
    const QPointer self(this);
    const quint64 naming = m_naming;
    std::vector<DeadLetter> letters;
    for (const JournalEntry &entry : std::as_const(entries)) {
        if (m_values.contains(entry.letter))
            continue;
        m_values.insert(entry.letter, {});
        const auto letter = co_await m_session->journal().kept(entry.id);
        if (!self || !m_session || naming != m_naming)
            co_return;
        if (!letter)
            continue;
        m_names.insert(entry.letter, letter->name());
        if (const QString id = loggedId(entry, *letter, m_session->info().capabilities);
            entry.run != 0 && id != letter->name())
            m_loggedIds.insert(entry.letter, id);
        letters.push_back(*letter);
    }
    if (letters.empty())
        co_return;
    updateRows(); // The IDs do not wait for a decoder.
    const auto names = co_await nameOnWorker(m_session->names().namer(), letters);
    if (!self || !m_session || naming != m_naming)
        co_return;
    for (const auto &[letter, name] : std::views::zip(letters, names)) {
        if (name.field.isEmpty())
            continue;
        m_values.insert(letter.key(), name.label());
        m_session->names().insert(letter.key(), name);
    }
    updateRows();
}

void UnfinishedDialog::updateRows()
{
    for (int row = 0; row < m_entries.size(); ++row)
        m_list->item(row)->setText(rowText(m_entries.at(row)));
    showCurrent();
}

QString UnfinishedDialog::messageName(const LetterKey &letter) const
{
    const QString name = m_names.value(letter);
    return entrytexts::letterName(letter, name.isEmpty() ? entrytexts::listedName(m_session, letter) : name,
                                  m_values.value(letter));
}

QString UnfinishedDialog::rowText(const JournalEntry &entry) const
{
    const QString id = m_loggedIds.value(entry.letter);
    const QString copy = id.isEmpty() ? QString() : u" → "_s + visible(id);
    return tr("%1  %2: %3", "time, action, dead letter")
        .arg(sentences::localTime(entry.at), entrytexts::action(entry), messageName(entry.letter) + copy);
}

//! Selects those of \a entries that are still listed, if there are any.
void UnfinishedDialog::reselect(const std::vector<JournalEntry> &entries)
{
    QSet<qint64> ids;
    for (const auto &entry : entries)
        ids.insert(entry.id);
    QItemSelection selection;
    for (int row = 0; row < m_entries.size(); ++row) {
        if (!ids.contains(m_entries[row].id))
            continue;
        const int first = row;
        while (row + 1 < m_entries.size() && ids.contains(m_entries[row + 1].id))
            ++row;
        selection.select(m_list->model()->index(first, 0), m_list->model()->index(row, 0));
    }
    if (!selection.isEmpty())
        m_list->selectionModel()->select(selection, QItemSelectionModel::ClearAndSelect);
}

void UnfinishedDialog::showCurrent()
{
    const auto entry = current();
    if (!entry) {
        m_known->setText(m_entries.isEmpty() ? tr("No unfinished actions.")
                                             : tr("Selected: %1 of %2.").arg(selected().size()).arg(m_entries.size()));
        m_arrived->setText(tr("Mark as &sent…"));
        m_notArrived->setText(tr("Mark as &not sent…"));
        updateButtons();
        return;
    }
    QStringList lines{tr("Action: %1").arg(entrytexts::action(*entry)),
                      tr("Message: %1").arg(messageName(entry->letter))};
    if (!entry->to.queue.isEmpty())
        lines.append(tr("Destination: %1").arg(sentences::destination(entry->to)));
    if (m_session && entry->connection != m_session->profile().id)
        lines.append(tr("Started from another connection to this broker: %1")
                         .arg(entry->connectionName.isEmpty() ? tr("(unnamed)") : entry->connectionName));
    lines.append(tr("Started: %1").arg(sentences::localTime(entry->at)));
    if (!entry->newTransactionId.isEmpty())
        lines.append((entry->letter.group.isEmpty() ? tr("Redrive ID: %1") : tr("New transaction ID: %1"))
                         .arg(visible(entry->newTransactionId)));
    lines.append(tr("Status: %1").arg(entrytexts::known(*entry)));
    m_known->setText(lines.join(u'\n'));
    const bool rescue = rescueCodeOf(*entry) != VerdictCode::None;
    const bool removal = !rescue && (entry->action == RedriveAction::Remove || entry->action == RedriveAction::Purge);
    const bool sent = rescue || isKnownSent(*entry);
    const bool move = entry->action == RedriveAction::MoveAll;
    m_arrived->setText(move          ? tr("Mark as &started…")
                           : removal ? tr("Mark as &deleted…")
                           : sent    ? tr("Mark as &handled…")
                                     : tr("Mark as &sent…"));
    m_notArrived->setText(move          ? tr("Mark as &not started…")
                              : removal ? tr("Mark as &not deleted…")
                                        : tr("Mark as &not sent…"));
    updateButtons();
}

void UnfinishedDialog::updateButtons()
{
    if (!m_session)
        return;
    const auto entries = m_batch->isRunning() ? std::vector<JournalEntry>() : selected();
    const bool any = !entries.empty();
    const bool several = entries.size() > 1;
    const bool busy = entries.size() == 1 && m_session->redriver().isBusy(entries.front().letter);
    const bool sent = any && std::ranges::all_of(entries, &isKnownSent);
    const auto why = several ? m_batch->whyNot(UnfinishedBatch::Mode::FindOut)
        : any                ? entrytexts::whyNotFindOut(m_session, entries.front().letter)
                             : QString();
    const auto whyNotArrived = several ? m_batch->whyNot(UnfinishedBatch::Mode::Sent) : QString();
    m_findOut->setEnabled(any && why.isEmpty());
    m_findOut->setToolTip(why);
    m_arrived->setEnabled(any && !busy && whyNotArrived.isEmpty());
    m_arrived->setToolTip(whyNotArrived);
    m_arrivedUpTo->setEnabled(any && !busy && why.isEmpty() && !several && m_session
                              && ArrivalSplit::isPossible(entries.front(), m_session->info().capabilities));
    m_notArrived->setEnabled(any && !busy && !sent);
    m_notArrived->setToolTip(sent ? tr("The broker accepted the message. Only deleting the original is pending.")
                                  : QString());
    showLine(m_reason, why.isEmpty() ? QString() : tr("Cannot resolve: %1").arg(why));
}

} // namespace dlo
