// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/sharing/filebroker.h"

#include "base/core/job.h"
#include "brokers/descriptor.h"
#include "session/session.h"

#include <QFile>
#include <QFileInfo>
#include <QUuid>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! One pass over the messages of a file. Any thread, one at a time.
class FilePass
{
public:
    explicit FilePass(QString path)
        : m_path(std::move(path))
    { }

    //! Nothing at the end, and after a fault().
    [[nodiscard]] std::optional<DeadLetter> next()
    {
        if (!m_reader && !open())
            return std::nullopt;
        while (auto item = m_reader->next()) {
            if (auto *read = std::get_if<ReadLetter>(&*item))
                return named(std::move(read->letter));
            if (!m_firstProblem)
                m_firstProblem = inFile(std::get<FileFault>(*item));
        }
        if (const auto &fault = m_reader->fault())
            m_fault = inFile(fault->where);
        return std::nullopt;
    }

    [[nodiscard]] Result<LetterPage> page(const LetterQuery &query)
    {
        constexpr size_t mostMessages = 2000;
        constexpr qsizetype mostBytes = qsizetype(16) * 1024 * 1024;
        LetterPage page;
        for (qsizetype bytes = 0; !page.next;) {
            auto letter = next();
            if (!letter)
                break;
            if (!query.matches(*letter))
                continue;
            bytes += letter->payload.size();
            page.letters.push_back(*std::move(letter));
            if (page.letters.size() >= mostMessages || bytes >= mostBytes)
                page.next = LetterCursor();
        }
        if (m_fault)
            return fail({.kind = ErrorKind::Unavailable,
                         .code = m_fault->code(),
                         .serverText = m_fault->sentence(),
                         .component = Component::File});
        return page;
    }

    [[nodiscard]] const LettersReader &reader() const { return *m_reader; } //!< unless there is a fault()
    [[nodiscard]] const std::optional<FileFault> &fault() const { return m_fault; }
    [[nodiscard]] const std::optional<FileFault> &firstProblem() const { return m_firstProblem; }

private:
    bool open()
    {
        auto file = userfile::open(m_path);
        if (!file) {
            m_fault = file.error();
            return false;
        }
        m_file = *std::move(file);
        m_reader = std::make_unique<LettersReader>(*m_file);
        m_reader->acceptIncident();
        return true;
    }

    //! Bare payloads have neither an ID nor a queue.
    DeadLetter named(DeadLetter letter)
    {
        ++m_position;
        if (letter.rowId.isEmpty())
            letter.rowId = QString::number(m_position);
        if (letter.address.queue.isEmpty())
            letter.address.queue = QFileInfo(m_path).completeBaseName();
        return letter;
    }

    [[nodiscard]] FileFault inFile(FileFault fault) const
    {
        fault.file = m_path;
        return fault;
    }

    QString m_path;
    std::unique_ptr<QFile> m_file;
    std::unique_ptr<LettersReader> m_reader;
    qint64 m_position = 0;
    std::optional<FileFault> m_fault;
    std::optional<FileFault> m_firstProblem;
};

QCoro::Task<Result<LetterPage>> readFilePage(std::shared_ptr<FilePass> pass, LetterQuery query)
{
    co_return co_await onWorker([pass, query] { return pass->page(query); });
}

QCoro::Task<Result<RemoveReceipt>> refuseToSettle(DeadLetter /*letter*/)
{
    co_return fail(missingAbilityError());
}

DeepLink linkToExported(const LettersHead &head)
{
    const QString firstWord = head.source.product.section(u' ', 0, 0);
    for (const BrokerDescriptor *broker : brokerDescriptors()) {
        if (broker->name().section(u' ', 0, 0) == firstWord)
            return {.kind = broker->id(),
                    .address = broker->addressKey(QUrl(head.source.address)),
                    .name = head.source.connection,
                    .queue = head.query.queue.value_or(QString())};
    }
    return {};
}

} // namespace

std::expected<FileSummary, FileFault> FileSummary::read(const QString &path, const std::atomic_bool &cancelled)
{
    FileSummary summary{.path = path};
    FilePass pass(path);
    for (auto letter = pass.next(); letter && !cancelled; letter = pass.next()) {
        ++summary.counts[{letter->address.queue, letter->address.group}];
        summary.hasHeaders = summary.hasHeaders || !letter->headers.empty();
        summary.hasLogRecords = summary.hasLogRecords || letter->isLogRecord();
    }
    if (const auto &fault = pass.fault())
        return std::unexpected(*fault);
    summary.ending = pass.reader().ending();
    summary.firstProblem = pass.firstProblem();
    if (summary.counts.empty() && summary.firstProblem)
        return std::unexpected(*summary.firstProblem);
    if (const QByteArray &json = pass.reader().incidentHead(); !json.isEmpty()) {
        auto incident = Incident::fromJson(json);
        if (!incident)
            return std::unexpected(FileFault{.file = path, .line = 1, .detail = incident.error()});
        summary.isIncident = true;
        summary.incident = *std::move(incident);
    } else if (const auto &head = pass.reader().head()) {
        summary.incident = {.head = *head, .link = linkToExported(*head)};
    }
    return summary;
}

