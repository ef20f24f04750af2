// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/knowncauses.h"

#include "messages/diagnosis/cause/causekey.h"
#include "base/storage/lockedfile.h"

#include <QCryptographicHash>
#include <QDir>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int knownCausesVersion = 1;
constexpr qsizetype maxKnownCauses = 2 * FailureHistory::maxCauses; //!< of one queue or group

QString knownCauseHash(const DepthKey &key, const QString &cause = {})
{
    const QByteArray text = QStringList{key.first, key.second, cause}.join(QChar(0)).toUtf8();
    return QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).first(8).toHex());
}

std::optional<EpochMs> earliestFailure(const CauseHistory &cause, std::optional<EpochMs> known)
{
    return cause.arrivals.empty() ? known : std::min(cause.arrivals.front(), known.value_or(cause.arrivals.front()));
}

} // namespace

QString KnownCauses::fileFor(const QString &journalFile, const QString &broker)
{
    return QFileInfo(journalFile).absoluteDir().filePath(u"causes-%1.json"_s.arg(knownCauseHash({broker, {}})));
}

KnownCauses::KnownCauses(QString file)
    : m_file(std::move(file))
{
    if (!m_file.isEmpty())
        m_scopes = read(LockedFile(m_file, "causes"_L1)).value_or(Scopes());
    updateSignatureNeed();
}

void KnownCauses::updateSignatureNeed()
{
    const bool isNeeded = std::ranges::any_of(std::as_const(m_scopes), [](const Scope &scope) {
        return std::ranges::any_of(scope.causes, &Cause::mayBeSignature);
    });
    m_need = isNeeded ? needSignatures() : nullptr;
}

//! Empty if \a cause, whose name is unknown, is new.
std::optional<KnownCauses::Cause> KnownCauses::Scope::earlierCause(const DepthKey &key, const CauseHistory &cause,
                                                                   const CauseTrait &trait) const
{
    // Other samples, decoders or releases give the same messages another name.
    const bool wasRead = !cause.arrivals.empty() && cause.arrivals.front() <= lastFailure;
    for (const QString &alias : cause.aliases) {
        if (const auto found = causes.constFind(knownCauseHash(key, alias)); found != causes.cend()
            && (wasRead || cause.arrivals.empty() || !trait.dependsOnSamples || trait.signatures.contains(alias)))
            return *found;
    }
    const bool predatesFirstRead = trait.lastBrokerTime && *trait.lastBrokerTime <= baseline;
    if (cause.count == 0 || predatesFirstRead || (wasRead && trait.dependsOnSamples))
        return Cause();
    return std::nullopt;
}

void KnownCauses::learn(const DepthKey &key, FailureHistory &history, const CauseTraits &traits)
{
    const QString name = knownCauseHash(key);
    const QString queue = knownCauseHash({key.first, {}});
    const bool isFirstRead = !m_scopes.contains(name) && !m_scopes.contains(queue);
    const Scope before = m_scopes.value(name, {.baseline = m_scopes.value(queue).baseline});
    Scope scope = before;
    if (scope.causes.size() > maxKnownCauses)
        scope.causes.clear(); // those that still occur are added again
    for (CauseHistory &cause : history.causes) {
        if (cause.key.isEmpty())
            continue;
        const QString hash = knownCauseHash(key, CauseKey::versioned(cause.text));
        const auto earlier = isFirstRead || before.causes.contains(hash)
            ? before.causes.value(hash)
            : before.earlierCause(key, cause, traits.value(cause.text));
        cause.isJustDiscovered = !earlier;
        Cause &known = scope.causes[hash] = earlier.value_or(Cause{.discoveredAt = history.readAt});
        known.firstFailure = earliestFailure(cause, known.firstFailure);
        known.mayBeSignature = false;
        for (const QString &alias : m_need ? cause.aliases : QStringList()) {
            if (const auto stored = scope.causes.find(knownCauseHash(key, alias)); stored != scope.causes.end())
                stored->mayBeSignature = false;
        }
        if (!cause.arrivals.empty()) // a time in the future must not hide the causes that come before it
            scope.lastFailure = std::max(scope.lastFailure, std::min(cause.arrivals.back(), history.readAt));
    }
    if (isFirstRead)
        scope.baseline = scope.lastFailure;
    m_isModified = m_isModified || isFirstRead || scope != before;
    m_scopes.insert(name, scope);
    if (m_need)
        updateSignatureNeed();
}

