// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/sharing/linkcontroller.h"

#include "brokers/descriptor.h"
#include "journal/entries/entryfate.h"
#include "payload/masking/displaymask.h"
#include "session/fileconnection.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "triage/sharing/filebroker.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/windowactions.h"
#include "views/connections/connectiontreepane.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "views/common/text/fatetexts.h"
#include "views/common/text/visibletext.h"
#include "views/messages/list/filterbar.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QDateTime>
#include <QDialog>
#include <QDialogButtonBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

//! The row ID decides. Without a match, a link that was written by hand may name another ID.
LetterEntry findLinkedMessage(const EntryList &all, const QString &id, const std::optional<LetterKey> &key,
                              const std::atomic_bool &cancelled)
{
    LetterEntry byOtherId;
    for (const LetterEntry &entry : all) {
        if (cancelled)
            break;
        if (entry.rowId() == id && (!key || entry.key() == key))
            return entry;
        if (!key && !byOtherId && (entry.transactionId() == id || entry.messageId() == id))
            byOtherId = entry;
    }
    return byOtherId;
}

QString linkedBroker(const DeepLink &link)
{
    constexpr qsizetype longest = 200;
    return LinkController::tr("“%1” (%2 at %3)")
        .arg(visible(link.name.left(longest)), descriptorFor(link.kind).name(), visible(link.address.left(longest)));
}

} // namespace

LinkController::LinkController(QAction *copyAction, Workspace &workspace, ConnectionTreePane &tree,
                               std::function<LettersPane &()> letters, QWidget *window)
    : SessionController(window)
    , m_workspace(workspace)
    , m_tree(tree)
    , m_letters(std::move(letters))
    , m_window(window)
    , m_copy(copyAction)
{
    connect(m_copy, &QAction::triggered, this, &LinkController::copy);
    setUpDelay(m_soon, 0ms, this, &LinkController::proceed);
    workspace.forEachSession(this, &LinkController::watch);
    connect(&workspace, &Workspace::sessionClosing, this, [this](const Session *session) {
        if (m_pending && m_pending->profileId == session->profile().id)
            m_pending.reset();
    });
    follow(workspace);
}

void LinkController::updateUi()
{
    QString reason;
    if (!m_session)
        reason = tr("No connection is open.");
    else if (linkToList(*m_session).kind.isEmpty())
        reason = tr("This file names no broker.");
    WindowActions::permit(m_copy, reason);
}

void LinkController::copy()
{
    if (!m_session)
        return;
    DeepLink link = linkToList(*m_session);
    QString sentence = tr("Link to the list copied.");
    const LetterTableModel &list = m_session->letters();
    const bool isListShown = m_letters().isVisibleTo(m_window);
    if (isListShown && m_letters().table()->selectedCount() == 1) {
        const LetterEntry entry = m_letters().table()->selectedLetters().front();
        link.queue = entry.queue();
        link.message = entry.rowId();
        sentence = tr("Link to the message copied.");
    } else if (const QString filter = list.filter().trimmed();
               isListShown && (!filter.isEmpty() || list.failedBetween())) {
        const bool mayBePrivate
            = list.decoder().hasDecrypted() || !DisplayMask::instance().rules(m_session->profile().id).isEmpty();
        QStringList terms;
        if (!filter.isEmpty() && !mayBePrivate)
            terms << (list.failedBetween() ? u"(%1)"_s.arg(filter) : filter);
        if (const auto &range = list.failedBetween())
            terms << u"%1:%2..%3"_s.arg(list.rangeUsesSendTime() ? u"enqueued"_s : u"failed"_s)
                         .arg(range->first)
                         .arg(range->second);
        link.filter = terms.join(u' ');
        sentence = !filter.isEmpty() && mayBePrivate
            ? tr("Link to the list copied without the filter, which may contain masked or decrypted data.")
            : tr("Link to the filtered list copied.");
        if (link.filter.size() > DeepLink::longest || link.toString().size() > DeepLink::longest) {
            link.filter.clear();
            sentence = tr("Link to the list copied without the filter, which is too long for a link.");
        }
    }
    QGuiApplication::clipboard()->setText(link.toString());
    Q_EMIT copied(sentence);
}

void LinkController::acceptLinksIn(QLineEdit *field)
{
    field->installEventFilter(this);
    connect(
        field, &QLineEdit::textEdited, this,
        [this, field](const QString &text) {
            if (const QString pasted = QGuiApplication::clipboard()->text();
                DeepLink::isIn(text) && DeepLink::isIn(pasted) && text.simplified().contains(pasted.simplified())) {
                field->clear();
                openText(pasted);
            }
        },
        Qt::QueuedConnection); // after textChanged(), which still reports the pasted text
}

