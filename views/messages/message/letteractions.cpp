// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/letteractions.h"

#include "payload/masking/displaymask.h"
#include "base/core/job.h"
#include "redrive/plan/methodchoice.h"
#include "session/session.h"
#include "views/common/namedparts.h"
#include "views/common/windowactions.h"
#include "views/common/text/masktexts.h"
#include "views/common/text/runtexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/entrytexts.h"
#include "views/common/icons.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QLocale>
#include <QMenu>
#include <QMimeData>
#include <QShortcut>
#include <QWidget>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr auto reasonProperty = "dloReason";

QString firstOf(const QString &a, const QString &b)
{
    return a.isEmpty() ? b : a;
}
} // namespace

LetterActions::LetterActions(QObject *parent)
    : QObject(parent)
    , m_redrive(add("actionRedrive", "republish", tr("Redr&ive…"),
                    tr("Send the selected messages back to their consumers"), u"F9"_s))
    , m_replay(add("actionReplay", "replay", tr("&Replay…"), tr("Return the message to its queue without edits"),
                   u"Ctrl+Shift+R"_s))
    , m_replayElsewhere(add("actionReplayElsewhere", "replay-elsewhere", tr("Replay &to…"),
                            tr("Send the message unchanged to a different queue or partition"), u"Ctrl+Shift+T"_s))
    , m_edit(add("actionEdit", "edit", tr("&Edit payload"), tr("Go to the payload editor"), u"Ctrl+E"_s))
    , m_republish(add("actionRepublish", "republish", tr("Repu&blish…"),
                      tr("Publish the editor's content as a new message, then delete the original"), u"Ctrl+Return"_s))
    , m_delete(add("actionDelete", "delete", tr("&Delete…"),
                   tr("Delete the message from the DLQ and keep a record in the trash"), u"Ctrl+Shift+Del"_s))
    , m_resolve(add("actionResolve", "resolve", tr("Resolve unkno&wn outcome…"),
                    tr("Check the outcome of an earlier action on this message and complete it after confirmation"),
                    u"Ctrl+Shift+F"_s))
    , m_unfinished(add("actionUnfinished", "warning", tr("Unfinished a&ctions"),
                       tr("List and resolve actions with an unknown outcome"), u"Ctrl+Shift+O"_s))
    , m_revert(add("actionRevert", "revert", tr("Re&vert"), tr("Revert to the original payload"), u"Ctrl+Alt+Z"_s))
    , m_copyPayload(add("actionCopyPayload", "copy", tr("&Copy payload"),
                        tr("Copy the payload exactly as the broker returned it"), u"Ctrl+Shift+C"_s))
    , m_copyCurl(add("actionCopyCurl", "curl", tr("Copy as c&url"),
                     tr("Copy a request as a curl command, without the token"), u"Ctrl+Shift+U"_s))
    , m_copyAddress(add("actionCopyAddress", "address", tr("Copy &address"),
                        tr("Copy the queue, partition, consumer group and IDs"), u"Ctrl+Shift+A"_s))
    , m_healthyFile(add("actionHealthyFile", "open", tr("Compare with &healthy messages…"),
                        tr("Open a file of messages that the consumer accepts"), u"Ctrl+Shift+B"_s))
    , m_curlMenu(std::make_unique<QMenu>())
{
    m_republish->setShortcuts({QKeySequence(u"Ctrl+Return"_s), QKeySequence(u"Ctrl+Enter"_s)});
    const auto addCurl = [this](CurlOf what, const char *name, const QString &text) {
        m_curlMenu->addAction(text, this, [this, what] { copyCurlNow(what); })->setObjectName(name);
    };
    addCurl(CurlOf::Read, "actionCopyCurlRead", tr("&Read message"));
    addCurl(CurlOf::Replay, "actionCopyCurlReplay", tr("Re&play message"));
    addCurl(CurlOf::Remove, "actionCopyCurlRemove", tr("&Delete message"));
    addCurl(CurlOf::Push, "actionCopyCurlPush", tr("P&ublish payload"));
    m_copyCurl->setMenu(m_curlMenu.get());
    const std::pair<QAction *, RedriveAction> many[] = {
        {m_replay, RedriveAction::Replay}, {m_republish, RedriveAction::Republish}, {m_delete, RedriveAction::Remove}};
    for (const auto &[action, what] : many) {
        connect(action, &QAction::triggered, this, [this, what] {
            if (m_several)
                Q_EMIT severalRequested(what);
        });
    }
    connect(m_redrive, &QAction::triggered, this, &LetterActions::startRedrive);
    connect(m_copyPayload, &QAction::triggered, this, &LetterActions::copyPayloadNow);
    connect(m_copyCurl, &QAction::triggered, this, [this] { copyCurlNow(CurlOf::Read); });
    connect(m_copyAddress, &QAction::triggered, this, &LetterActions::copyAddressNow);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &LetterActions::update);
    update();
}

