// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/shareddecisions.h"

#include "messages/diagnosis/cause/causekey.h"
#include "messages/groups/groupby.h"
#include "redrive/plan/planhead.h"
#include "triage/notes/decision.h"
#include "payload/masking/maskscan.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

// The subject of both is the topic.
constexpr auto teamBaseKind = "team-base"_L1;
constexpr auto teamConflictKind = "team-conflict"_L1;

QString topicOf(const DecisionRow &row)
{
    return QStringList{row.kind, QString::fromLatin1(QUrl::toPercentEncoding(row.queue)),
                       QString::fromLatin1(QUrl::toPercentEncoding(row.subject))}
        .join(u' ');
}

DecisionRow rowAbout(const QString &topic)
{
    const auto part = [&topic](int at) { return QUrl::fromPercentEncoding(topic.section(u' ', at, at).toLatin1()); };
    return {.kind = part(0), .queue = part(1), .subject = part(2)};
}

bool hasSecret(const QString &text)
{
    return !MaskScan::find(MaskRules::builtIn(), text).empty();
}

//! A patch has the name of a field apart from its value.
bool setsSecret(const Change &fix)
{
    static const QRegularExpression word(uR"([\w-]+)"_s);
    const QString text = QString::fromUtf8(fix.toJson());
    for (const auto &match : word.globalMatch(text)) {
        if (MaskRules::builtIn().ruleForName(match.captured(), u"a1b2c3d4e5f6"))
            return true;
    }
    return hasSecret(text);
}

//! The key of any other note is a value from a payload.
bool isSharedKind(const DecisionRow &row)
{
    if (row.kind == DecisionRow::noteKind)
        return row.noteId().by == GroupBy().id() && !hasSecret(QString::fromUtf8(row.noteId().key));
    return row.kind == DecisionRow::answerKind || (row.kind == DecisionRow::decisionKind && !hasSecret(row.subject));
}

//! A rule without any name, such as "/*", may cover every field.
bool namesMaskedField(const QString &text, const MaskRules &masks)
{
    static const QRegularExpression lastName(uR"(([\p{L}_][\w-]*)\P{L}*\z)"_s,
                                             QRegularExpression::UseUnicodePropertiesOption);
    return !text.isEmpty() && std::ranges::any_of(masks.paths() + masks.headers(), [&text](const QString &rule) {
        using enum QRegularExpression::PatternOption;
        const QString word = uR"(\b%1\b)"_s.arg(lastName.match(rule).captured(1));
        return text.contains(QRegularExpression(word, CaseInsensitiveOption | UseUnicodePropertiesOption));
    });
}

//! A colleague's decision is the team's already, whatever our \a masks are.
bool isPrivateDecision(const Decision &decision, const MaskRules &masks)
{
    const Change change = decision.head().change;
    const ChangeSpecification &fix = change.specification();
    const QString values = change.isNone() ? decision.filter : decision.filter + QString::fromUtf8(change.toJson());
    return (decision.by.isEmpty() && namesMaskedField(values, masks)) || !decision.unreadable.isEmpty()
        || (!decision.filter.isEmpty() && !decision.isFilterPlain) || fix.decrypted || fix.has<step::Payload>()
        || fix.has<step::Payloads>() || fix.has<step::Lookup>() || hasSecret(decision.filter)
        || (!change.isNone() && setsSecret(change));
}

//! A wait must stop colleagues too, so they get it for the whole cause.
Decision withoutPrivateFilter(Decision decision, const MaskRules &masks)
{
    if (decision.kind == Decision::Kind::Wait && isPrivateDecision(decision, masks)) {
        decision.filter.clear();
        decision.filterZone.clear();
    }
    return decision;
}

Decision decisionAt(Decision decision, const QString &broker, const QString &account)
{
    if (!decision.plan.isEmpty()) {
        PlanHead head = decision.head();
        head.broker = broker;
        decision.plan = planhead::write(head);
    }
    decision.broker = broker;
    decision.account = account;
    return decision;
}

