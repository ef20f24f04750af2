// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/export/tickettext.h"

#include "messages/diagnosis/cause.h"
#include "payload/chain/decoderchain.h"
#include "messages/groups/maskedgroups.h"
#include "messages/names/messagenamer.h"
#include "payload/masking/markdown.h"
#include "payload/masking/maskedmessage.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/masktexts.h"
#include "views/common/text/sentences.h"
#include "views/common/visiblelines.h"
#include "messages/exchange/letterline.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QTimeZone>

#include <map>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct TicketTr
{
    Q_DECLARE_TR_FUNCTIONS(dlo::TicketTr)
};

constexpr qsizetype longestTicketBlock = 4000; // characters

QString ticketTime(std::optional<EpochMs> time)
{
    return time ? QDateTime::fromMSecsSinceEpoch(*time, QTimeZone::UTC).toString(u"yyyy-MM-dd HH:mm:ss 'UTC'") : u"–"_s;
}

QString ticketBlock(const QString &text)
{
    const QString cut = text.size() > longestTicketBlock ? text.left(longestTicketBlock) + u'…' : text;
    return markdown::fenced(visibleLines(cut), "text"_L1);
}

QStringList ticketCounts(const Ticket &ticket)
{
    struct Count
    {
        qint64 all = 0;
        qint64 ofCause = 0;
        std::optional<EpochMs> first;
        std::optional<EpochMs> last;
    };
    std::map<QString, Count> groups;
    groups.try_emplace(ticket.sample.address.group);
    const QString cause = causeOf(ticket.sample, ticket.decoder);
    for (const LetterEntry &letter : *ticket.loaded) {
        if (letter.queue() != ticket.sample.address.queue)
            continue;
        Count &count = groups[letter.group()];
        ++count.all;
        if (causeOf(letter, ticket.decoder) != cause)
            continue;
        ++count.ofCause;
        if (const auto at = letter.failureTime()) {
            count.first = std::min(count.first.value_or(*at), *at);
            count.last = std::max(count.last.value_or(*at), *at);
        }
    }
    QList<QStringList> rows{{TicketTr::tr("Consumer group"), TicketTr::tr("With this cause"),
                             TicketTr::tr("Loaded dead letters"), TicketTr::tr("First failure"),
                             TicketTr::tr("Last failure")}};
    for (const auto &[group, count] : groups) {
        if (count.ofCause > 0 || group == ticket.sample.address.group)
            rows.append({group.isEmpty() ? u"–"_s : sentences::groupName(group), QString::number(count.ofCause),
                         QString::number(count.all), ticketTime(count.first), ticketTime(count.last)});
    }
    QStringList blocks{"### "_L1 + TicketTr::tr("Counts"), markdown::table(rows)};
    if (!ticket.isListComplete)
        blocks.append(TicketTr::tr("The list was not fully loaded, so there may be more."));
    return blocks;
}

QStringList ticketSample(const Ticket &ticket, const MaskScan &scan, const MaskedMessage &masked)
{
    const DeadLetter &letter = scan.letter();
    QStringList titles{TicketTr::tr("ID"), TicketTr::tr("Failed"), TicketTr::tr("Retries")};
    QStringList facts{visible(MessageMasker(scan).text(letter.name())), ticketTime(letter.failureTime()),
                      letter.retries ? QString::number(*letter.retries) : u"–"_s};
    const auto decrypted = ticket.includesDecrypted ? MessageNamer::Decrypted::Shown : MessageNamer::Decrypted::Omitted;
    if (const auto name = MessageNamer(ticket.decoder, ticket.rules, decrypted).nameOf(ticket.sample);
        !name.field.isEmpty()) {
        titles.prepend(visible(MessageNamer::titleOf(name.field)));
        facts.prepend(visible(name.text));
    }
    QStringList blocks{"### "_L1 + TicketTr::tr("Sample message"), markdown::table({titles, facts})};
    if (!masked.error.isEmpty())
        blocks << TicketTr::tr("Error:") << ticketBlock(masked.error);
    if (isDecrypted(letter.protection) && !ticket.includesDecrypted)
        return blocks << TicketTr::tr("The payload and headers are omitted because the message was decrypted.");
    if (!masked.headers.empty())
        blocks << TicketTr::tr("Headers:") << ticketBlock(masktexts::headers(masked.headers));
    if (masked.payload.isHidden())
        return blocks << masktexts::whyHidden(masked.payload);
    if (!letter.payload.isPresent())
        return blocks << masktexts::whyHidden({.state = MaskedPayload::State::Missing});
    if (!masked.payload.bytes.isValidUtf8())
        return blocks << TicketTr::tr("The payload is binary (%1).").arg(sentences::size(letter.payload.size()));
    return blocks << TicketTr::tr("Payload:") << ticketBlock(masked.payload.text(longestTicketBlock));
}

