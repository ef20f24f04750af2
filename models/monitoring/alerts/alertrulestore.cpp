// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertrulestore.h"

#include "monitoring/alerts/alertrulejson.h"
#include "monitoring/alerts/alertwebhook.h"
#include "base/storage/lockedfile.h"
#include "base/core/errorcode.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <tuple>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int formatVersion = 2;
constexpr auto rulesName = "alert-rules"_L1;
constexpr auto leftOutCode = "alert-rules-left-out"_L1;

Error storeError(ErrorKind kind, const ErrorId &code, const QString &text)
{
    return {
        .kind = kind, .code = code, .serverText = text.left(Error::maxServerText), .component = Component::Settings};
}

} // namespace

AlertRuleStore::AlertRuleStore(QString file, QObject *parent)
    : QObject(parent)
    , m_file(std::move(file))
{ }

Result<void> AlertRuleStore::load()
{
    auto read = this->read();
    Q_EMIT changed();
    return read;
}

Result<void> AlertRuleStore::read()
{
    m_rules.clear();
    m_unusedSecrets.clear();
    m_unknownSettings.clear();
    const LockedFile file(m_file, rulesName);
    const auto stored = file.readObject(largestFile);
    if (!stored)
        return fail(stored.error());
    if (!*stored)
        return {};
    const SettingsObject &content = **stored;
    const auto version = content.object()["version"_L1].toInt(-1);
    if (version > formatVersion)
        return fail(storeError(ErrorKind::Malformed, ErrorCode::AlertRulesNewer, m_file));
    if (version < 1)
        return file.unreadable(content.fault(tr("Expected a “version” number."), "version"_L1));
    const auto rules = content.list("rules"_L1);
    if (!rules)
        return file.unreadable(rules.error());
    const auto unused = content.object()["unusedSecrets"_L1].toArray();
    for (const auto &value : unused) {
        if (alertwebhook::isSecretId(value.toString()))
            m_unusedSecrets.append(value.toString());
    }
    if (const QString unknown
        = SettingsObject::unknownMembers(content.object().keys(), {u"version"_s, u"rules"_s, u"unusedSecrets"_s});
        !unknown.isEmpty())
        m_unknownSettings += content.fault(unknown, {}).sentence();
    if (const auto duplicate = content.duplicateMember())
        m_unknownSettings += duplicate->sentence();
    std::optional<FileFault> skipped;
    for (qsizetype i = 0; i < rules->size(); ++i) {
        const auto rule = alertrules::fromJson(rules->at(i).toObject());
        QString why;
        if (!rule)
            why = tr("This rule has a missing or invalid value.");
        else if (find(rule->id))
            why = tr("An earlier rule has the same “id”.");
        else if (qsizetype(m_rules.size()) >= alertrules::mostRules)
            why = tr("There are more than %1 rules.").arg(alertrules::mostRules);
        else
            m_rules.push_back(*rule);
        if (const QString unknown = alertrules::unknownSettings(rules->at(i).toObject());
            !unknown.isEmpty() && why.isEmpty())
            m_unknownSettings += content.fault(unknown, "rules"_L1, i).sentence();
        if (!skipped && !why.isEmpty())
            skipped = content.fault(why, "rules"_L1, i);
    }
    if (!skipped)
        return {};
    // The next save writes only the rules that were read.
    const auto copy = file.backUp(content.text());
    if (!copy)
        return file.unreadable(skipped->sentence());
    return fail(storeError(ErrorKind::Malformed, leftOutCode, *copy + u'\n' + skipped->sentence()));
}

const AlertRule *AlertRuleStore::find(const QString &id) const
{
    const auto found = std::ranges::find(m_rules, id, &AlertRule::id);
    return found == m_rules.end() ? nullptr : &*found;
}