//! Without what each review changes, so that two reviews are no conflict.
QJsonArray essenceOf(const QJsonArray &shared)
{
    QJsonArray essence;
    for (const auto &each : shared) {
        QJsonObject item = each.toObject();
        item.remove("by"_L1);
        if (item["kind"_L1] != storedName(Decision::Kind::Wait)) {
            item.remove("decidedAtMs"_L1);
            item.remove("dailyCounts"_L1);
        }
        essence += item;
    }
    return essence;
}

bool hasUnreadableDecision(const QString &topic, const QJsonArray &shared)
{
    return topic.startsWith(DecisionRow::decisionKind) && std::ranges::any_of(shared, [](const auto &each) {
               return !Decision::fromJson(each.toObject()).unreadable.isEmpty();
           });
}

bool isSubList(const QStringList &part, const QStringList &whole)
{
    return std::ranges::all_of(part, [&whole](const QString &each) { return whole.contains(each); });
}

QJsonObject objectIn(const DecisionRow &row)
{
    return QJsonDocument::fromJson(row.body).object();
}

} // namespace

struct SharedDecisions::Topic
{
    DecisionRows rows = {};
    QJsonObject base = {};
    QJsonObject conflict = {};
};

SharedDecisions::SharedDecisions(Member member, TeamAttachment attachment,
                                 const std::vector<teamjournal::Record> &records, MaskRules masks)
    : m_member(std::move(member))
    , m_attachment(std::move(attachment))
    , m_masks(std::move(masks))
{
    QHash<QString, bool> isOurs;
    for (const teamjournal::Record &record : records) {
        if (!isOurs.contains(record.broker))
            isOurs.insert(record.broker, m_attachment.broker.isSameAs(TeamBroker::fromString(record.broker)));
        if (isOurs.value(record.broker) && isSharedKind(rowAbout(record.topic)))
            m_records.insert(record.topic, record);
    }
}

QString SharedDecisions::source() const
{
    return m_member.id + u' ' + m_attachment.owner;
}

DecisionRow SharedDecisions::rowFor(const QString &topic, QLatin1StringView kind, const QJsonObject &body) const
{
    DecisionRow row = kind.isEmpty() ? rowAbout(topic) : DecisionRow{.kind = kind, .subject = topic};
    row.scope = topic.startsWith(DecisionRow::decisionKind) ? m_attachment.key : m_attachment.owner;
    row.body = QJsonDocument(body).toJson(QJsonDocument::Compact);
    return row;
}

QMap<QString, SharedDecisions::Topic> SharedDecisions::topicsIn(const DecisionRows &rows) const
{
    QMap<QString, Topic> topics;
    for (const DecisionRow &row : rows) {
        const bool isState = row.kind == teamBaseKind || row.kind == teamConflictKind;
        if (!isState && !isSharedKind(row))
            continue;
        const QString topic = isState ? row.subject : topicOf(row);
        const bool isDecision = topic.startsWith(DecisionRow::decisionKind);
        if (isDecision ? row.scope != m_attachment.key && !m_attachment.connections.contains(row.scope)
                       : row.scope != m_attachment.owner)
            continue;
        if (row.kind == teamConflictKind)
            topics[topic].conflict = objectIn(row);
        else if (const QJsonObject base = isState ? objectIn(row) : QJsonObject(); base["epoch"_L1] == m_member.epoch)
            topics[topic].base = base;
        else if (!isState && !(isDecision && m_attachment.broker.identity.contradicts(row.decision().account)))
            topics[topic].rows.push_back(row);
    }
    for (Topic &topic : topics)
        std::ranges::stable_sort(topic.rows, {}, &DecisionRow::position);
    return topics;
}

QJsonArray SharedDecisions::sharedForm(const DecisionRows &rows) const
{
    QJsonArray shared;
    for (const DecisionRow &row : rows) {
        if (row.kind != DecisionRow::decisionKind) {
            shared += objectIn(row);
        } else if (const Decision own = withoutPrivateFilter(row.decision(), m_masks);
                   !isPrivateDecision(own, m_masks)) {
            Decision decision = decisionAt(own, m_attachment.broker.address.section(u' ', 0, 0), {});
            decision.setConditions({});
            decision.runs.clear();
            decision.by = own.by.isEmpty() ? m_member.role : own.by;
            if (!shared.contains(decision.toJson()))
                shared += decision.toJson();
        }
    }
    return shared;
}

