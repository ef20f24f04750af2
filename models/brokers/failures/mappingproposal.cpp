// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/mappingproposal.h"

#include "brokers/failures/retrystate.h"
#include "brokers/jsonread.h"
#include "base/json/jsonpointer.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <map>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! In the order of a proposal's lines.
enum class Role : std::uint8_t
{
    Original,
    Key,
    Headers,
    Error,
    Type,
    StackTrace,
    Time,
    Attempts,
    Retries,
    Source,
    Partition,
    Offset,
    Group,
    Exchange,
    RoutingKey,
};

struct RoleNames
{
    const char *field; //!< of a mapping
    const char *pattern; //!< for a name in lower case, without separators and without its qualifiers
};

//! In the order of Role.
constexpr std::array<RoleNames, 15> roleNames{{
    {"original",
     "(message|msg|record|event)?(value|payload|message|msg|body|data|event|record|content|request|job)(json|base64|"
     "b64)?|"},
    {"key", "(message|record)?key"},
    {"headers", "(message|record)?(headers|attributes)"},
    {"error", "(error|err|exception|failure)(message|msg|text|reason|details?|description)?|reason|cause"},
    {"type", "(error|exception|failure)(type|class|name|code)"},
    {"stack-trace", "(error|exception)?(stack|stacktrace|traceback|backtrace)"},
    {"time", "(error|failure|dead.*ed)?(at|time|timestamp)"},
    {"attempts", "attempts?(count)?|deliverycount"},
    {"retries", "retries|retrycount"},
    {"source-queue", "(topic|queue)(name|url|arn)?"},
    {"partition", "partition"},
    {"offset", "offset"},
    {"group", "(consumer)?group(id)?"},
    {"exchange", "exchange(name)?"},
    {"routing-key", "routingkey"},
}};

struct Candidate
{
    QString source = {};
    bool isQualified = false; //!< its name says "original", "source", "failed" or the like
    jsonread::JsonValue value = {};
};
using Candidates = std::map<Role, Candidate>;

std::optional<std::pair<Role, bool>> roleOfName(QString name)
{
    static const QRegularExpression qualifiers(
        u"^(x|kafka|last)*((?:dlq|dlt|deadletter(?!ed)|failed|original|origin|orig|source|src|raw)*)(.*)$"_s);
    static const auto patterns = [] {
        std::vector<QRegularExpression> all;
        all.reserve(roleNames.size());
        for (const RoleNames &each : roleNames)
            all.emplace_back(QRegularExpression::anchoredPattern(QString::fromLatin1(each.pattern)));
        return all;
    }();
    name = name.removeIf([](QChar c) { return !c.isLetterOrNumber(); }).toLower();
    const auto parts = qualifiers.match(name);
    const QString rest = parts.captured(3);
    if (rest.isEmpty() && name != u"original" && name != u"raw")
        return std::nullopt;
    for (size_t role = 0; role < patterns.size(); ++role) {
        if (rest.contains(patterns[role]))
            return std::pair(Role(role), parts.capturedLength(2) > 0);
    }
    return std::nullopt;
}

void addCandidate(Candidates &found, Role role, Candidate candidate)
{
    const auto known = found.find(role);
    if (known == found.end() || (candidate.isQualified && !known->second.isQualified))
        found[role] = std::move(candidate);
}

void readErrorObject(Candidates &found, const Candidate &error)
{
    for (const auto &[name, value] : jsonread::JsonMembers(error.value).inOrder()) {
        const Candidate inner{error.source + jsonpointer::step(name), error.isQualified, value};
        if (QStringList{u"message"_s, u"msg"_s, u"reason"_s}.contains(name, Qt::CaseInsensitive))
            found[Role::Error] = inner;
        else if (QStringList{u"name"_s, u"type"_s, u"class"_s}.contains(name, Qt::CaseInsensitive))
            addCandidate(found, Role::Type, inner);
        else if (const auto role = roleOfName(name); role && role->first >= Role::StackTrace)
            addCandidate(found, role->first, inner);
    }
}

//! A client library's whole record, and not the payload itself.
bool isReceivedRecord(const jsonread::JsonValue &value)
{
    const jsonread::JsonMembers members(value);
    const auto has = [&members](const char *name) { return members.has(name); };
    return (has("value") && (has("offset") || (has("key") && has("headers")))) || (has("Value") && has("Offset"))
        || (has("content") && has("fields") && has("properties")) || (has("Body") && has("ReceiptHandle"))
        || (has("body") && has("receiptHandle"));
}