LetterActions::~LetterActions() = default;

QAction *LetterActions::add(const char *name, const char *icon, const QString &text, const QString &tip,
                            const QString &keys)
{
    QAction *action = iconAction(name, lineIcon(QLatin1StringView(icon)), text, QKeySequence(keys), this);
    action->setAutoRepeat(false); // a held key acts once
    action->setStatusTip(tip);
    return action;
}

QList<QAction *> LetterActions::all() const
{
    return {m_redrive, m_replay, m_replayElsewhere, m_edit,     m_republish,  m_delete,
            m_resolve, m_revert, m_copyPayload,     m_copyCurl, m_copyAddress};
}

void LetterActions::addTo(QWidget *widget)
{
    widget->addActions({m_redrive, m_edit, m_delete, m_resolve, m_revert, m_copyPayload, m_copyCurl, m_copyAddress});
    const std::pair<Qt::Key, QAction *> keys[] = {{Qt::Key_R, m_redrive},
                                                  {Qt::Key_E, m_edit},
                                                  {Qt::Key_X, m_delete},
                                                  {Qt::Key_Delete, m_delete},
                                                  {Qt::Key_U, m_resolve}};
    for (const auto &[key, action] : keys) {
        auto *shortcut = new QShortcut(key, widget);
        shortcut->setContext(Qt::WidgetShortcut);
        shortcut->setAutoRepeat(false);
        connect(shortcut, &QShortcut::activated, action, &QAction::trigger);
    }
}

void LetterActions::setSession(Session *session)
{
    if (m_session)
        m_session->disconnect(this);
    m_session = session;
    if (session) {
        connect(session, &Session::permissionsChanged, this, &LetterActions::update);
        connect(session, &Session::stateChanged, this, &LetterActions::update);
        connect(&session->redriver(), &Redriver::busyChanged, this, &LetterActions::update);
    }
    update();
}

void LetterActions::setState(const State &state)
{
    m_state = state;
    update();
}

void LetterActions::setSeveral(bool several)
{
    m_several = several;
    update();
}

QString LetterActions::whyDisabled(const QAction *action) const
{
    return action->property(reasonProperty).toString();
}

void LetterActions::setReason(QAction *action, const QString &reason)
{
    action->setProperty(reasonProperty, reason);
    WindowActions::permit(action, reason);
}

void LetterActions::update()
{
    updateWording();
    const DeadLetter *letter = m_state.letter ? &*m_state.letter : nullptr;
    const auto ask = [&](RedriveAction action) {
        const auto reason = m_session ? m_session->policy().may(action, letter).reason : Reason::NothingSelected;
        // What cannot be done to each of several, the question says.
        return m_several && m_session && reason == Reason::NothingSelected ? Reason::None : reason;
    };
    const auto say = [this](Reason reason) { return runtexts::whyNot(m_session, reason); };
    const auto noBody = letter && letter->bodyNotKept
        ? tr("The broker did not keep this message's payload and cannot replay it.")
        : QString();
    setReason(m_replay, firstOf(m_state.blocked, firstOf(say(ask(RedriveAction::Replay)), noBody)));
    setReason(m_delete, firstOf(m_state.blocked, say(ask(RedriveAction::Remove))));

    // Of several, the question lets the destination be chosen.
    const auto elsewhere = m_several ? Reason::SelectOne
        : m_session                  ? m_session->policy().mayReplayElsewhere(letter).reason
                                     : Reason::NothingSelected;
    setReason(m_replayElsewhere, firstOf(m_state.blocked, firstOf(say(elsewhere), noBody)));

    // An envelope can be sent as it is, but only after the person said so in the dialog.
    auto republish = ask(RedriveAction::Republish);
    if (republish == Reason::NotDecryptable)
        republish = Reason::None;
    setReason(m_republish, firstOf(m_state.blocked, firstOf(say(republish), m_state.republishBlocked)));
    setReason(m_redrive, whyDisabled(chosenRedrive()));
    updateCopying();
    updateOpenOutcomes();
    Q_EMIT changed();
}

QAction *LetterActions::chosenRedrive() const
{
    // A replay would move the envelope that the broker could not open.
    const bool needsKey = m_state.letter && m_state.letter->protection == Protection::DecryptedHere;
    return m_replay->isEnabled() && !needsKey && !m_state.edited && !m_state.hasEditedHeaders ? m_replay : m_republish;
}