QStringList ticketActions(const std::optional<CauseActions> &found)
{
    QStringList blocks{"### "_L1 + TicketTr::tr("Actions taken")};
    if (!found)
        return blocks << TicketTr::tr("The journal could not be read.");
    QList<QStringList> rows{{TicketTr::tr("Started"), TicketTr::tr("Action"), TicketTr::tr("User"),
                             TicketTr::tr("Done"), TicketTr::tr("Not done"), TicketTr::tr("Unfinished"),
                             TicketTr::tr("Failed again (at least)"), TicketTr::tr("Verification")}};
    for (const CauseAction &row : found->actions)
        rows.append(
            {ticketTime(row.at), causeActionName(row), visible(row.who), QString::number(row.done),
             QString::number(row.notDone), QString::number(row.open),
             row.action == RedriveAction::Remove || row.isSideEffect ? u"–"_s : QString::number(row.failedAgain),
             row.verdict.isEmpty() ? u"–"_s : visible(row.verdict)});
    blocks.append(found->actions.empty() ? TicketTr::tr("None in this computer's journal.") : markdown::table(rows));
    if (!found->isComplete)
        blocks.append(TicketTr::tr("Older journal entries were not searched."));
    return blocks;
}

} // namespace

QString causeActionName(const CauseAction &row)
{
    const QString name = row.isSideEffect     ? TicketTr::tr("Deleted as a side effect")
        : row.action == RedriveAction::Replay ? TicketTr::tr("Replay")
        : row.action == RedriveAction::Remove ? TicketTr::tr("Delete")
                                              : TicketTr::tr("Republish");
    return row.run == 0 ? name : TicketTr::tr("%1 (run %2)").arg(name, QString::number(row.run));
}

DeepLink linkToCause(DeepLink list, const DeadLetter &sample, const MaskRules &rules, const MessageDecoder &decoder)
{
    list.queue = sample.address.queue;
    const QString cause = causeOf(sample, decoder);
    if (maskedCause(LetterEntry::of(sample), rules, decoder) == cause)
        list.cause = CauseKey::versioned(cause);
    else
        list.message = sample.rowId;
    return list;
}

bool Ticket::hasDecryptedSample() const
{
    const auto chain = sample.protection == Protection::Plain ? decoder.chainOf(sample) : nullptr;
    return isDecrypted(sample.protection) || (chain && chain->hasDecrypted());
}

QString ticketText(const Ticket &ticket)
{
    const MaskScan scan(ticket.rules, ticket.sample, ticket.decoder);
    MaskedMessage masked = MaskedMessage::of(scan, ticket.decoder);
    const QString ruledCause = maskedCause(LetterEntry::of(ticket.sample), ticket.rules, ticket.decoder);
    QString cause = ruledCause;
    if (!ticket.includesDecrypted) {
        const QString error = OmittedPayload::ofDecrypted(ticket.sample, ticket.decoder).removedFrom(masked.error);
        cause = withoutMaskedWords(cause, std::exchange(masked.error, error), error);
    }
    DeepLink link = linkToCause(ticket.link, ticket.sample, ticket.rules, ticket.decoder);
    if (cause != ruledCause) {
        link.cause.clear();
        link.message = ticket.sample.rowId;
    }
    const QString queue = markdown::escaped(visible(ticket.sample.address.queue));
    QStringList blocks{
        "## "_L1 + TicketTr::tr("Dead letters in %1 (%2)").arg(queue, markdown::escaped(visible(ticket.connection))),
        TicketTr::tr("As of %1.").arg(ticketTime(ticket.at)), "### "_L1 + TicketTr::tr("Failure cause"),
        ticketBlock(cause)};
    CauseNote note = ticket.note;
    for (QString *text : {&note.text, &note.ticket})
        *text = MessageMasker(scan).text(*text);
    if (const auto url = note.ticketUrl()) { // escaping would break it
        blocks.append(u'<' + url->toString(QUrl::FullyEncoded) + u'>');
        note.ticket.clear();
    }
    if (!note.isEmpty() || note.isUntied)
        blocks.append(markdown::escaped(causetexts::line(note)));
    if (!ticket.link.kind.isEmpty())
        blocks.append(TicketTr::tr("To open it, paste this into the filter of Dead Letter Office: %1")
                          .arg(u'<' + link.toString() + u'>'));
    blocks += ticketCounts(ticket) + ticketSample(ticket, scan, masked) + ticketActions(ticket.actions);
    blocks.append(markdown::escaped(masktexts::appliedRules(ticket.rules.ids())));
    return blocks.join("\n\n"_L1) + u'\n';
}

} // namespace dlo