//! Returns how many members have no role.
int readMembers(Candidates &found, const QString &pointer, const jsonread::JsonValue &object, bool isQualified)
{
    static const QRegularExpression metadata(
        u"^(meta(data)?|properties|fields|context|source|origin|dlq.*|failure.+|error.+)$"_s,
        QRegularExpression::CaseInsensitiveOption);
    int others = 0;
    for (const auto &[name, value] : jsonread::JsonMembers(object).inOrder()) {
        const auto role = roleOfName(name);
        const Candidate member{pointer + jsonpointer::step(name), isQualified || (role && role->second), value};
        if (role && role->first == Role::Original && pointer.isEmpty() && isReceivedRecord(value))
            readMembers(found, member.source, value, true);
        else if (role && role->first == Role::Original && !pointer.isEmpty() && !isQualified)
            addCandidate(found, Role::Error, member); // the "message" of metadata
        else if (role && (!value.isNull() || role->first == Role::Key))
            addCandidate(found, role->first, member);
        else if (!role && pointer.count(u'/') < 2 && value.isObject() && name.contains(metadata))
            readMembers(found, member.source, value, false);
        else
            ++others;
    }
    return others;
}

bool holdsBase64(const Candidate &original)
{
    QByteArray text = original.value.toBytes().value_or(QByteArray());
    text.removeIf([](char c) { return c == '\n' || c == '\r'; });
    constexpr qsizetype shortest = 16;
    const auto decoded = QByteArray::fromBase64Encoding(text, QByteArray::AbortOnBase64DecodingErrors);
    return decoded && text.size() % 4 == 0
        && (original.source.endsWith(u"64") || decoded.decoded.startsWith("{\"") || text.size() >= shortest);
}

//! Most short words are valid Base64 too, but they have no padding and do not decode to text.
bool isBase64Word(const jsonread::JsonValue &value)
{
    const QByteArray text = value.toBytes().value_or(QByteArray());
    const auto decoded = QByteArray::fromBase64Encoding(text, QByteArray::AbortOnBase64DecodingErrors);
    const auto isPrintable = [](char c) { return c >= ' ' && c <= '~'; };
    return decoded && !text.isEmpty() && text.size() % 4 == 0
        && (text.endsWith('=') || std::ranges::all_of(decoded.decoded, isPrintable));
}

bool hasBase64Values(const jsonread::JsonValue &headers)
{
    std::vector<jsonread::JsonValue> values;
    for (const auto &[name, value] : jsonread::JsonMembers(headers).inOrder())
        values.push_back(value);
    for (const jsonread::JsonValue &header : headers.elements()) {
        const jsonread::JsonMembers members(header);
        const auto pair = header.elements();
        values.push_back(pair.empty() ? members.value(members.has("Value") ? "Value" : "value") : pair.back());
    }
    return !values.empty() && std::ranges::all_of(values, isBase64Word);
}

//! An ordinary event may have "data" and "reason" too, so it takes more than two names.
bool isFailureRecord(const Candidates &found, int otherMembers)
{
    const auto original = found.find(Role::Original);
    const auto error = found.find(Role::Error);
    if (original == found.end() || (error == found.end() && !found.contains(Role::StackTrace)))
        return false;
    const jsonread::JsonValue &value = original->second.value;
    const QByteArray text = value.toBytes().value_or(value.raw().toByteArray());
    if (original->second.isQualified)
        return true;
    if (!text.startsWith('{') && !text.startsWith('[') && !holdsBase64(original->second))
        return false;
    static const QRegularExpression errorWord(u"err|exception|fail"_s, QRegularExpression::CaseInsensitiveOption);
    const auto evidence
        = std::ranges::count_if(std::array{Role::StackTrace, Role::Attempts, Role::Retries, Role::Source, Role::Offset},
                                [&found](Role role) { return found.contains(role); });
    const bool namesError
        = error == found.end() || error->second.isQualified || error->second.source.contains(errorWord);
    return evidence + (namesError ? 1 : 0) + (namesError && otherMembers == 0 ? 1 : 0) >= 2;
}

QString mappingLine(Role role, const Candidate &candidate)
{
    return QLatin1StringView(roleNames.at(size_t(role)).field) + " = "_L1 + candidate.source;
}

