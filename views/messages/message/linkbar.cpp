// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/linkbar.h"

#include "payload/masking/displaymask.h"
#include "redrive/republishrules.h"
#include "session/session.h"
#include "views/common/icons.h"
#include "views/messages/message/currentletter.h"
#include "views/common/text/visibletext.h"

#include <QDesktopServices>

using namespace Qt::StringLiterals;

namespace dlo {

LinkBar::LinkBar(QWidget *parent)
    : QToolBar(parent)
{
    setObjectName("linkBar"_L1);
    setAccessibleName(tr("Links for this message"));
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setIconSize({14, 14});
    for (qsizetype number = 0; number < LinkTemplate::mostTemplates; ++number) {
        QAction *link = addAction(lineIcon(u"open-link"_s), QString());
        widgetForAction(link)->setFocusPolicy(Qt::StrongFocus);
        connect(link, &QAction::triggered, this, [link] {
            if (const QUrl url = link->data().toUrl(); url.isValid())
                QDesktopServices::openUrl(url);
        });
        m_links.append(link);
    }
    showLinks({});
}

void LinkBar::showLetter(const CurrentLetter &current)
{
    const Session *session = current.session();
    const QString text = session && current.shown() ? session->profile().options.value(linksOption) : QString();
    if (text.isEmpty()) {
        m_job.cancel();
        return showLinks({});
    }
    // The buttons stay until the new links are known, so that they do not flicker, but lead nowhere.
    for (QAction *link : std::as_const(m_links)) {
        link->setData({});
        link->setToolTip({});
    }
    const auto work = [text, letter = current.whole(), masks = DisplayMask::activeFor(current.connection()),
                       decoder = session->letters().decoder()](const std::atomic_bool & /*cancelled*/) {
        return std::optional(messageLinks(LinkTemplate::listOf(text), letter, masks, decoder));
    };
    m_job.start(this, work, [this](const std::vector<MessageLink> &links) { showLinks(links); });
}

void LinkBar::showLinks(const std::vector<MessageLink> &links)
{
    constexpr qsizetype longestTip = 160;
    for (size_t at = 0; QAction * action : std::as_const(m_links)) {
        const MessageLink link = at < links.size() ? links[at++] : MessageLink();
        const QString address = QString::fromLatin1(link.url.toEncoded()); // which leaves no markup in it
        action->setText(visible(link.name).replace(u'&', "&&"_L1));
        action->setData(link.url);
        action->setToolTip(address.size() > longestTip ? address.left(longestTip) + u'…' : address);
        action->setVisible(!link.name.isEmpty());
        widgetForAction(action)->setAccessibleDescription(tr("Opens %1 in the browser").arg(link.url.host()));
    }
    setVisible(!links.empty());
}

} // namespace dlo
