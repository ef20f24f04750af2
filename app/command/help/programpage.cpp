// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/help/programpage.h"

#include "brokers/descriptor.h"
#include "brokers/findingtypes.h"
#include "base/core/enumcodes.h"
#include "views/common/text/preflightsentences.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

HelpTopic filterTopic()
{
    return {
        u"filter"_s,
        u"The syntax of --filter, and of the window's filter line."_s,
        u"Put the whole filter in single quotes. Matching ignores case, except in JSON values. Times are in UTC."_s,
        {{u"timeout \"order 8812\""_s, u"Both texts, anywhere in the message or its error."_s},
         {u"error:version"_s, u"A part of the error. Also payload:, id: and trace:."_s},
         {u"cause:missing"_s, u"A part of the failure cause. `causes` prints the exact filter of each cause."_s},
         {u"group:bill*"_s, u"The whole name, with * for any text. Also queue: and partition:."_s},
         {u"queue:orders,payments"_s, u"Either name."_s},
         {u"header:tenant=acme"_s, u"A part of a header's name, value or both."_s},
         {u"retries:>=3"_s, u"The retry count. Also a range, such as 1..3."_s},
         {u"size:>1MB"_s, u"The size of the payload."_s},
         {u"failed:2h"_s, u"Failed in the last two hours. Also enqueued: and expires:."_s},
         {u"failed:>1d"_s, u"Failed more than a day ago."_s},
         {u"failed:2026-07-01"_s, u"Failed on that day. Also today, or FROM..TO."_s},
         {u"/amount > 100.50"_s, u"A JSON value, by JSON Pointer, with =, !=, <, <=, > or >=."_s},
         {u"$.items[*].sku = \"A\""_s, u"The same by JSONPath."_s},
         {u"/orderId in (17, 18)"_s, u"One of these values."_s},
         {u"/note"_s, u"The payload has this member."_s},
         {u"error:~\"^HTTP 5\""_s, u"A regular expression."_s},
         {u"not $"_s, u"The payload is not JSON."_s},
         {u"(a or b) and not c"_s, u"Terms combine with and (the default), or, not and parentheses."_s}},
        u"A message that cannot be tested, such as an encrypted one, matches neither a condition nor its negation. See "
        "\"Searching\" in the manual."_s};
}

//! \a broker is empty for a finding that any broker can have.
std::pair<QString, QString> findingRow(const FindingType &type, const QString &broker)
{
    const auto harm = type.mayBeNote ? "Harm or note"_L1 : "Harm"_L1;
    QString text = u"%1%2: %3 %4"_s.arg(type.level == FindingLevel::Note ? "Note"_L1 : harm,
                                        broker.isEmpty() ? QString() : u" (%1)"_s.arg(broker),
                                        QString::fromUtf8(type.text), QString::fromUtf8(type.remedy));
    if (type.option)
        text += u" Use %1."_s.arg(QLatin1StringView(type.option));
    text.replace("%Ln"_L1, "N"_L1).replace("%1"_L1, u"…"_s).replace("%2"_L1, u"…"_s);
    return {QString::fromLatin1(type.code), text};
}

HelpTopic findingTopic()
{
    HelpTopic topic{u"findings"_s,
                    u"The harms, notes and refusals of a redrive's checks."_s,
                    u"N stands for a count, and … for a name or a list."_s,
                    {},
                    u"The messages of a harm are left out, unless you pass --allow CODE. A note leaves nothing out. "
                    "Brokers have further refusals, such as rabbitmq-destination-missing."_s};
    for (const FindingType *type : finding::all)
        topic.rows += findingRow(*type, {});
    for (const BrokerDescriptor *broker : brokerDescriptors()) {
        for (const FindingType *type : broker->findingTypes())
            topic.rows += findingRow(*type, broker->name());
    }
    for (qsizetype at = 0; at < enumCodes<VerdictCode>().size(); ++at) {
        const LetterRefusal refusal{VerdictCode(at)};
        const QString text = refusal.code == VerdictCode::BrokerRule ? QString() : sentences::ofRefusal(refusal, {});
        if (!text.isEmpty() && text != codeName(refusal)) // the others have no sentence of their own
            topic.rows.emplace_back(codeName(refusal), u"Refusal: "_s + text);
    }
    std::ranges::sort(topic.rows);
    return topic;
}

