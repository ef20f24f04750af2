// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/planhead.h"

#include "messages/exchange/jsonobject.h"
#include "messages/exchange/jsonmemberwrite.h"
#include "messages/exchange/letterline.h"
#include "base/core/errorcode.h"
#include "base/json/formatversion.h"
#include "base/json/jsonwrite.h"

#include <array>
#include <chrono>

using namespace Qt::StringLiterals;

namespace dlo::planhead {

using namespace jsonmember;

namespace {

using Code = LineProblem::Code;

constexpr int mostAttempts = 1'000;
constexpr double fastest = 1'000'000; //!< a second
constexpr qint64 mostOfCanary = planfile::mostLetters;
constexpr std::chrono::milliseconds longestWait = std::chrono::days(30);

constexpr std::array<QByteArrayView, 34> headNames{"format",
                                                   "version",
                                                   "program",
                                                   "name",
                                                   "madeAtMs",
                                                   "who",
                                                   "brokerKey",
                                                   "broker",
                                                   "action",
                                                   "to",
                                                   "change",
                                                   "reason",
                                                   "pace",
                                                   "knowsSentBefore",
                                                   "removeOriginal",
                                                   "account",
                                                   "sideEffects",
                                                   "ids",
                                                   "payloadsAtBroker",
                                                   "exchange",
                                                   "routingKey",
                                                   "keepRetryState",
                                                   "mapping",
                                                   "plainText",
                                                   "automaticAtOnce",
                                                   "paced",
                                                   "retryForMs",
                                                   "startsAtMs",
                                                   "restore",
                                                   "allow",
                                                   "skip",
                                                   "followsDecisions",
                                                   "parts",
                                                   "partOfMessages"};
//! In the order of RedriveAction and IdScheme.
constexpr std::array<QByteArrayView, 4> actionWords{"replay", "republish", "remove", "push"};
constexpr std::array<QByteArrayView, 2> idWords{"shared", "journal"};
constexpr std::array<QByteArrayView, 2> placeNames{"queue", "partition"};
constexpr std::array<QByteArrayView, 7> paceNames{"atOnce",   "perSecond",    "keepOrder", "stopPartition",
                                                  "attempts", "failureLimit", "canary"};
constexpr std::array<QByteArrayView, 9> partNames{
    "name", "to", "change", "reason", "exchange", "routingKey", "keepRetryState", "plainText", "ignoreRetryFor"};
constexpr std::array<QByteArrayView, 2> limitNames{"share", "among"};
constexpr std::array<QByteArrayView, 2> canaryNames{"letters", "waitMs"};

PlanFault malformed(const ErrorId &code, const QString &member = {})
{
    return {.error = {.kind = ErrorKind::Malformed, .code = code, .component = Component::File}, .member = member};
}

void appendPlace(QByteArray &out, const std::optional<Destination> &to)
{
    if (!to)
        return appendNull(out, "to");
    appendName(out, "to");
    out += '{';
    appendText(out, "queue", to->queue);
    appendText(out, "partition", to->partition);
    out += '}';
}

QByteArray paceText(const RunOptions &pace)
{
    QByteArray out("{");
    appendNumber(out, "atOnce", pace.concurrency);
    appendReal(out, "perSecond", pace.perSecond);
    appendFlag(out, "keepOrder", pace.keepOrder);
    appendFlag(out, "stopPartition", pace.stopPartition);
    appendNumber(out, "attempts", pace.attempts);
    appendName(out, "failureLimit");
    out += pace.failureLimit ? "{" : "null";
    if (pace.failureLimit) {
        appendReal(out, "share", pace.failureLimit->share);
        appendNumber(out, "among", pace.failureLimit->among);
        out += '}';
    }
    appendName(out, "canary");
    out += pace.canary ? "{" : "null";
    if (pace.canary) {
        appendNumber(out, "letters", pace.canary->letters);
        appendNumber(out, "waitMs", pace.canary->wait.count());
        out += '}';
    }
    return out + '}';
}

//! Reads an object inside the head; the first fault of all is kept.
struct Reading
{
    std::optional<PlanFault> fault = std::nullopt;

