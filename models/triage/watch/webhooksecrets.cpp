// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/webhooksecrets.h"

#include "monitoring/alerts/alertwebhook.h"
#include "session/secretstore.h"
#include "base/core/errorcode.h"

#include <QPointer>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

WebhookSecrets::WebhookSecrets(AlertRuleStore &rules, SecretStore &keychain, QObject *parent)
    : QObject(parent)
    , m_rules(rules)
    , m_keychain(keychain)
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, [this] { sync(); });
    connect(&rules, &AlertRuleStore::changed, this, &WebhookSecrets::syncSoon);
    syncSoon();
}

void WebhookSecrets::syncSoon()
{
    if (m_isSyncing)
        m_syncAgain = true;
    else
        m_next.start(0);
}

std::optional<WebhookTarget> WebhookSecrets::target(const AlertWebhook &webhook) const
{
    if (webhook.unsaved)
        return *webhook.unsaved;
    if (webhook.secretId.isEmpty())
        return alertwebhook::targetOf(webhook.url);
    const auto found = m_targets.constFind(webhook.secretId);
    return found == m_targets.cend() ? std::nullopt : std::optional(*found);
}

QCoro::Task<Result<void>> WebhookSecrets::put(AlertRule rule)
{
    const auto unsaved = std::exchange(rule.webhook.unsaved, nullptr);
    if (!unsaved) {
        using Target = AlertRuleStore::Target;
        co_return m_rules.put(rule, alertwebhook::isSaved(rule.webhook) ? Target::Keep : Target::Replace);
    }
    const QPointer self(this);
    const auto id = co_await store(*unsaved);
    if (!self || !id) {
        co_return fail({.kind = ErrorKind::Unavailable,
                        .code = ErrorCode::WebhookNotSaved,
                        .serverText = id ? QString() : id.error().serverText,
                        .component = Component::Keychain});
    }
    rule.webhook.secretId = *id;
    rule.webhook.host = alertwebhook::urlOf(*unsaved).host();
    rule.webhook.url.clear();
    const auto saved = m_rules.put(rule);
    if (!saved)
        std::ignore = co_await m_keychain.remove(*id);
    co_return saved;
}

//! Writes a new entry and reads it back.
QCoro::Task<Result<QString>> WebhookSecrets::store(WebhookTarget target)
{
    const QPointer self(this);
    const auto id = alertwebhook::newSecretId();
    const auto entry = alertwebhook::pack(target);
    const auto written = co_await m_keychain.write(id, entry);
    if (!self || !written)
        co_return fail(written.error_or(closedError()));
    const auto read = co_await m_keychain.read(id);
    if (!self)
        co_return fail(closedError());
    if (!read || read->reveal() != entry.reveal()) {
        std::ignore = co_await m_keychain.remove(id);
        co_return fail(read.error_or(Error{.kind = ErrorKind::Malformed, .component = Component::Keychain}));
    }
    m_targets.insert(id, target);
    co_return id;
}

QCoro::Task<std::optional<Error>> WebhookSecrets::syncRule(AlertRule rule)
{
    const QPointer self(this);
    const AlertWebhook &webhook = rule.webhook;
    if (webhook.secretId.isEmpty() && !webhook.url.isEmpty()) {
        const auto id = co_await store(alertwebhook::targetOf(webhook.url));
        if (self && id && m_rules.moveUrlToKeychain(rule.id, webhook.url, *id))
            co_return std::nullopt;
        if (self && id)
            std::ignore = co_await m_keychain.remove(*id);
        co_return Error{.kind = ErrorKind::Unavailable,
                        .code = ErrorCode::WebhookNotMigrated,
                        .serverText = rule.name,
                        .component = Component::Keychain};
    }
    if (target(webhook))
        co_return std::nullopt;
    const auto entry = co_await m_keychain.read(webhook.secretId);
    const auto read = entry.and_then(alertwebhook::unpack);
    if (!self || (!read && !webhook.enabled))
        co_return std::nullopt;
    if (!read) {
        co_return Error{.kind = read.error().kind,
                        .code = codeName(ErrorCode::WebhookUnreadable),
                        .serverText = rule.name,
                        .component = Component::Keychain};
    }
    m_targets.insert(webhook.secretId, *read);
    co_return std::nullopt;
}

QCoro::Task<void> WebhookSecrets::sync()
{
    const QPointer self(this);
    m_isSyncing = true;
    std::optional<Error> problem;
    // Reading comes first: a rule that cannot be migrated still works, one that cannot be read does not.
    auto rules = m_rules.rules();
    std::ranges::stable_partition(rules, [](const AlertRule &rule) { return rule.webhook.url.isEmpty(); });
    for (const auto &rule : rules) {
        const auto failed = co_await syncRule(rule);
        if (!self)
            co_return;
        if (!problem)
            problem = failed;
        if (failed && failed->kind == ErrorKind::Unavailable)
            co_return finishSync(problem, false); // a locked keychain would prompt for each rule
    }
    const QStringList unused = m_rules.unusedSecrets();
    for (const auto &id : unused) {
        if (!m_targets.contains(id)) { // a message may still be waiting for it
            const auto entry = co_await m_keychain.read(id);
            if (!self)
                co_return;
            if (const auto read = entry.and_then(alertwebhook::unpack))
                m_targets.insert(id, *read);
        }
        const auto removed = co_await m_keychain.remove(id);
        if (!self)
            co_return;
        if (!removed || !m_rules.forgetUnusedSecret(id))
            co_return finishSync(problem, false);
    }
    finishSync(problem, !problem);
}

void WebhookSecrets::finishSync(const std::optional<Error> &problem, bool isComplete)
{
    constexpr int mostDoublings = 4;
    m_isSyncing = false;
    m_failures = isComplete ? 0 : m_failures + 1;
    if (std::exchange(m_syncAgain, false))
        m_next.start(0);
    else if (!isComplete)
        m_next.start(m_firstRetry * (1 << std::min(m_failures - 1, mostDoublings)));
    const auto codeOf = [](const std::optional<Error> &error) { return error ? error->code.text() : QString(); };
    if (codeOf(std::exchange(m_problem, problem)) != codeOf(problem))
        Q_EMIT problemChanged();
    Q_EMIT synced();
}

} // namespace dlo
