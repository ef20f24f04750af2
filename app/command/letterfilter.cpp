// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/letterfilter.h"

#include "base/core/job.h"
#include "payload/chain/queuedecoders.h"
#include "command/counted.h"
#include "command/filterargument.h"
#include "command/jsonrecord.h"
#include "base/core/typedvalue.h"
#include "messages/search/searchmemory.h"
#include "messages/search/searchphrase.h"
#include "views/common/text/searchsentences.h"

#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString spellingsOf(const CommaReadings &readings)
{
    return u" Use %1 for any of the values, or %2 for the whole text."_s.arg(filterArgument(readings.asList()),
                                                                             filterArgument(readings.asText()));
}

} // namespace

LetterFilter::LetterFilter(CommandContext &context)
    : m_context(context)
    , m_progress(context.out())
{ }

std::vector<CommandOption> LetterFilter::options()
{
    const std::vector<CommandOption> own{
        {.name = u"filter"_s,
         .value = u"LINE"_s,
         .meaning
         = u"Only messages that match LINE, as in the window's filter line: error:timeout /amount > 100. Times are "
           "in UTC. See `help filter`."_s,
         .mayStartWithSlash = true},
        {u"saved-filter"_s, u"NAME"_s,
         u"Only messages that match the filter saved under NAME in the window. Its times are in the window's time zone."_s}};
    return own + CommandSamples::options();
}

ExitCode LetterFilter::takeSavedFilter()
{
    QSettings settings(m_context.folders().config + u"/window.ini"_s, QSettings::IniFormat);
    const SearchMemory memory(settings);
    QStringList names;
    for (const SearchMemory::Named &named : memory.named())
        names << named.name;
    const QString name = typedvalue::nameAmong(m_context.arguments().value(u"saved-filter"_s), names);
    if (const auto *saved = memory.find(name)) {
        m_line = saved->line;
        // It must select what it selects in the window.
        if (settings.value("appearance/timeZone"_L1).toString() != "utc"_L1)
            m_zone = QTimeZone::LocalTime;
        return ExitCode::Done;
    }
    const QString known = names.isEmpty() ? u"Filters are saved in the window."_s
                                          : u"Saved filters: \"%1\"."_s.arg(names.join(u"\", \""_s));
    return m_context.out().fail(ExitCode::Usage, u"There is no saved filter \"%1\". %2"_s.arg(name, known),
                                {.code = u"no-saved-filter"_s});
}

QString LetterFilter::phraseOffer() const
{
    const auto phrase = phraseSearch(m_line);
    return phrase ? u" To search for the exact phrase, use %1"_s.arg(filterArgument(*phrase)) : QString();
}

ExitCode LetterFilter::readArguments()
{
    const CommandArguments &arguments = m_context.arguments();
    CommandOutput &out = m_context.out();
    if (const auto read = m_samples.readArguments(); read != ExitCode::Done)
        return read;
    const bool isSaved = arguments.has(u"saved-filter"_s);
    if (isSaved == arguments.has(u"filter"_s))
        return isSaved ? out.failUsage(u"--filter and --saved-filter cannot be combined."_s) : ExitCode::Done;
    m_line = arguments.value(u"filter"_s);
    if (const auto taken = isSaved ? takeSavedFilter() : ExitCode::Done; taken != ExitCode::Done)
        return taken;
    const QDateTime now = QDateTime::currentDateTime(m_zone);
    const auto search = LetterSearch::read(m_line, now);
    if (!search) {
        const QString &corrected = search.error().corrected;
        return out.fail(ExitCode::Usage,
                        u"Invalid filter. %1%2"_s.arg(
                            sentences::ofSearchErrorAt(search.error()),
                            corrected.isEmpty() ? QString() : u" Try %1."_s.arg(filterArgument(corrected)))
                            + phraseOffer(),
                        {.code = u"invalid-filter"_s});
    }
    if (search->isEmpty()) // as from an unset shell variable
        return out.fail(ExitCode::Usage, u"The filter is empty. To select every message, leave the option out."_s,
                        {.code = u"empty-filter"_s});
    m_search = *search;
    m_commas = CommaReadings::of(m_line, now);
    m_needsCauses |= m_search.needsCauses();
    if (!m_search.isObvious())
        out.warn(u"filter-reading"_s,
                 sentences::ofSearchReading(m_search) + u'.' + (m_commas ? spellingsOf(*m_commas) : phraseOffer()));
    return ExitCode::Done;
}

QCoro::Task<std::vector<DeadLetter>> LetterFilter::matchesOf(std::vector<DeadLetter> page)
{
    std::vector results(page.size(), Observation<SearchGap>(true));
    if (!m_search.isEmpty()) { // on a worker, which can wait for a registry
        co_await onWorker([&] {
            std::ranges::transform(LetterEntry::ofAll(page), results.begin(), [this](const LetterEntry &letter) {
                const auto match = m_search.test(letter);
                if (m_commas)
                    m_commas->add(letter, match.value() == Observed::Yes);
                return match;
            });
        });
    }
    std::vector<DeadLetter> matches;
    for (std::size_t row = 0; row < page.size() && m_matched < m_limit; ++row, ++m_tested) {
        const auto &match = results[row];
        if (match.value() == Observed::Unknown)
            ++(match.reason() == SearchGap::Payload ? m_undecoded : m_undated);
        if (match.value() == Observed::Yes) {
            matches.push_back(std::move(page[row]));
            ++m_matched;
        }
    }
    co_return matches;
}