//! A review of ours still holds for a decision that covers no more than it did.
DecisionRows SharedDecisions::localForm(const QString &topic, const QJsonArray &shared, const DecisionRows &ours) const
{
    DecisionRows rows;
    for (const auto &each : shared)
        rows.push_back(rowFor(topic, {}, each.toObject()));
    if (!topic.startsWith(DecisionRow::decisionKind))
        return rows;
    for (DecisionRow &row : rows) {
        if (!row.decision().unreadable.isEmpty())
            continue;
        Decision theirs = decisionAt(row.decision(), m_attachment.key, m_attachment.broker.identity.toString());
        theirs.setConditions({});
        if (theirs.by == m_member.role)
            theirs.by.clear();
        for (const Decision &own : ours | std::views::transform(&DecisionRow::decision)) {
            if (!own.doesTheSameAs(theirs) || own.kind == Decision::Kind::Wait)
                continue;
            theirs.runs = own.runs;
            theirs.dailyCounts = own.dailyCounts;
            if (isSubList(theirs.eventTypes, own.eventTypes) && isSubList(theirs.groups, own.groups))
                theirs.setConditions(own.conditions());
        }
        row = DecisionRow::of(row.scope, row.queue, theirs);
    }
    // Our private decisions keep their places, but none goes before a colleague's wait.
    const auto isTheirWait = [](const DecisionRow &row) {
        const Decision decision = row.decision();
        return decision.kind == Decision::Kind::Wait && !decision.by.isEmpty();
    };
    const auto lastWait = std::ranges::find_last_if(rows, isTheirWait);
    std::ptrdiff_t earliest = lastWait.empty() ? 0 : lastWait.begin() - rows.begin() + 1;
    for (std::ptrdiff_t at = 0; const DecisionRow &own : ours) {
        if (own.decision().unreadable.isEmpty() && isPrivateDecision(own.decision(), m_masks)) {
            const std::ptrdiff_t place = std::clamp(at, earliest, std::ssize(rows));
            rows.insert(rows.begin() + place, own);
            earliest = place + 1;
        }
        ++at;
    }
    return rows;
}

//! Other connections to the broker lose their copy and its base, and so take the team's version.
void SharedDecisions::replace(DecisionRows &rows, const QString &topic, const DecisionRows &with) const
{
    const DecisionRow about = rowAbout(topic);
    std::erase_if(rows, [&](const DecisionRow &row) {
        if (row.scope != m_attachment.key && !m_attachment.connections.contains(row.scope))
            return false;
        if (row.kind == teamBaseKind)
            return row.subject == topic && row.scope != rowFor(topic, {}, {}).scope;
        return row.isAboutTheSameAs(about)
            && !(row.kind == DecisionRow::decisionKind
                 && m_attachment.broker.identity.contradicts(row.decision().account));
    });
    for (qint64 position = 0; const DecisionRow &row : with) {
        rows.push_back(row);
        rows.back().id.clear();
        rows.back().position = position++;
    }
}

void SharedDecisions::merge(DecisionRows &rows) const
{
    const QMap<QString, Topic> topics = topicsIn(rows);
    const auto put = [&rows](const DecisionRow &row) {
        std::erase_if(
            rows, [&row](const DecisionRow &other) { return other.scope == row.scope && other.isAboutTheSameAs(row); });
        rows.push_back(row);
    };
    for (const auto &[name, record] : m_records.asKeyValueRange()) {
        const Topic topic = topics.value(name);
        if (record.seq <= topic.base["seq"_L1].toInteger())
            continue;
        const QJsonArray theirs = record.body["items"_L1].toArray();
        const QJsonArray ours = essenceOf(sharedForm(topic.rows));
        const QJsonArray base = essenceOf(topic.base["items"_L1].toArray());
        const bool isEcho = record.body["source"_L1] == source() && record.body["epoch"_L1] == m_member.epoch;
        if (!isEcho && ours != essenceOf(theirs) && (base != essenceOf(theirs) || ours == base)) {
            DecisionRows merged = localForm(name, theirs, topic.rows);
            if (ours != base) {
                QJsonArray kept;
                for (qsizetype waits = 0; const DecisionRow &row : topic.rows) {
                    kept += QString::fromUtf8(row.body);
                    const Decision own = row.kind == DecisionRow::decisionKind
                        ? row.decision()
                        : Decision{.kind = Decision::Kind::Redrive};
                    if (own.kind == Decision::Kind::Wait && own.unreadable.isEmpty()
                        && !base.contains(essenceOf(sharedForm({row})).first()))
                        merged.insert(merged.begin() + waits++, row);
                }
                put(rowFor(name, teamConflictKind, {{"who"_L1, record.who}, {"ours"_L1, kept}, {"theirs"_L1, theirs}}));
            }
            replace(rows, name, merged);
        }
        put(rowFor(
            name, teamBaseKind,
            {{"epoch"_L1, m_member.epoch}, {"seq"_L1, record.seq}, {"who"_L1, record.who}, {"items"_L1, theirs}}));
    }
}