void LetterActions::startRedrive()
{
    const auto &letter = m_state.letter;
    const bool avoidsReplay = letter && !m_several && m_session && m_republish->isEnabled()
        && letter->payload.size() <= largestOnThisThread
        && needsRepublish(*letter, RepublishRules::of(m_session->client()));
    (avoidsReplay ? m_republish : chosenRedrive())->trigger();
    if (m_several)
        Q_EMIT methodLeftOpen();
}

void LetterActions::updateWording()
{
    const bool marks = m_session && m_session->policy().marksHandled();
    for (QAction *action : {m_replay, m_replayElsewhere})
        action->setVisible(!m_session || m_session->policy().exists(Ability::Replay));
    m_copyCurl->setVisible(!m_session || !m_session->client() || m_session->curlExporter());
    m_delete->setText(marks ? tr("&Discard…") : tr("&Delete…"));
    m_delete->setStatusTip(marks ? tr("Mark the message as discarded; it stays on the broker")
                                 : tr("Delete the message from the DLQ and keep a record in the trash"));
    m_republish->setStatusTip(
        marks ? tr("Publish the editor's content as a new message, then mark the original as redriven")
              : tr("Publish the editor's content as a new message, then delete the original"));
}

void LetterActions::updateCopying()
{
    const auto none = m_several ? sentences::whyNot(Reason::SelectOne)
        : m_state.letter        ? QString()
                                : sentences::whyNot(Reason::NothingSelected);
    setReason(m_edit, none);
    setReason(m_healthyFile, none);
    setReason(m_copyAddress, none);
    const Reason noCurl = m_session && m_session->client() ? Reason::NotOfThisBroker : Reason::NotProbed;
    setReason(m_copyCurl,
              firstOf(none, m_session && m_session->curlExporter() ? QString() : sentences::whyNot(noCurl)));
    m_curlMenu->setEnabled(m_copyCurl->isEnabled());
    const auto masked = DisplayMask::active().isEmpty() ? QString() : masktexts::revealFirst();
    m_curlMenu->actions().constLast()->setEnabled(masked.isEmpty()); // the publish command holds payload and headers
    setReason(
        m_copyPayload,
        firstOf(none,
                m_state.letter && m_state.letter->payload.isPresent() ? masked : tr("The message has no payload.")));
    setReason(m_revert, firstOf(none, m_state.edited ? QString() : tr("The payload is unchanged.")));
}

void LetterActions::updateOpenOutcomes()
{
    const auto open = m_session ? m_session->policy().unfinished().size() : 0;
    m_unfinished->setText(open == 0 ? tr("Unfinished a&ctions")
                                    : tr("Unfinished a&ctions (%1)").arg(QLocale().toString(open)));
    setReason(m_unfinished, open == 0 ? tr("No action on this connection has an unknown outcome.") : QString());
    setReason(m_resolve,
              m_state.unresolved && m_state.letter ? entrytexts::whyNotFindOut(m_session, m_state.letter->key())
                                                   : tr("No action on this message has an unknown outcome."));
}

void LetterActions::copyPayloadNow() const
{
    if (!m_state.letter)
        return;
    const auto bytes = m_state.letter->payload.bytes();
    auto *data = new QMimeData; // the clipboard takes it
    data->setText(QString::fromUtf8(bytes));
    if (data->text().toUtf8() != bytes)
        data->setData(u"application/octet-stream"_s, bytes);
    QGuiApplication::clipboard()->setMimeData(data);
}

void LetterActions::copyCurlNow(CurlOf what) const
{
    if (m_state.letter && m_session && m_session->curlExporter())
        QGuiApplication::clipboard()->setText(m_session->curlExporter()->curl(what, *m_state.letter));
}

void LetterActions::copyAddressNow() const
{
    if (!m_state.letter)
        return;
    const auto &address = m_state.letter->address;
    QStringList lines;
    const auto add = [&lines](const QString &line, const QString &value) {
        if (!value.isEmpty())
            lines += line.arg(value);
    };
    add(tr("Queue: %1"), address.queue);
    add(tr("Partition: %1"), address.partition.value_or(QString()));
    add(tr("Partition ID: %1"), address.partitionId);
    add(tr("Consumer group: %1"), address.group);
    add(address.group.isEmpty() ? tr("Message: %1") : tr("Transaction ID: %1"), m_state.letter->name());
    add(tr("Dead letter ID: %1"), m_state.letter->rowId);
    QGuiApplication::clipboard()->setText(lines.join(u'\n'));
}

} // namespace dlo