void KnownCauses::annotate(const DepthKey &key, FailureHistory &history) const
{
    const Scope scope = m_scopes.value(knownCauseHash(key));
    for (CauseHistory &cause : history.causes) {
        const Cause known = scope.causes.value(knownCauseHash(key, CauseKey::versioned(cause.text)));
        cause.firstFailure = earliestFailure(cause, known.firstFailure);
        cause.discoveredAt = known.discoveredAt;
    }
}

void KnownCauses::save()
{
    if (!m_isModified || m_file.isEmpty())
        return;
    LockedFile file(m_file, "causes"_L1);
    auto merged = file.lock(std::chrono::milliseconds(500)) ? read(file) : std::nullopt;
    if (!merged)
        return;
    // The additions of others stay out of m_scopes, because this process may be the one that raises alerts.
    for (const auto &[name, scope] : std::as_const(m_scopes).asKeyValueRange()) {
        Scope &stored = (*merged)[name];
        stored.baseline = scope.baseline;
        stored.lastFailure = std::max(stored.lastFailure, scope.lastFailure);
        stored.causes.insert(scope.causes);
        if (stored.causes.size() > maxKnownCauses)
            stored.causes = scope.causes;
    }
    m_isModified = !file.write(toJson(*merged));
}

std::optional<KnownCauses::Scopes> KnownCauses::read(const LockedFile &file)
{
    const auto settings = file.readObject();
    const QJsonObject root = settings && *settings ? (*settings)->object() : QJsonObject();
    if (root["version"_L1].toInteger() > knownCausesVersion)
        return std::nullopt;
    const auto timeOf = [](const QJsonValue &value) {
        constexpr EpochMs year10000 = 253'402'300'800'000;
        const EpochMs time = value.toInteger();
        return time > 0 && time < year10000 ? std::optional(time) : std::nullopt;
    };
    Scopes scopes;
    const QJsonObject queues = root["queues"_L1].toObject();
    for (const QString &name : queues.keys()) {
        const QJsonValue stored = queues[name];
        if (!stored["causes"_L1].isObject())
            continue;
        Scope &scope = scopes[name];
        scope.baseline = timeOf(stored["baselineMs"_L1]).value_or(0);
        scope.lastFailure = timeOf(stored["lastFailureMs"_L1]).value_or(0);
        const QJsonObject causes = stored["causes"_L1].toObject();
        for (const QString &hash : causes.keys())
            scope.causes.insert(hash,
                                {timeOf(causes[hash]["firstFailureMs"_L1]), timeOf(causes[hash]["discoveredAtMs"_L1]),
                                 causes[hash]["mayBeSignature"_L1].toBool(true)});
    }
    return scopes;
}

QByteArray KnownCauses::toJson(const Scopes &scopes)
{
    const auto valueOf = [](std::optional<EpochMs> time) { return time ? QJsonValue(*time) : QJsonValue(); };
    QJsonObject queues;
    for (const auto &[name, scope] : scopes.asKeyValueRange()) {
        QJsonObject causes;
        for (const auto &[hash, cause] : scope.causes.asKeyValueRange())
            causes[hash] = QJsonObject{{u"firstFailureMs"_s, valueOf(cause.firstFailure)},
                                       {u"discoveredAtMs"_s, valueOf(cause.discoveredAt)},
                                       {u"mayBeSignature"_s, cause.mayBeSignature}};
        queues[name] = QJsonObject{
            {u"baselineMs"_s, scope.baseline}, {u"lastFailureMs"_s, scope.lastFailure}, {u"causes"_s, causes}};
    }
    return QJsonDocument(QJsonObject{{u"version"_s, knownCausesVersion}, {u"queues"_s, queues}})
        .toJson(QJsonDocument::Compact);
}

} // namespace dlo