std::vector<SharedDecisions::Proposal> SharedDecisions::proposals(const DecisionRows &rows) const
{
    std::vector<Proposal> found;
    const QMap<QString, Topic> topics = topicsIn(rows);
    for (const auto &[name, topic] : topics.asKeyValueRange()) {
        const QJsonArray ours = sharedForm(topic.rows);
        const QJsonArray base = topic.base["items"_L1].toArray();
        if (essenceOf(ours) != essenceOf(base) && !hasUnreadableDecision(name, base))
            found.push_back({name, {{"items"_L1, ours}, {"source"_L1, source()}, {"epoch"_L1, m_member.epoch}}});
    }
    return found;
}

std::vector<TeamConflict> SharedDecisions::conflicts(const DecisionRows &rows) const
{
    std::vector<TeamConflict> found;
    if (!std::ranges::contains(rows, teamConflictKind, &DecisionRow::kind))
        return found;
    const QMap<QString, Topic> topics = topicsIn(rows);
    for (const auto &[name, topic] : topics.asKeyValueRange()) {
        if (topic.conflict.isEmpty())
            continue;
        const DecisionRow about = rowFor(name, {}, {});
        TeamConflict &conflict
            = found.emplace_back(TeamConflict{.connection = m_attachment.profile.id,
                                              .topic = name,
                                              .kind = about.kind,
                                              .queue = about.queue,
                                              .cause = about.kind == DecisionRow::noteKind
                                                  ? CauseKey::unversioned(QString::fromUtf8(about.noteId().key.mid(1)))
                                                  : about.subject,
                                              .who = topic.conflict["who"_L1].toString(),
                                              .theirs = localForm(name, topic.conflict["theirs"_L1].toArray(), {})});
        for (const auto &body : topic.conflict["ours"_L1].toArray())
            conflict.ours.emplace_back(about).body = body.toString().toUtf8();
    }
    return found;
}

void SharedDecisions::resolve(DecisionRows &rows, const QString &topic, bool keepsOurs) const
{
    for (const TeamConflict &conflict : conflicts(rows)) {
        if (conflict.topic != topic)
            continue;
        // Without our own Wait, which was put before theirs. Anything that the team has changed since stays.
        DecisionRows theirs = topicsIn(rows).value(topic).rows;
        std::erase_if(theirs, [&](const DecisionRow &row) {
            return row.kind == DecisionRow::decisionKind && row.decision().kind == Decision::Kind::Wait
                && std::ranges::contains(conflict.ours, row.body, &DecisionRow::body);
        });
        replace(rows, topic, keepsOurs ? conflict.ours : theirs);
        const DecisionRow mark = rowFor(topic, teamConflictKind, {});
        std::erase_if(
            rows, [&mark](const DecisionRow &row) { return row.scope == mark.scope && row.isAboutTheSameAs(mark); });
    }
}

QString SharedDecisions::authorOf(const DecisionRows &rows, const NoteId &note) const
{
    const DecisionRow wanted = rowFor(topicOf(DecisionRow::of({}, note, {})), teamBaseKind, {});
    for (const DecisionRow &row : rows) {
        if (row.scope == wanted.scope && row.isAboutTheSameAs(wanted) && objectIn(row)["who"_L1] != m_member.role)
            return objectIn(row)["who"_L1].toString();
    }
    return {};
}

} // namespace dlo
