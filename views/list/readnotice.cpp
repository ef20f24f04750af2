// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/list/readnotice.h"

#include "session/session.h"
#include "views/common/sentences.h"

#include <QAction>
#include <QLocale>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

ReadNotice::ReadNotice(QWidget *parent)
    : Banner(parent)
    , m_read(new QAction(tr("&Read them"), this))
{
    setObjectName(u"lettersReading"_s);
    m_read->setObjectName(u"lettersReadAllTheSame"_s);
    hide();
    connect(m_read, &QAction::triggered, this, [this] {
        if (m_session)
            m_session->loader().readAllTheSame();
    });
}

void ReadNotice::setSession(Session *session)
{
    if (m_session)
        m_session->loader().disconnect(this);
    m_session = session;
    m_told = 0;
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
        m_told = 0;
        return dismiss();
    }
    if (loader.state() != LetterLoader::State::Held)
        return tellUnseen();
    switch (loader.held()) {
    case LetterLoader::Held::Audited:
        return show(Kind::Info,
                    {tr("This broker writes down who reads messages, and when. Reading changes nothing else."),
                     tr("Once you agree, a list is read when you choose it, refresh it, or act on its letters.")},
                    m_read);
    case LetterLoader::Held::Received:
        return show(Kind::Warning,
                    {tr("This broker has no way to look without receiving: reading hides the messages from other "
                        "consumers for a moment and counts as a delivery of each."),
                     tr("They are given back at once. Once you agree, a list is read when you choose it, refresh it, "
                        "or act on its letters.")},
                    m_read);
    case LetterLoader::Held::Live:
        return show(
            Kind::Warning,
            {sentences::whyNot(Reason::LiveQueue), tr("Read them only if you know that they are dead letters.")},
            m_read);
    case LetterLoader::Held::UnknownRole:
        return show(Kind::Warning,
                    {tr("It could not be determined whether this is a dead-letter queue: its messages may be waiting "
                        "for a consumer."),
                     tr("Read them only if you know that they are dead letters.")},
                    m_read);
    case LetterLoader::Held::MovesLetters:
        return show(Kind::Warning,
                    {tr("This queue has a redrive policy of its own: a message that was received too often is moved on "
                        "to another queue, also by being read here."),
                     tr("Read them only if that may happen.")},
                    m_read);
    }
}

//! Closed by the person, it stays away until there is another figure.
void ReadNotice::tellUnseen()
{
    const qint64 unseen
        = m_session->loader().state() == LetterLoader::State::Complete ? m_session->loader().unseen().value_or(0) : 0;
    if (std::exchange(m_told, unseen) == unseen && unseen != 0)
        return;
    if (unseen <= 0)
        return dismiss();
    show(Kind::Info,
         {unseen == 1 ? tr("About 1 more lies in this queue that could not be seen.")
                      : tr("About %1 more lie in this queue that could not be seen.").arg(QLocale().toString(unseen)),
          tr("They are hidden while another consumer has them, or they wait behind another one of their group. Refresh "
             "later.")});
}

} // namespace dlo