Result<void> AlertRuleStore::put(const AlertRule &rule, Target target)
{
    if (rule.id.isEmpty() || rule.webhook.unsaved || !alertrules::faults(rule).empty())
        return fail(storeError(ErrorKind::Rejected, ErrorCode::AlertRule, {}));
    if (!find(rule.id) && qsizetype(m_rules.size()) >= alertrules::mostRules)
        return fail(storeError(ErrorKind::Rejected, ErrorCode::TooManyRules, {}));
    return update([this, rule, target] {
        const auto found = std::ranges::find(m_rules, rule.id, &AlertRule::id);
        if (found == m_rules.end())
            return m_rules.push_back(rule);
        const auto stored = std::exchange(*found, rule).webhook;
        if (target == Target::Keep && alertwebhook::isSaved(stored)) {
            found->webhook.secretId = stored.secretId;
            found->webhook.host = stored.host;
            found->webhook.url = stored.url;
        }
    });
}

Result<void> AlertRuleStore::moveUrlToKeychain(const QString &id, const QUrl &url, const QString &secretId)
{
    return update([this, id, url, secretId] {
        const auto found = std::ranges::find(m_rules, id, &AlertRule::id);
        if (found == m_rules.end() || found->webhook.url != url)
            return m_unusedSecrets.append(secretId);
        found->webhook.secretId = secretId;
        found->webhook.host = url.host();
        found->webhook.url.clear();
    });
}

Result<void> AlertRuleStore::forgetUnusedSecret(const QString &secretId)
{
    return update([this, secretId] { m_unusedSecrets.removeAll(secretId); });
}

Result<void> AlertRuleStore::remove(const QString &id)
{
    return update(
        [this, removed = id] { std::erase_if(m_rules, [&](const AlertRule &rule) { return rule.id == removed; }); });
}

//! Another window may have written since the file was read: its changes stay.
Result<void> AlertRuleStore::update(const std::function<void()> &change)
{
    LockedFile file(m_file, rulesName);
    if (auto locked = file.lock(lockWait); !locked)
        return locked;
    const auto before = m_rules;
    const auto unusedBefore = m_unusedSecrets;
    auto saved = mayExist(m_file) ? read() : Result<void>();
    if (!saved && saved.error().code == leftOutCode)
        saved = {};
    const auto stored = m_rules;
    if (saved) {
        change();
        for (const auto &rule : stored) {
            if (!rule.webhook.secretId.isEmpty())
                m_unusedSecrets.append(rule.webhook.secretId);
        }
        for (const auto &rule : m_rules)
            m_unusedSecrets.removeAll(rule.webhook.secretId);
        saved = save();
    }
    if (saved) {
        const auto urlOf = [](const AlertRule &rule) { return rule.webhook.url; };
        for (const auto &rule : stored) {
            if (!rule.webhook.url.isEmpty() && !std::ranges::contains(m_rules, rule.webhook.url, urlOf))
                eraseFromBackups(rule.webhook.url);
        }
    } else {
        m_rules = before;
        m_unusedSecrets = unusedBefore;
    }
    file.unlock();
    if (saved)
        Q_EMIT changed();
    return saved;
}

Result<void> AlertRuleStore::save() const
{
    QJsonArray rules;
    for (const auto &rule : m_rules)
        rules.append(alertrules::toJson(rule));
    QJsonObject object{{"version"_L1, formatVersion}, {"rules"_L1, rules}};
    if (!m_unusedSecrets.isEmpty())
        object["unusedSecrets"_L1] = QJsonArray::fromStringList(m_unusedSecrets);
    return LockedFile(m_file, rulesName).write(QJsonDocument(object).toJson(), FileAccess::Owner);
}

//! By text, because a backup need not be valid JSON. URLs of rules that exist only there stay.
void AlertRuleStore::eraseFromBackups(const QUrl &url) const
{
    const QFileInfo file(m_file);
    const auto backups = file.dir().entryInfoList({file.fileName() + ".unreadable-*"_L1}, QDir::Files);
    for (const auto &each : backups) {
        const LockedFile backup(each.filePath(), rulesName);
        const auto bytes = backup.read(largestFile);
        if (!bytes || !*bytes || (*bytes)->size() > largestFile)
            continue;
        QByteArray erased = **bytes;
        for (const auto &form : {url.toEncoded(), url.toString().toUtf8()})
            erased.replace(QByteArray('"' + form + '"'), QByteArray("\"\""));
        if (erased != **bytes)
            std::ignore = backup.write(erased, FileAccess::Owner); // the rules are saved either way
    }
}

} // namespace dlo