FileBroker::FileBroker(FileSummary summary)
    : m_summary(std::move(summary))
{
    const LettersSource &source = m_summary.incident.head.source;
    m_info = {.product = source.product, .generation = source.generation, .version = source.version};
    const bool hasGroups
        = std::ranges::any_of(m_summary.counts, [](const auto &count) { return !count.first.second.isEmpty(); });
    Capabilities &can = m_info.capabilities;
    can.abilities.fill({Reason::NotOfThisBroker});
    for (const Ability ability : {Ability::ListQueues, Ability::ListLetters, Ability::Depth})
        can.set(ability, Reason::None);
    if (hasGroups)
        can.set(Ability::ListGroups, Reason::None);
    can.deadLetterQueues = !hasGroups;
    can.numbersPartitions = m_summary.hasLogRecords;
    can.headers.carried = m_summary.hasHeaders;
    can.marksDecrypted = true;
    setFailureRules(FailureRules::fromOptions(m_summary.incident.failureOptions));
}

const FileBroker *FileBroker::of(const Session *session)
{
    return session ? qobject_cast<const FileBroker *>(session->client()) : nullptr;
}

ConnectionProfile FileBroker::profile() const
{
    return {.id = QUuid::createUuid().toString(QUuid::WithoutBraces),
            .name = QFileInfo(m_summary.path).fileName(),
            .kind = descriptorFor(m_summary.incident.link.kind).id(),
            .url = QUrl::fromLocalFile(m_summary.path),
            .samplePace = ConnectionProfile::slowestSamplePace,
            .temporary = true};
}

QCoro::Task<Result<BrokerInfo>> FileBroker::probe()
{
    co_return std::as_const(m_info);
}

std::map<QString, qint64> FileBroker::countsByQueue() const
{
    std::map<QString, qint64> counts;
    for (const auto &[place, count] : m_summary.counts)
        counts[place.first] += count;
    return counts;
}

QCoro::Task<Result<std::vector<Queue>>> FileBroker::queues()
{
    std::vector<Queue> queues;
    for (const auto &[name, count] : countsByQueue())
        queues.push_back({.name = name, .deadLetters = count, .errorQueue = m_info.capabilities.deadLetterQueues});
    co_return queues;
}

QCoro::Task<Result<std::vector<ConsumerGroup>>> FileBroker::groups()
{
    std::vector<ConsumerGroup> groups;
    for (const auto &[place, count] : m_summary.counts) {
        if (!place.second.isEmpty())
            groups.push_back({.name = place.second, .queue = place.first, .deadLetters = count});
    }
    co_return groups;
}

QCoro::Task<Result<QueueRole>> FileBroker::role(QString /*queue*/)
{
    co_return QueueRole::DeadLetter;
}

std::shared_ptr<LetterReader> FileBroker::read(LetterQuery query, ReadAhead /*ahead*/)
{
    return makeCursorReader(this,
                            [pass = std::make_shared<FilePass>(m_summary.path),
                             query = std::move(query)](const LetterCursor &) { return readFilePage(pass, query); });
}

QCoro::Task<Result<PushReceipt>> FileBroker::push(PushItem /*item*/)
{
    co_return fail(missingAbilityError());
}

std::shared_ptr<Lease> FileBroker::lease()
{
    return makeDirectLease(this, refuseToSettle);
}

QCoro::Task<Result<std::vector<DepthReading>>> FileBroker::depth()
{
    std::vector<DepthReading> readings;
    for (const auto &[name, count] : countsByQueue())
        readings.push_back({.queue = name, .depth = count});
    co_return readings;
}

Permission FileBroker::addressable(const DeadLetter & /*letter*/) const
{
    return {Reason::NotOfThisBroker};
}

Broker::PayloadCheck FileBroker::payloadCheck() const
{
    return [](QByteArrayView) { return std::nullopt; };
}

std::vector<SavedFix> fixesIn(const FileBroker *file)
{
    std::vector<SavedFix> fixes;
    if (!file)
        return fixes;
    for (const IncidentCause &cause : file->summary().incident.causes) {
        for (const IncidentFix &fix : cause.fixes)
            fixes.push_back({fix.name, cause.queue, cause.cause, fix.change});
    }
    return fixes;
}

DeepLink linkToList(Session &session)
{
    const FileBroker *file = FileBroker::of(&session);
    DeepLink link = file ? file->summary().incident.link : DeepLink::to(session.profile());
    const LetterQuery &query = session.loader().query();
    if (query.queue || !file) {
        link.queue = query.queue.value_or(QString());
        link.group = query.group.value_or(QString());
    }
    return link;
}

} // namespace dlo