QStringList linesForBody(const DeadLetter &letter)
{
    const QByteArrayView payload = letter.payload.view().trimmed();
    if (!payload.startsWith('{') || letter.protection != Protection::Plain)
        return {};
    const auto json = jsonread::JsonAnswer::read(payload.toByteArray());
    Candidates found;
    if (!json || !isFailureRecord(found, readMembers(found, {}, json->root(), false)))
        return {};
    if (const auto error = found.find(Role::Error); error != found.end())
        readErrorObject(found, Candidate(error->second));
    for (const Role role : letter.isLogRecord() ? QList{Role::Exchange, Role::RoutingKey}
                                                : QList{Role::Key, Role::Partition, Role::Offset})
        found.erase(role);
    const bool isBase64 = holdsBase64(found[Role::Original]);
    QStringList lines;
    for (const auto &[role, candidate] : found) {
        lines += mappingLine(role, candidate);
        if (isBase64 && role == Role::Original)
            lines += u"encoding = base64"_s;
        else if (isBase64 && role == Role::Key && isBase64Word(candidate.value))
            lines += u"key-encoding = base64"_s;
        else if (isBase64 && role == Role::Headers && hasBase64Values(candidate.value))
            lines += u"header-encoding = base64"_s;
    }
    return lines;
}

bool wasRejected(const Failure &failure)
{
    return std::ranges::any_of(failure.history, &DeadLettering::isFailure);
}

//! The broker or a known framework has dead-lettered this very body, so it is no team's wrapper.
bool hasKnownBody(const DeadLetter &letter, const Failure &failure)
{
    if (failure.wrapped || failure.lacksOriginal || !failure.task.isEmpty() || wasRejected(failure))
        return true;
    return !failure.error.isEmpty() && failure.history.empty()
        && !FailureRules().read(letter.headers, {}).error.isEmpty();
}

//! Drops what is known without a mapping, and what means nothing without the rest.
void keepUnread(Candidates &found, const DeadLetter &letter, const Failure &failure, bool hasKey)
{
    const bool hasReason = !failure.error.isEmpty() && failure.history.empty();
    const bool hasSource = !letter.sourceQueue.isEmpty();
    std::erase_if(found, [&](const auto &each) {
        switch (each.first) {
        case Role::Error:
        case Role::Type:
        case Role::StackTrace:
            return hasReason;
        case Role::Source:
            return !each.second.isQualified || hasSource;
        case Role::Partition:
        case Role::Offset:
        case Role::Group:
            return !each.second.isQualified || !letter.isLogRecord() || failure.position.has_value();
        case Role::Exchange:
        case Role::RoutingKey:
            return !each.second.isQualified || letter.isLogRecord() || failure.route || wasRejected(failure);
        case Role::Key:
            return !each.second.isQualified || !letter.isLogRecord() || hasKey;
        default:
            return true;
        }
    });
    const auto keyRow = std::ranges::find(letter.headers, u"record.key"_s, &Header::name);
    const bool isKeyedByPartition = keyRow != letter.headers.end() && failure.position && failure.position->partition
        && keyRow->value == QByteArray::number(*failure.position->partition);
    if (!found.contains(Role::RoutingKey))
        found.erase(Role::Exchange);
    if (!found.contains(Role::Source) && !found.contains(Role::Partition) && !isKeyedByPartition)
        found.erase(Role::Key);
}

MappingProposal proposalForHeaders(const DeadLetter &letter, const Failure &failure, const FailureRules &rules)
{
    Candidates found;
    for (const Header &header : letter.headers) {
        const auto role = header.value ? roleOfName(header.name) : std::nullopt;
        if (role && !failure.strippedHeaders.contains(header.name))
            addCandidate(found, role->first, {header.name, role->second});
    }
    keepUnread(found, letter, failure, rules.originalKey(letter.headers).has_value());
    MappingProposal proposal{.changesCopy = found.contains(Role::Key) || found.contains(Role::Source)
                                 || found.contains(Role::Partition) || found.contains(Role::RoutingKey)};
    QStringList stripped;
    for (const auto &[role, candidate] : found) {
        proposal.lines += mappingLine(role, candidate);
        stripped += candidate.source;
    }
    const auto copied = failures::withRetryStateReset(letter.headers, letter.headers, rules.mapping());
    for (const QString &counter : failures::ownRetryCounters(copied)) {
        if (!failure.strippedHeaders.contains(counter.section(u'#', 0, 0)))
            proposal.lines += u"reset = "_s + counter;
    }
    if (!stripped.isEmpty())
        proposal.lines += u"strip = "_s + stripped.join(", "_L1);
    return proposal;
}