bool LinkController::eventFilter(QObject *watched, QEvent *event)
{
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->key() : 0;
    auto *field = qobject_cast<QLineEdit *>(watched);
    if ((key != Qt::Key_Return && key != Qt::Key_Enter) || !field || !DeepLink::isIn(field->text()))
        return false;
    const QString text = field->text();
    field->clear();
    openText(text);
    return true;
}

void LinkController::openText(const QString &text)
{
    m_pending.reset();
    if (const auto link = DeepLink::parse(text))
        chooseConnection(*link, [this, link](const QString &profileId) { open(*link, profileId); });
    else
        Q_EMIT notified(Banner::Kind::Error, {visible(link.error()), {}});
}

void LinkController::chooseConnection(const DeepLink &link, const std::function<void(const QString &)> &chosen)
{
    const auto &saved = m_workspace.profiles().profiles();
    auto candidates = link.connections(saved);
    if (candidates.size() == 1)
        return chosen(candidates.front().id);
    if (candidates.empty())
        std::ranges::copy_if(saved, std::back_inserter(candidates), [&link](const ConnectionProfile &profile) {
            return profile.kind == link.kind && !isFileConnection(profile);
        });
    if (candidates.empty())
        return giveUp({tr("You have no connection to %1.").arg(linkedBroker(link)),
                       tr("If you trust that address, add a connection to it and try again.")});

    auto *dialog = new QDialog(m_window);
    setUpDialog(dialog, "linkConnection", tr("Choose a connection"));
    auto *list = new QListWidget(dialog);
    list->setAccessibleName(tr("Connections"));
    for (const ConnectionProfile &profile : candidates)
        list->addItem(QStringList{visible(profile.name), sentences::environment(profile.environment),
                                  descriptorFor(profile.kind).addressText(profile.url)}
                          .join(u" · "_s));
    list->setCurrentRow(0);
    auto *buttons = dialogButtons(dialog, QDialogButtonBox::Open | QDialogButtonBox::Cancel, &QDialog::accept);
    auto *column = dialogColumn(dialog);
    column->addWidget(
        wrappedLabel("linkBroker"_L1, dialog, tr("Which of your connections leads to %1?").arg(linkedBroker(link))));
    column->addWidget(list);
    column->addWidget(buttons);
    connect(list, &QListWidget::doubleClicked, dialog, &QDialog::accept);
    connect(dialog, &QDialog::accepted, this,
            [list, candidates, chosen] { chosen(candidates.at(size_t(list->currentRow())).id); });
    dialog->resize(36 * dialog->fontMetrics().height(), dialog->sizeHint().height());
    dialog->open();
}

void LinkController::open(const DeepLink &link, const QString &profileId)
{
    start({.link = link, .profileId = profileId});
}

void LinkController::openFound(const QString &profileId, const LetterKey &key, bool isHandled)
{
    start({.link = {.queue = key.queue, .message = key.rowId},
           .profileId = profileId,
           .searchResult = key,
           .isHandled = isHandled});
}

void LinkController::start(const Pending &pending)
{
    m_search.cancel();
    ++m_linkNumber;
    m_pending = pending;
    m_pending->openedAt = QDateTime::currentMSecsSinceEpoch();
    Q_EMIT connectRequested(pending.profileId);
    m_soon.start();
}

void LinkController::watch(Session *session)
{
    const auto proceedSoon = [this] {
        if (m_pending)
            m_soon.start();
    };
    connect(session, &Session::stateChanged, &m_soon, proceedSoon);
    connect(session, &Session::dataChanged, &m_soon, proceedSoon);
    connect(&session->loader(), &LetterLoader::changed, &m_soon, proceedSoon);
    connect(&session->letters(), &LetterTableModel::busyChanged, &m_soon, proceedSoon);
}

void LinkController::proceed()
{
    Session *session = m_pending ? m_workspace.session(m_pending->profileId) : nullptr;
    if (!m_pending || !session || !session->isReady() || (!m_pending->list && !selectList(*session)))
        return;
    const LetterLoader &loader = session->loader();
    const LetterTableModel &list = session->letters();
    const DeepLink &link = m_pending->link;
    if (session != m_workspace.current() || loader.query() != m_pending->list || list.filter() != link.filterLine())
        return m_pending.reset(); // the user has moved on
    if (list.isBusy())
        return;
    if (const LetterEntry message = m_pending->message) {
        const bool isFateKnown = m_pending->isHandled;
        m_pending.reset();
        m_letters().showLetter(message.key());
        m_letters().focusList();
        if (const Handling &mark = message.handling(); !mark.isOpen() && !isFateKnown)
            Q_EMIT notified(Banner::Kind::Info,
                            {fatetexts::ofMark(mark),
                             mark.at > 0 ? fatetexts::recorded(sentences::localTime(mark.at), mark.who) : QString()});
    } else if (m_pending->searchResult && loader.state() == LetterLoader::State::Held
               && (loader.held() == LetterLoader::Held::Audited || loader.held() == LetterLoader::Held::Received)) {
        session->loader().readAllTheSame();
    } else if (!link.message.isEmpty()) {
        findMessage(*session);
    } else if (link.cause.isEmpty()) {
        m_pending.reset();
    } else if (list.rowCount() > 0) {
        m_pending.reset();
        if (m_letters().table()->selectedCount() == 0) // the user may have been quicker
            m_letters().selectFirst();
    } else if (loader.hasWholeRange()) {
        giveUp({tr("%1 has no open messages with the linked failure cause.").arg(visible(link.queue)),
                tr("They may have been redriven or deleted.")});
        m_letters().clearFilter();
    }
}