    //! Calls \a take (JsonObject &) with the object \a value. Without \a names, any member is allowed.
    template <typename Take>
    void object(QByteArrayView value, QByteArrayView name, std::span<const QByteArrayView> names, Take take)
    {
        if (auto read = JsonObject::read(value))
            members(*read, names, take);
        else
            note(malformed(u"plan-wrong-member"_s, QString::fromUtf8(name)));
    }
    template <typename Take>
    void members(JsonObject &of, std::span<const QByteArrayView> names, Take take)
    {
        take(of);
        if (const auto &problem = of.problem()) {
            const bool isMissing = problem->code == Code::MissingMember;
            note(malformed(isMissing ? codeName(ErrorCode::PlanMissingMember) : u"plan-wrong-member"_s,
                           problem->member));
        }
        if (const auto other = names.empty() ? std::nullopt : of.firstBut(names))
            note(malformed(ErrorCode::PlanUnknownMember, QString::fromUtf8(other->left(100))));
    }
    void note(PlanFault what)
    {
        if (!fault)
            fault = std::move(what);
    }
};

std::optional<Destination> readPlace(Reading &reading, QByteArrayView value)
{
    Destination to;
    reading.object(value, "to", placeNames, [&to](JsonObject &of) {
        of.require("queue", "queueUtf16Base64");
        of.require("partition", "partitionUtf16Base64");
        to = {of.text("queue"), of.text("partition")};
    });
    return to;
}

FailureLimit readLimit(Reading &reading, QByteArrayView value)
{
    FailureLimit limit;
    reading.object(value, "failureLimit", limitNames, [&limit](JsonObject &of) {
        of.require("share");
        of.require("among");
        limit.share = of.real("share", 1e-9, 1).value_or(limit.share);
        limit.among = int(of.integer("among", 1, planfile::mostLetters).value_or(limit.among));
    });
    return limit;
}

Canary readCanary(Reading &reading, QByteArrayView value)
{
    Canary canary;
    reading.object(value, "canary", canaryNames, [&canary](JsonObject &of) {
        of.require("letters");
        of.require("waitMs");
        canary.letters = int(of.integer("letters", 1, mostOfCanary).value_or(canary.letters));
        const auto wait = of.integer("waitMs", 0, longestWait.count()).value_or(canary.wait.count());
        canary.wait = std::chrono::milliseconds(wait);
    });
    return canary;
}

RunOptions readPace(Reading &reading, QByteArrayView value)
{
    RunOptions pace;
    reading.object(value, "pace", paceNames, [&](JsonObject &of) {
        for (const auto name : paceNames)
            of.require(name);
        pace.concurrency = int(of.integer("atOnce", 1, RunOptions::mostConcurrency).value_or(pace.concurrency));
        pace.perSecond = of.real("perSecond", 1e-6, fastest);
        pace.keepOrder = of.flag("keepOrder").value_or(false);
        pace.stopPartition = of.flag("stopPartition").value_or(false);
        pace.attempts = int(of.integer("attempts", 1, mostAttempts).value_or(pace.attempts));
        if (const auto limit = of.given("failureLimit"))
            pace.failureLimit = readLimit(reading, *limit);
        if (const auto canary = of.given("canary"))
            pace.canary = readCanary(reading, *canary);
    });
    return pace;
}

template <typename Enum>
Enum readWord(JsonObject &of, QByteArrayView name, std::span<const QByteArrayView> words)
{
    of.require(name);
    const auto word = of.bytes(name);
    const auto found = std::ranges::find_if(words, [&word](QByteArrayView each) { return each == word; });
    if (found != words.end())
        return Enum(found - words.begin());
    of.note(Code::WrongMember, name);
    return {};
}

std::vector<QByteArrayView> readElements(JsonObject &of, QByteArrayView name, std::size_t most = planfile::mostLetters)
{
    const auto value = of.given(name);
    auto elements = value ? jsonvalue::elements(*value, most) : std::nullopt;
    if (value && !elements)
        of.note(Code::WrongMember, name);
    return std::move(elements).value_or(std::vector<QByteArrayView>());
}

QSet<QString> readCodes(JsonObject &of, QByteArrayView name)
{
    constexpr std::size_t mostCodes = 1000;
    QSet<QString> codes;
    for (const QByteArrayView element : readElements(of, name, mostCodes)) {
        if (const auto code = jsonvalue::bytes(element))
            codes += QString::fromUtf8(*code);
        else
            of.note(Code::WrongMember, name);
    }
    return codes;
}

//! Before version 7, two members stood for the codes.
Overrides readOverrides(JsonObject &of)
{
    Overrides overrides;
    if (of.flag("knowsSentBefore").value_or(false))
        overrides = Overrides::sendingAgain();
    if (of.given("sideEffects")) {
        const QString word = of.text("sideEffects");
        const auto sideEffects = Overrides::ofSideEffects(word);
        if (!sideEffects)
            of.note(Code::WrongMember, "sideEffects");
        else if (word != u"allow") // that was the default, and is nobody's consent
            overrides.add(*sideEffects);
    }
    overrides.add({readCodes(of, "allow"), readCodes(of, "skip")});
    return overrides;
}

void appendCodes(QByteArray &out, QByteArrayView name, const QSet<QString> &codes)
{
    QByteArrayList elements;
    for (const QString &code : codes)
        jsonwrite::appendString(elements.emplace_back(), code);
    std::ranges::sort(elements);
    appendName(out, name);
    out += '[' + elements.join(',') + ']';
}

CopyOptions readCopyOptions(JsonObject &of)
{
    CopyOptions copy{.keepsRetryState = of.flag("keepRetryState").value_or(false),
                     .sendsPlainText = of.flag("plainText").value_or(false)};
    if (of.given("exchange"))
        copy.route.exchange = of.text("exchange");
    if (of.given("routingKey"))
        copy.route.routingKey = of.text("routingKey");
    return copy;
}

void appendCopyOptions(QByteArray &out, const CopyOptions &copy)
{
    if (const auto &exchange = copy.route.exchange)
        appendText(out, "exchange", *exchange);
    if (const auto &key = copy.route.routingKey)
        appendText(out, "routingKey", *key);
    if (copy.sendsPlainText)
        appendFlag(out, "plainText", true);
    if (copy.keepsRetryState)
        appendFlag(out, "keepRetryState", true);
}

Change readChange(Reading &reading, JsonObject &of)
{
    const auto change = of.given("change");
    if (!change) {
        of.note(Code::WrongMember, "change");
        return {};
    }
    auto made = Change::fromJson(*change);
    if (made)
        return std::move(*made);
    auto fault = malformed(u"plan-change"_s, u"change"_s);
    fault.change = made.error();
    reading.note(std::move(fault));
    return {};
}

PlanParts readParts(Reading &reading, JsonObject &head)
{
    PlanParts parts;
    for (const QByteArrayView element : readElements(head, "parts")) {
        reading.object(element, "parts", partNames, [&](JsonObject &of) {
            of.require("to");
            const auto to = of.given("to");
            parts.all.push_back({.name = of.text("name"),
                                 .to = to ? std::optional(readPlace(reading, *to)) : std::nullopt,
                                 .change = readChange(reading, of),
                                 .reason = of.text("reason"),
                                 .copy = readCopyOptions(of),
                                 .ignoresRetryFor = of.flag("ignoreRetryFor").value_or(false)});
        });
    }
    for (const QByteArrayView element : readElements(head, "partOfMessages")) {
        bool isNumber = false;
        parts.ofRow += element.toUInt(&isNumber);
        if (!isNumber || parts.ofRow.constLast() >= parts.all.size())
            head.note(Code::WrongMember, "partOfMessages");
    }
    return parts;
}

void appendParts(QByteArray &out, const PlanParts &parts)
{
    QByteArrayList elements;
    for (const PlanPart &part : parts.all) {
        QByteArray &text = elements.emplace_back("{");
        appendText(text, "name", part.name);
        appendPlace(text, part.to);
        appendName(text, "change");
        text += part.change.toJson();
        appendText(text, "reason", part.reason);
        appendCopyOptions(text, part.copy);
        if (part.ignoresRetryFor)
            appendFlag(text, "ignoreRetryFor", true);
        text += '}';
    }
    appendName(out, "parts");
    out += '[' + elements.join(',') + ']';
    elements.clear();
    for (const quint32 part : parts.ofRow)
        elements += QByteArray::number(part);
    appendName(out, "partOfMessages");
    out += '[' + elements.join(',') + ']';
}

void readHead(Reading &reading, JsonObject &of, qint64 version, PlanHead &head)
{
    for (const QByteArrayView name : {"action", "to", "change", "pace", "removeOriginal"})
        of.require(name);
    head.name = of.text("name");
    head.program = of.text("program");
    head.madeAt = of.integer("madeAtMs").value_or(0);
    head.who = of.text("who");
    head.broker = of.text("brokerKey");
    head.reason = of.text("reason");
    head.overrides = readOverrides(of);
    head.removeOriginal = of.flag("removeOriginal").value_or(true);
    head.action = readWord<RedriveAction>(of, "action", actionWords);
    head.payloadsAtBroker = of.flag("payloadsAtBroker").value_or(false);
    if (head.payloadsAtBroker && head.action != RedriveAction::Replay && head.action != RedriveAction::Remove)
        of.note(Code::WrongMember, "payloadsAtBroker");
    head.copy = readCopyOptions(of);
    head.copy.restores = of.flag("restore").value_or(false);
    if (head.copy.restores && head.action != RedriveAction::Push)
        of.note(Code::WrongMember, "restore");
    if (of.given("mapping"))
        head.copy.mapping = of.text("mapping");
    if (version == 1) {
        head.ids = IdScheme::PerJournal;
    } else {
        head.account = of.text("account");
        head.ids = readWord<IdScheme>(of, "ids", idWords);
    }
    if (const auto source = of.given("broker"))
        reading.object(*source, "broker", {}, [&head](JsonObject &own) { head.source = letterline::readSource(own); });
    if (const auto to = of.given("to"))
        head.to = readPlace(reading, *to);
    if (const auto pace = of.given("pace"))
        head.pace = readPace(reading, *pace);
    else
        of.note(Code::WrongMember, "pace");
    // A script that edits pace.atOnce need not know this member.
    head.pace.isAutomatic = of.integer("automaticAtOnce", 1, RunOptions::mostConcurrency) == head.pace.concurrency;
    head.pace.isPaced = of.flag("paced").value_or(false);
    if (const auto duration = of.integer("retryForMs", 1, std::chrono::milliseconds(RunOptions::longestRetry).count()))
        head.pace.retryFor = std::chrono::milliseconds(*duration);
    head.startsAt = of.integer("startsAtMs");
    head.change = readChange(reading, of);
    head.followsDecisions = of.flag("followsDecisions").value_or(false);
    head.parts = readParts(reading, of);
}

bool isLettersFile(QByteArrayView line)
{
    const auto head = letterline::readHead(line);
    return head || head.error() == letterline::HeadFault::Newer;
}

} // namespace

QByteArray write(const PlanHead &head)
{
    QByteArray out("{");
    appendBytes(out, "format", planfile::format);
    appendNumber(out, "version", planfile::newestVersion);
    appendText(out, "program", head.program);
    appendText(out, "name", head.name);
    appendNumber(out, "madeAtMs", head.madeAt);
    appendText(out, "who", head.who);
    appendText(out, "brokerKey", head.broker);
    appendText(out, "account", head.account);
    letterline::appendSource(out, head.source);
    appendBytes(out, "action", isOfAll(head.action) ? QByteArrayView() : actionWords[std::size_t(head.action)]);
    appendPlace(out, head.to);
    appendFlag(out, "removeOriginal", head.removeOriginal);
    appendName(out, "change");
    out += head.change.toJson();
    appendText(out, "reason", head.reason);
    appendCodes(out, "allow", head.overrides.allowed);
    appendCodes(out, "skip", head.overrides.skipped);
    appendBytes(out, "ids", idWords[std::size_t(head.ids)]);
    if (head.payloadsAtBroker)
        appendFlag(out, "payloadsAtBroker", true);
    appendCopyOptions(out, head.copy);
    if (!head.copy.mapping.isEmpty())
        appendText(out, "mapping", head.copy.mapping);
    if (head.copy.restores)
        appendFlag(out, "restore", true);
    if (head.pace.isAutomatic)
        appendNumber(out, "automaticAtOnce", head.pace.concurrency);
    if (head.pace.isPaced)
        appendFlag(out, "paced", true);
    if (head.pace.retryFor)
        appendNumber(out, "retryForMs", head.pace.retryFor->count());
    if (head.startsAt)
        appendNumber(out, "startsAtMs", head.startsAt);
    if (head.followsDecisions)
        appendFlag(out, "followsDecisions", true);
    if (!head.parts.isEmpty())
        appendParts(out, head.parts);
    appendName(out, "pace");
    out += paceText(head.pace);
    out += '}';
    return out;
}

std::expected<PlanHead, PlanFault> read(QByteArrayView line)
{
    auto object = JsonObject::read(line);
    if (!object)
        return std::unexpected(malformed(ErrorCode::PlanForeign));
    const auto format = object->bytes("format");
    const auto version = formatVersionOf(object->given("version").value_or(QByteArrayView()));
    if (!format || *format != planfile::format || !version)
        return std::unexpected(
            malformed(isLettersFile(line) ? codeName(ErrorCode::PlanLettersFile) : codeName(ErrorCode::PlanForeign)));
    if (*version > planfile::newestVersion)
        return std::unexpected(malformed(ErrorCode::PlanNewer));
    PlanHead head{.statesPace = true};
    Reading reading;
    reading.members(*object, headNames, [&](JsonObject &of) { readHead(reading, of, *version, head); });
    if (reading.fault)
        return std::unexpected(std::move(*reading.fault));
    return head;
}

bool begins(QByteArrayView line)
{
    const QByteArray start = QByteArray("{\"format\":\"").append(planfile::format);
    return line.startsWith(start) || (!line.isEmpty() && QByteArrayView(start).startsWith(line));
}

} // namespace dlo::planhead
