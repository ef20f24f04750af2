// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "alerts/alertrulestore.h"

#include "alerts/alertrulejson.h"
#include "storage/lockedfile.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int formatVersion = 1;
constexpr auto rulesName = "alert-rules"_L1;

Error storeError(ErrorKind kind, const QString &code, const QString &text)
{
    return {.kind = kind, .code = code, .serverText = text.left(Error::maxServerText)};
}

} // namespace

AlertRuleStore::AlertRuleStore(QString file, QObject *parent)
    : QObject(parent)
    , m_file(std::move(file))
{ }

Result<void> AlertRuleStore::load()
{
    m_sealed = false;
    auto read = this->read();
    if (read || read.error().kind == ErrorKind::Malformed)
        Q_EMIT changed();
    return read;
}

Result<void> AlertRuleStore::read()
{
    m_rules.clear();
    const LockedFile file(m_file, rulesName);
    const auto bytes = file.read(largestFile);
    if (!bytes) {
        m_sealed = true; // there may be something in it: nothing is written over it
        return fail(bytes.error());
    }
    if (!*bytes)
        return {};
    const auto keepAside = [&](const QString &code, LockedFile::Keep how = LockedFile::Keep::Move) {
        const auto aside = file.setAside(how);
        m_sealed = !aside;
        return aside ? fail(storeError(ErrorKind::Malformed, code, *aside)) : file.unreadable(m_file);
    };
    const auto document = (*bytes)->size() > largestFile ? QJsonDocument() : QJsonDocument::fromJson(**bytes);
    const auto rules = document["rules"_L1];
    const auto version = document["version"_L1].toInt(-1);
    if (document.isObject() && version > formatVersion)
        return keepAside(u"alert-rules-newer"_s);
    if (!document.isObject() || version < 1 || !rules.isArray())
        return keepAside(u"alert-rules-unreadable"_s);
    const auto array = rules.toArray();
    for (const auto &value : array) {
        const auto rule = alertrules::fromJson(value.toObject());
        if (rule && !find(rule->id) && qsizetype(m_rules.size()) < alertrules::mostRules)
            m_rules.push_back(*rule);
    }
    if (qsizetype(m_rules.size()) == array.size())
        return {};
    return keepAside(u"alert-rules-left-out"_s, LockedFile::Keep::Copy);
}

const AlertRule *AlertRuleStore::find(const QString &id) const
{
    const auto found = std::ranges::find(m_rules, id, &AlertRule::id);
    return found == m_rules.end() ? nullptr : &*found;
}

Result<void> AlertRuleStore::put(const AlertRule &rule)
{
    if (rule.id.isEmpty() || !alertrules::faults(rule).empty())
        return fail(storeError(ErrorKind::Rejected, u"alert-rule"_s, {}));
    if (!find(rule.id) && qsizetype(m_rules.size()) >= alertrules::mostRules)
        return fail(storeError(ErrorKind::Rejected, u"too-many-rules"_s, {}));
    return update([this, rule] {
        const auto found = std::ranges::find(m_rules, rule.id, &AlertRule::id);
        if (found == m_rules.end())
            m_rules.push_back(rule);
        else
            *found = rule;
    });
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
    auto saved = m_sealed || !QFileInfo::exists(m_file) ? Result<void>() : read();
    if (!saved && saved.error().kind == ErrorKind::Malformed && !m_sealed) {
        // Broken by somebody and kept aside: what was read before is all there is.
        if (saved.error().code != "alert-rules-left-out"_L1)
            m_rules = before;
        saved = {};
    }
    if (saved) {
        change();
        saved = save();
    }
    if (!saved)
        m_rules = before;
    file.unlock();
    if (saved)
        Q_EMIT changed();
    return saved;
}

Result<void> AlertRuleStore::save() const
{
    if (m_sealed)
        return fail(storeError(ErrorKind::Unavailable, u"alert-rules-unreadable"_s, m_file));
    QJsonArray rules;
    for (const auto &rule : m_rules)
        rules.append(alertrules::toJson(rule));
    const auto bytes = QJsonDocument(QJsonObject{{"version"_L1, formatVersion}, {"rules"_L1, rules}}).toJson();
    return LockedFile(m_file, rulesName).write(bytes);
}

} // namespace dlo