QString outlineOf(QByteArrayView payload)
{
    constexpr qsizetype mostMembers = 6;
    const auto json = jsonread::JsonAnswer::read(payload.toByteArray());
    if (!json || !json->root().isObject())
        return MappingProposal::tr("%Ln byte(s)", nullptr, int(payload.size()));
    QStringList names;
    for (const auto &[name, value] : jsonread::JsonMembers(json->root()).inOrder())
        names += name;
    return u'{' + names.mid(0, mostMembers).join(", "_L1) + (names.size() > mostMembers ? u", …}"_s : u"}"_s);
}

QString describeCopy(const DeadLetter &letter, const FailureRules &rules)
{
    const Failure failure = rules.read(letter.headers, letter.payload.view(), letter.address.queue);
    if (failure.lacksOriginal)
        return MappingProposal::tr("nothing, because the original cannot be read");
    const bool isUnwrapped = failure.wrapped && failure.wrapped->redrive == WrappedMessage::Redrive::Original;
    QStringList parts{outlineOf(isUnwrapped ? QByteArrayView(failure.wrapped->payload) : letter.payload.view())};
    if (const QString source = letter.sourceQueue.isEmpty() ? failure.sourceQueue : letter.sourceQueue;
        !source.isEmpty())
        parts += MappingProposal::tr("to “%1”").arg(source);
    if (failure.position && failure.position->partition)
        parts += MappingProposal::tr("partition %1").arg(*failure.position->partition);
    if ((isUnwrapped && failure.wrapped->hasKey) || rules.originalKey(letter.headers))
        parts += MappingProposal::tr("original key");
    if (failure.route)
        parts += MappingProposal::tr("routing key “%1”").arg(failure.route->routingKey);
    if (isUnwrapped && letter.payload.view().contains("roperties\":"))
        parts += MappingProposal::tr("not with the properties in the wrapper");
    if (!failure.strippedHeaders.isEmpty())
        parts += MappingProposal::tr("without %1").arg(failure.strippedHeaders.join(", "_L1));
    auto copied = failures::withRetryStateReset(letter.headers, letter.headers, rules.mapping());
    std::erase_if(copied, [&failure](const Header &each) { return failure.strippedHeaders.contains(each.name); });
    if (const QStringList counters = failures::ownRetryCounters(copied); !counters.isEmpty())
        parts += MappingProposal::tr("with the count in %1").arg(counters.join(", "_L1));
    return parts.join(", "_L1);
}

} // namespace

MappingProposal MappingProposal::of(const DeadLetter &letter, const FailureRules &rules)
{
    const Failure failure = rules.read(letter.headers, letter.payload.view(), letter.address.queue);
    MappingProposal proposal = proposalForHeaders(letter, failure, rules);
    if (const QStringList body = hasKnownBody(letter, failure) ? QStringList() : linesForBody(letter);
        !body.isEmpty()) {
        proposal.lines.removeIf([&body](const QString &line) {
            return std::ranges::contains(body, line.section(u' ', 0, 0),
                                         [](const QString &each) { return each.section(u' ', 0, 0); });
        });
        proposal = {.lines = body + proposal.lines, .changesCopy = true};
    }
    // A name with a line break or a comment sign would become another line of the mapping.
    static const QRegularExpression unsafe(uR"([\p{C}\p{Zl}\p{Zp}]|\s(#|//|;))"_s);
    return proposal.lines.filter(unsafe).isEmpty() ? proposal : MappingProposal();
}

MappingProposal MappingProposal::of(const std::vector<DeadLetter> &letters, const FailureRules &rules)
{
    QMap<QStringList, int> counts;
    MappingProposal best;
    const DeadLetter *example = nullptr;
    for (const DeadLetter &letter : letters) {
        MappingProposal proposal = of(letter, rules);
        if (proposal.lines.isEmpty())
            continue;
        const int count = ++counts[proposal.lines];
        if (std::pair(proposal.changesCopy, count) > std::pair(best.changesCopy, counts.value(best.lines))) {
            best = std::move(proposal);
            example = &letter;
        }
    }
    if (example) {
        best.before = describeCopy(*example, rules);
        best.after = describeCopy(
            *example, FailureRules::fromOptions({{failureMappingOption, best.addedTo(rules.mappingText())}}));
    }
    return best;
}

QString MappingProposal::addedTo(const QString &mapping) const
{
    return QString(mapping.trimmed() + u'\n' + lines.join(u'\n')).trimmed();
}

QString MappingProposal::sample() const
{
    return before == after ? QString() : tr("Sent now: %1. With the mapping: %2.").arg(before, after);
}

} // namespace dlo
