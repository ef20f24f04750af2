// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/readnotice.h"

#include "session/session.h"
#include "views/common/namedparts.h"
#include "views/common/text/sentences.h"

#include <QAction>
#include <QLocale>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

ReadNotice::ReadNotice(QWidget *parent)
    : Banner(parent)
    , m_read(namedAction("lettersReadAllTheSame", tr("Read messa&ges"), this))
    , m_readAlways(namedAction("lettersReadAlways", tr("Always read on this connection"), this))
    , m_allowRenewal(namedAction("lettersAllowRenewal", tr("Allow renewal"), this))
{
    setObjectName(u"lettersReading"_s);
    connect(m_read, &QAction::triggered, this, [this] {
        if (m_session)
            m_session->loader().readAllTheSame();
    });
    connect(m_readAlways, &QAction::triggered, this, [this] {
        if (const auto saved = m_session ? m_session->rememberReadConsent() : Result<void>(); !saved)
            show(Kind::Error, sentences::ofError(saved.error()), m_read);
        else
            m_read->trigger();
    });
    connect(m_allowRenewal, &QAction::triggered, this, [this] {
        if (!m_session)
            return;
        m_session->writeLock().allowRenewal();
        m_session->loader().refresh();
    });
}

void ReadNotice::setSession(Session *session)
{
    if (m_session)
        m_session->loader().disconnect(this);
    m_session = session;
    m_told.clear();
    dismiss();
    if (session)
        connect(&session->loader(), &LetterLoader::changed, this, &ReadNotice::reflect);
    reflect();
}

void ReadNotice::reflect()
{
    if (!m_session)
        return;
    const LetterLoader &loader = m_session->loader();
    setClosable(loader.state() != LetterLoader::State::Held);
    if (loader.state() == LetterLoader::State::Loading) {
        m_told.clear();
        return dismiss();
    }
    if (loader.state() != LetterLoader::State::Held)
        return tellUnseen();
    QAction *always = m_session->hasReadConsent() || m_session->profile().temporary ? nullptr : m_readAlways;
    switch (loader.held()) {
    case LetterLoader::Held::NotRequested:
        return dismiss();
    case LetterLoader::Held::Audited:
        return show(Kind::Info,
                    {tr("This broker logs who reads messages and when. Reading has no other effect."),
                     tr("Once you confirm, a list is read whenever you select it, refresh it or act on its messages.")},
                    m_read, always);
    case LetterLoader::Held::Received:
        if (!loader.query().queue && m_session->policy().hasRouting())
            return show(Kind::Info, {tr("Select a DLQ to read its messages.")});
        return show(Kind::Warning,
                    {tr("This broker cannot peek at messages. Reading receives them, which briefly hides them from "
                        "other consumers and counts as a delivery of each."),
                     tr("They are released immediately. Once you confirm, a list is read whenever you select it, "
                        "refresh it or act on its messages.")},
                    m_read, always);
    case LetterLoader::Held::Risky:
        return showRefusal(loader.error());
    case LetterLoader::Held::Live:
        return show(Kind::Warning,
                    {sentences::whyNot(Reason::LiveQueue),
                     tr("Read these messages only if you know that they are dead letters.")},
                    m_read, m_mark);
    case LetterLoader::Held::UnknownRole:
        return show(Kind::Warning,
                    {tr("Could not determine whether this queue is a DLQ. Its messages may be waiting for a consumer."),
                     tr("Read these messages only if you know that they are dead letters.")},
                    m_read, m_mark);
    case LetterLoader::Held::MovesLetters:
        return show(Kind::Warning,
                    {tr("This queue has its own redrive policy: a message that exceeds the maximum receive count goes "
                        "to another queue. Reading here counts as a receive."),
                     tr("Reads stop before that count is reached. Receives by other clients count too.")},
                    m_read);
    }
}

void ReadNotice::showRefusal(const Error &error)
{
    QAction *read = error.deliveriesLeft ? nullptr : m_read;
    sentences::Message message = sentences::ofError(error);
    if (error.code != renewalNotAllowed)
        return show(Kind::Warning, message, read);
    message.next = renewalAdvice();
    if (read)
        message.next += u' ' + tr("Without renewal, you can read the queue only a few times.");
    show(Kind::Warning, message, m_allowRenewal, read);
}

QString ReadNotice::renewalAdvice()
{
    return tr("Renewal replaces a message near the limit with a copy at the end of this queue. Redrives and deletes "
              "stay locked.");
}

//! Once closed, it stays away until there is something else to say.
void ReadNotice::tellUnseen()
{
    const LetterLoader &loader = m_session->loader();
    const bool isComplete = loader.state() == LetterLoader::State::Complete;
    const Unreleased unreleased = isComplete ? loader.report().unreleased : Unreleased();
    const bool needsRenewal = isComplete && loader.unseen() > 0
        && loader.report().unseenReason == UnseenReason::DeliveryLimit && !m_session->writeLock().mayRenew();
    QStringList what;
    QStringList next;
    if (const qint64 unseen = isComplete ? loader.unseen().value_or(0) : 0; unseen > 0) {
        what += tr("About %Ln more message(s) in this queue could not be retrieved.", nullptr, int(unseen));
        next += sentences::ofUnseen(loader.report().unseenReason);
        if (needsRenewal)
            next += renewalAdvice();
    }
    if (const qint64 expired = isComplete ? loader.report().expired : 0; expired > 0)
        what += tr("Retention removed up to %Ln message(s) during the read.", nullptr, int(expired));
    if (unreleased.count > 0) {
        what += tr("%Ln message(s) could not be released. Other consumers have to wait up to %L1 s.", nullptr,
                   int(unreleased.count))
                    .arg(unreleased.hiddenFor.count());
        next += sentences::ofError(unreleased.error).what;
    }
    const RenewalReport renewals = isComplete ? loader.report().renewals : RenewalReport();
    if (renewals.renewed > 0)
        what += tr("%Ln message(s) near the delivery limit were replaced with a fresh copy at the end of the queue.",
                   nullptr, int(renewals.renewed));
    if (renewals.error)
        next += sentences::ofError(*renewals.error).what;
    if (renewals.saved > renewals.dropped) // LossNotice reports the dropped ones
        what += tr("%Ln message(s) were saved locally and can be restored from the trash.", nullptr,
                   int(renewals.saved));
    const bool isWarning = unreleased.count > 0 || renewals.error;
    const sentences::Message message{what.join(u' '), next.join(u' ')};
    const bool isNew = std::exchange(m_told, message.what + message.next) != message.what + message.next;
    if (what.isEmpty())
        dismiss();
    else if (isNew)
        show(isWarning ? Kind::Warning : Kind::Info, message, needsRenewal ? m_allowRenewal : nullptr);
}

} // namespace dlo
