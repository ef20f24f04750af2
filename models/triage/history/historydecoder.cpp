// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/history/historydecoder.h"

#include "payload/chain/queuedecoders.h"
#include "session/brokerkey.h"
#include "session/profilestore.h"
#include "session/schemastore.h"
#include "triage/workspace/workspace.h"

namespace dlo {

MessageDecoder offlineDecoder(const QString &journalFile, const QString &broker, const ConnectionProfile *profile,
                              std::shared_ptr<KeyRing> keys)
{
    const FailureRules failures = profile ? FailureRules::fromOptions(profile->options) : FailureRules();
    return MessageDecoder({.failures = failures.keepsFailureData() ? std::nullopt : std::optional(failures),
                           .decoders = std::make_shared<QueueDecoders>(
                               journalFile, profile ? brokerKey(*profile) : broker, std::move(keys),
                               profile ? SchemaStore::filesOf(journalFile, {profile->id}) : nullptr)});
}

MessageDecoder historyDecoder(Workspace &workspace, const QString &broker, const QString &connection,
                              std::shared_ptr<KeyRing> keys)
{
    std::vector<Session *> sessions = workspace.sessions();
    sessions.insert(sessions.begin(), workspace.session(connection));
    for (const Session *session : sessions) {
        if (session && session->isReady() && session->broker() == broker)
            return MessageDecoder::of(session->client());
    }
    return offlineDecoder(workspace.journal().file(), broker, workspace.profiles().find(connection), std::move(keys));
}

} // namespace dlo