bool LinkController::selectList(Session &session)
{
    if (!m_pending)
        return false;
    const DeepLink link = m_pending->link;
    const QueueCatalogue &catalogue = session.catalogue();
    if (!m_tree.selectPlace(session.profile().id, link.queue, link.group)) {
        if (session.can(Ability::ListQueues) && !catalogue.error()
            && (catalogue.readAt() == 0 || catalogue.isReadingGroups()))
            return false;
        // It may be newer than the tree, or this user may not list queues. Reading it tells.
        m_tree.selectPlace(session.profile().id, {}, {});
        session.loader().load(
            {.queue = link.queue, .group = link.group.isEmpty() ? std::nullopt : std::optional(link.group)});
    } else if (const LetterLoader &loader = session.loader();
               loader.state() == LetterLoader::State::Complete && link.message.isEmpty()) {
        session.loader().refresh();
    }
    if (const ReadRange range{.states = m_pending && m_pending->isHandled ? StateFilter::All : StateFilter::Open};
        session.loader().query().range != range)
        session.loader().setRange(range);
    if (!m_pending)
        return false;
    m_pending->list = session.loader().query();
    m_letters().table()->clearSelection();
    m_letters().clearFilter();
    m_letters().filterBar().setText(link.filterLine());
    Q_EMIT listRequested();
    return true;
}

void LinkController::findMessage(Session &session)
{
    if (!m_pending || m_search.isRunning())
        return;
    const LetterLoader &loader = session.loader();
    const auto search = [all = session.letters().store().snapshot(), id = m_pending->link.message,
                         key = m_pending->searchResult](const std::atomic_bool &cancelled) {
        return std::make_optional(findLinkedMessage(*all, id, key, cancelled));
    };
    const auto take
        = [this, state = loader.state(), read = loader.read(), owner = QPointer(&session)](const LetterEntry &message) {
              if (!m_pending || !owner)
                  return;
              m_pending->message = message;
              LetterLoader &now = owner->loader();
              if (message || now.state() != state || now.read() != read)
                  m_soon.start();
              else if (state == LetterLoader::State::Complete && now.startedAt() < m_pending->openedAt)
                  now.refresh(); // the message may be newer than the list
              else if (state == LetterLoader::State::Complete && owner->policy().listsHandled()
                       && now.query().range.isDefault())
                  includeHandled(now);
              else if (state == LetterLoader::State::Complete)
                  reportMissing(owner);
          };
    m_search.start(this, search, take);
}

QCoro::Task<> LinkController::reportMissing(Session *session)
{
    const QPointer self(this);
    const quint64 number = m_linkNumber;
    const Pending pending = *std::exchange(m_pending, std::nullopt);
    const DeepLink &link = pending.link;
    const bool hasSeenAll = session->loader().hasWholeRange();
    const QString group = pending.searchResult ? pending.searchResult->group : link.group;
    const auto missing
        = co_await lookUpMissing(&session->journal(), session->broker(), link.queue, group, link.message);
    if (!self || number != m_linkNumber)
        co_return;
    QString fate
        = missing ? fatetexts::ofMissing(*missing, sentences::localTime) : sentences::ofError(missing.error()).what;
    if (missing && !missing->action && !hasSeenAll)
        fate = tr("It may be among the messages that could not be read.");
    const QString heading
        = pending.searchResult ? tr("The message was not found in %1.") : tr("The linked message was not found in %1.");
    Q_EMIT notified(Banner::Kind::Info, {heading.arg(visible(link.queue)), fate});
}

void LinkController::includeHandled(LetterLoader &loader)
{
    loader.setRange({.states = StateFilter::All});
    if (m_pending)
        m_pending->list = loader.query();
}

void LinkController::giveUp(const sentences::Message &message)
{
    m_pending.reset();
    Q_EMIT notified(Banner::Kind::Info, message);
}

} // namespace dlo