HelpTopic exitCodeTopic()
{
    return {u"exit-codes"_s,
            u"The exit codes of the commands."_s,
            {},
            {{u"0"_s, u"Success."_s},
             {u"1"_s, u"A failure with no more specific code."_s},
             {u"2"_s, u"Invalid usage, or the connection is unknown or ambiguous."_s},
             {u"3"_s, u"The broker is unreachable, or its response is unusable."_s},
             {u"4"_s, u"The credentials are missing, were rejected, or lack permission."_s},
             {u"5"_s, u"Refused, nothing sent: read-only, production not unlocked, unsupported."_s},
             {u"6"_s, u"Partial success, with every outcome known."_s},
             {u"7"_s, u"An outcome is unknown, or a message was sent but not deleted or marked."_s},
             {u"8"_s, u"An input file is damaged or in the wrong format."_s},
             {u"9"_s, u"The journal is unusable, so nothing can be sent."_s},
             {u"10"_s, u"No such queue, message, entry or run, or more than one matches."_s},
             {u"11"_s, u"The output could not be written, or the file already exists."_s},
             {u"12"_s, u"verify: the consumers have not passed the copies yet."_s},
             {u"13"_s, u"verify: it cannot be told whether the redrive has held."_s},
             {u"128+n"_s, u"Stopped by signal n (130 for SIGINT, 143 for SIGTERM)."_s}},
            u"check has the exit codes of a monitoring plugin instead; see its help."_s};
}

} // namespace

const CommandPage &programPage()
{
    static const CommandPage page{
        .arguments = u"[options] [LINK|FILE]"_s,
        .summary = u"Inspect, repair and redrive messages in dead-letter queues."_s,
        .examples = {u"--practice"_s, u"causes orders --url http://localhost:6632"_s,
                     u"redrive --queue orders --filter 'error:timeout'"_s},
        .description
        = u"Without a command, it opens the window, or shows a dlo:// link, an incident file or an export in the "
          "running one. The commands need no display. A link, in quotes, can take the place of QUEUE.\n\n"
          "Credentials come from the keychain or the environment (DLO_TOKEN, or DLO_USER and DLO_PASSWORD), never "
          "from an argument.\n\n"
          "The manual is in the window's Help menu, and in share/doc/dead-letter-office in the installation folder."_s,
        .options
        = {{.name = u"help"_s, .meaning = u"Show the short help."_s, .letter = u"h"_s},
           {u"help-all"_s, {}, u"Show the whole help, with every option."_s},
           {.name = u"version"_s, .meaning = u"Show the version."_s, .letter = u"v"_s},
           {u"open"_s, u"CONNECTION"_s,
            u"Open the saved connection with this name or ID. Credentials in the environment "
            "override the keychain."_s},
           {u"tray"_s, {}, u"Start in the system tray and monitor the connections that have alert rules."_s},
           {u"practice"_s, {}, u"Start in practice mode, with a simulated broker and sample dead letters."_s},
           {u"serve-practice"_s, u"PORT"_s,
            u"Run only the practice broker, on this loopback port (0 picks a free port)."_s},
           {.name = u"profile"_s,
            .value = u"NAME"_s,
            .meaning = u"The broker to simulate: a Queen version (cpp-0.15, pg-1.3, pg-1.4, pg-1.6, raft-2, "
                       "raft-2.7, raft-2.10 or raft-3.0) or, with "
                       "--serve-practice, EZGH Cloud Queues (ezgh, or "
                       "ezgh-documented for the documented routes only)."_s,
            .choices
            = u"cpp-0.15 pg-1.3 pg-1.4 pg-1.6 raft-2 raft-2.7 raft-2.10 raft-3.0 ezgh ezgh-documented"_s.split(u' ')},
           {u"letters"_s, u"N"_s, u"The practice broker's initial number of dead letters (default: 300)."_s},
           {u"payload-bytes"_s, u"N"_s, u"Pad the practice broker's payloads to N bytes."_s},
           {u"seed"_s, u"N"_s, u"Random seed. The same seed produces the same dead letters."_s},
           {u"proxy"_s, {}, u"Simulate the Queen proxy, with its keys and roles."_s},
           {u"auth"_s,
            {},
            u"Make the practice broker require a token: practice-admin, practice-read-write, "
            "practice-read-only or practice-write-only."_s},
           {u"no-consumers"_s, {}, u"Disable the practice broker's consumers."_s},
           {u"tour"_s, u"DIR"_s,
            u"Run an automated tour on the practice broker and save a screenshot of each step in this folder."_s},
           {u"dark"_s, {}, u"Use the dark palette for the tour."_s},
           {u"announce"_s,
            {},
            u"Print \"painted\" and \"letters N\" when the window reaches those states, for scripts."_s}}};
    return page;
}

const std::vector<HelpTopic> &helpTopics()
{
    static const std::vector<HelpTopic> topics{filterTopic(), findingTopic(), exitCodeTopic()};
    return topics;
}

} // namespace dlo
