// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/workspacesearch.h"

#include "triage/find/findsource.h"
#include "payload/masking/displaymask.h"
#include "session/brokerkey.h"
#include "triage/history/historydecoder.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"

namespace dlo {

namespace {

FindSource closedFindSource(const ConnectionProfile &profile)
{
    return {.profile = profile, .broker = brokerKey(profile), .masks = DisplayMask::activeFor(profile.id)};
}

FindSource findSourceOf(const Session &session)
{
    return {.profile = session.profile(),
            .broker = session.broker(),
            .client = session.isReady() ? session.client() : nullptr,
            .isConnecting = session.state() == Session::State::Connecting,
            .error = session.state() == Session::State::Failed ? session.error() : std::nullopt,
            .masks = DisplayMask::activeFor(session.profile().id),
            .index = &session.index(),
            .hasReadConsent = session.hasReadConsent()};
}

void setFindSources(MessageFinder *finder, Workspace &workspace)
{
    for (const ConnectionProfile &profile : workspace.profiles().profiles()) {
        if (const Session *session = workspace.session(profile.id))
            finder->setSource(findSourceOf(*session));
        else if (!profile.temporary)
            finder->setSource(closedFindSource(profile));
    }
}

} // namespace

std::unique_ptr<MessageFinder> searchWorkspace(Workspace &workspace, const FindQuery &query,
                                               std::function<QString(const Change &)> describeFix,
                                               std::shared_ptr<KeyRing> keys)
{
    const auto decoderFor = [&workspace, keys = std::move(keys)](const QString &broker, const QString &connection) {
        return historyDecoder(workspace, broker, connection, keys);
    };
    const MessageFinder::Options options{
        .history
        = {.decoderFor = decoderFor, .masksFor = DisplayMask::activeFor, .describeFix = std::move(describeFix)}};
    auto owner = std::make_unique<MessageFinder>(query, workspace.journal(), options);
    MessageFinder *finder = owner.get();

    const auto follow = [finder](Session *session) {
        QObject::connect(session, &Session::stateChanged, finder,
                         [finder, session] { finder->setSource(findSourceOf(*session)); });
        finder->setSource(findSourceOf(*session));
    };
    std::ranges::for_each(workspace.sessions(), follow);
    setFindSources(finder, workspace);
    QObject::connect(&workspace, &Workspace::sessionOpened, finder, follow);
    QObject::connect(&workspace, &Workspace::sessionClosing, finder, [finder](Session *session) {
        session->disconnect(finder);
        finder->setSource(closedFindSource(session->profile()));
    });
    QObject::connect(&DisplayMask::instance(), &DisplayMask::changed, finder,
                     [finder, &workspace] { setFindSources(finder, workspace); });
    QObject::connect(finder, &MessageFinder::retrying, &workspace, [&workspace] {
        for (Session *session : workspace.sessions()) {
            if (session->state() == Session::State::Failed)
                session->refresh();
        }
    });
    return owner;
}

} // namespace dlo