//! The first page has as many messages as the window surveys, unless that would receive more than --limit needs.
QCoro::Task<Result<std::vector<DeadLetter>>> LetterFilter::readPage(LetterStream *stream) const
{
    const bool surveys = m_needsCauses && m_tested == 0
        && (stream->broker().info().capabilities.reading == ReadEffect::None
            || m_limit >= qint64(SampleLoader::surveyedLetters));
    auto page = co_await stream->next();
    while (surveys && page && page->size() < SampleLoader::surveyedLetters) {
        auto more = co_await stream->next();
        if (!more)
            co_return more;
        if (more->empty())
            break;
        std::ranges::move(*more, std::back_inserter(*page));
    }
    co_return page;
}

QCoro::Task<std::expected<std::vector<DeadLetter>, ExitCode>> LetterFilter::next(LetterStream *stream)
{
    const auto progress = [this, stream] {
        const QString read = u"Reading: "_s + counted(stream->read(), u"message", u"messages");
        return m_search.isEmpty() ? read : read + u", %1 matched"_s.arg(m_matched);
    };
    m_progress.follow(progress);
    while (m_matched < m_limit) {
        auto page = co_await readPage(stream);
        if (!page) {
            m_progress.clear();
            co_return std::unexpected(m_context.out().fail(page.error()));
        }
        if (page->empty())
            break;
        if (m_needsCauses) {
            if (const auto loaded = co_await m_samples.load(&stream->broker(), &*page); loaded != ExitCode::Done) {
                m_progress.clear();
                co_return std::unexpected(loaded);
            }
        }
        m_search.setDecoder(MessageDecoder::of(&stream->broker()));
        if (m_commas)
            m_commas->setDecoder(m_search.decoder());
        if (auto matches = co_await matchesOf(*std::move(page)); !matches.empty()) {
            m_progress.show(progress()); // the caller may drop the stream
            co_return matches;
        }
    }
    m_progress.clear();
    co_return std::vector<DeadLetter>();
}

ExitCode LetterFilter::checkCommas(RedriveAction action) const
{
    if (!m_commas || !m_commas->differ() || (action != RedriveAction::Remove && !m_commas->hasWholeText()))
        return ExitCode::Done;
    return m_context.out().fail(
        ExitCode::Refused,
        u"Nothing was planned: a comma in the filter can separate values or be part of one, and the two readings select different messages."_s
            + spellingsOf(*m_commas),
        {.code = u"ambiguous-filter"_s});
}

void LetterFilter::report(const LetterStream &stream)
{
    CommandOutput &out = m_context.out();
    if (stream.undated() > 0)
        out.warn(u"no-failure-time"_s,
                 u"--since and --until left out %1 with no known failure time. To select by send time, use a filter "
                 "such as enqueued:2h."_s.arg(counted(stream.undated(), u"message", u"messages")));
    const ReadRange &range = stream.query().range;
    if (stream.report().hasProducerTimes && (range.since || range.until))
        out.warn(
            u"producer-timestamps"_s,
            u"--since and --until use the record timestamp. Kafka Connect, Kafka Streams and some consumers copy it from the source record. It is then not the failure time, and such records may be missing or wrongly included."_s);
    if (m_undated > 0)
        out.warn(
            u"no-failure-time"_s,
            u"The filter left out %1 whose failure time, enqueue time, retry count or trace ID is not known."_s.arg(
                counted(m_undated, u"message", u"messages")));
    const auto decoders = stream.broker().decoders();
    const QString reason = decoders ? decoders->lastFailure() : QString();
    if (m_undecoded > 0)
        out.warn(
            u"payload-not-decoded"_s,
            u"The filter left out %1 whose payload is missing, encrypted, invalid JSON, or cannot be decoded or compared. %2"_s
                .arg(counted(m_undecoded, u"message", u"messages"), reason)
                .trimmed());
    if (m_search.isEmpty())
        return;
    const bool isLimited = m_matched == m_limit;
    JsonRecord json;
    json.number("matched", m_matched)
        .number("read", m_tested)
        .flag("limited", isLimited)
        .number("untested", m_undecoded + m_undated);
    out.note(u"%1 of %2 matched%3."_s.arg(QString::number(m_matched), QString::number(m_tested),
                                          isLimited ? u"; reading stopped at --limit"_s : QString()),
             json.takeAs("filter"));
    if (m_matched == 0 && m_tested > 0 && m_search.isObvious()) // otherwise readArguments() has said so
        out.warn(u"no-match"_s, u"Nothing matched. Read as: %1"_s.arg(m_search.spelledOut()));
}

QCoro::Task<std::vector<std::optional<QByteArray>>> LetterFilter::decoded(const std::vector<DeadLetter> *page) const
{
    co_return co_await onWorker([this, page, withDecrypted = m_context.arguments().has(u"decrypted"_s)] {
        std::vector<std::optional<QByteArray>> texts(page->size());
        std::ranges::transform(*page, texts.begin(), [&](const DeadLetter &letter) {
            return m_search.decoder().forExport(letter, withDecrypted);
        });
        return texts;
    });
}

} // namespace dlo
