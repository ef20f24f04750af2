// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/sampleloader.h"

#include "base/core/job.h"
#include "messages/diagnosis/validation/errorreader.h"
#include "brokers/processedsampler.h"
#include "payload/chain/encryptedvalue.h"
#include "payload/chain/queuedecoders.h"
#include "payload/fields/messagedecoder.h"
#include "messages/diagnosis/readablepayload.h"
#include "messages/exchange/lettersreader.h"
#include "journal/journalworker.h"
#include "payload/schema/schemafile.h"
#include "redrive/plan/repairhistory.h"

#include <QFile>

#include <random>

namespace dlo {

namespace {

constexpr qsizetype fewSamples = 5; //!< with fewer from the broker, the copies that held may say more

//! Decodes samples as the dead letters of a queue are decoded. For a worker.
class SampleDecoder
{
public:
    SampleDecoder(MessageDecoder::Settings settings, DeadLetter model)
        : m_model(std::move(model))
    {
        settings.failures.reset(); // a sample is no failure record
        if (settings.decoders) // the schema ID of a sample must not keep the dead letters from being changed
            settings.decoders = settings.decoders->detached();
        m_decoder = MessageDecoder(std::move(settings));
    }

    //! \a mayBeDecoded: JSON that the queue's decoders refuse is taken as it is.
    [[nodiscard]] QByteArrayList texts(const SampleLoader::Messages &samples, bool mayBeDecoded = false) const
    {
        QByteArrayList texts;
        for (DeadLetter sample : samples) {
            if (std::exchange(sample.address.queue, m_model.address.queue) != m_model.address.queue)
                sample.sourceQueue = m_model.sourceQueue;
            if (const auto decoded = readPayload(sample, m_decoder); decoded && jsontext::validate(decoded->text))
                texts += decoded->text;
            else if (mayBeDecoded && jsontext::validate(sample.payload.view())
                     && !EncryptedValue::mayBeIn(sample.payload.view()))
                texts += sample.payload.bytes();
        }
        return texts;
    }

private:
    DeadLetter m_model;
    MessageDecoder m_decoder;
};

QByteArray attachedSchemaOf(const DeadLetter &letter, const MessageDecoder &decoder)
{
    const auto &decoders = decoder.settings().decoders;
    if (!decoders || !decoders->schemaFiles())
        return {};
    for (const QString &file :
         decoders->schemaFiles()(letter.address.queue) + decoders->schemaFiles()(letter.home().queue)) {
        if (const auto schema = schemafile::readJsonSchema(file))
            return *schema;
    }
    return {};
}

Expectations expectationsOfDeadLetters(const SampleLoader::Messages &letters, const MessageDecoder &decoder)
{
    const auto mayNeedThem = [](const DeadLetter &letter) {
        const ErrorReading::Kind kind = readError(letter.error).kind;
        return kind == ErrorReading::Kind::Silent || kind == ErrorReading::Kind::Validation;
    };
    if (std::ranges::none_of(letters, mayNeedThem))
        return {};
    QByteArrayList texts;
    for (const DeadLetter &letter : letters) {
        if (const auto decoded = readPayload(letter, decoder))
            texts += decoded->text;
    }
    return Expectations::of(Expectations::Source::DeadLetters, texts);
}

//! The candidates for healthy messages.
struct SampleSets
{
    SampleLoader::Messages file = {};
    SampleLoader::Messages processed = {};
    SampleLoader::Messages held = {};
};

const QString &originOfSample(const DeadLetter &sample)
{
    return sample.sourceQueue.isEmpty() ? sample.address.queue : sample.sourceQueue;
}

QSet<QString> namedSourcesOf(const SampleLoader::Messages &letters)
{
    QSet<QString> sources;
    for (const DeadLetter &letter : letters)
        sources += letter.sourceQueue;
    sources.remove(QString());
    return sources;
}

SampleLoader::Messages samplesWhere(const SampleLoader::Messages &samples, const auto &isWanted)
{
    SampleLoader::Messages wanted;
    std::ranges::copy_if(samples, std::back_inserter(wanted), isWanted);
    return wanted;
}

//! For dead letters like \a model.
Expectations bestExpectations(const SampleSets &sets, QByteArray schema, const DeadLetter &model,
                              const MessageDecoder &decoder)
{
    using enum Expectations::Source;
    if (schema.isEmpty())
        schema = attachedSchemaOf(model, decoder);
    const SampleDecoder samples(decoder.settings(), model);
    if (const QByteArrayList texts = samples.texts(sets.file, true); !texts.isEmpty())
        return Expectations::of(File, texts, schema);
    const QByteArrayList ofBroker = samples.texts(sets.processed);
    const QByteArrayList ofHeld = ofBroker.size() < fewSamples ? samples.texts(sets.held) : QByteArrayList();
    if (ofHeld.size() > ofBroker.size())
        return Expectations::of(HeldCopies, ofHeld, schema);
    if (!ofBroker.isEmpty())
        return Expectations::of(Processed, ofBroker, schema);
    return schema.isEmpty() ? Expectations() : Expectations::of(Schema, {}, schema);
}

Expectations chooseExpectations(const SampleLoader::Given &given, const SampleLoader::Messages &processed,
                                const repairhistory::HeldCopies &copies, const SampleLoader::Messages &letters,
                                const MessageDecoder &decoder)
{
    SampleLoader::Messages held = copies.repaired;
    held.insert(held.end(), copies.unchanged.begin(), copies.unchanged.end());
    const QSet<QString> named = namedSourcesOf(letters) + namedSourcesOf(held);
    const auto isUnnamed = [&named](const DeadLetter &sample) { return !named.contains(originOfSample(sample)); };
    const auto isForAll = [&](const DeadLetter &sample) { return sample.sourceQueue.isEmpty() && isUnnamed(sample); };
    const SampleLoader::Messages forAll = samplesWhere(given.file, isForAll);

    QHash<QString, Expectations> bySource;
    for (const DeadLetter &model : letters) {
        const QString &source = model.sourceQueue;
        if (bySource.contains(source))
            continue;
        const auto isOwn = [&](const DeadLetter &sample) {
            return source.isEmpty() ? isUnnamed(sample) : originOfSample(sample) == source;
        };
        const SampleLoader::Messages file = samplesWhere(given.file, isOwn);
        const SampleSets own{file.empty() ? forAll : file, samplesWhere(processed, isOwn), samplesWhere(held, isOwn)};
        bySource.insert(source, bestExpectations(own, given.schema, model, decoder));
    }
    const DeadLetter unknown{.address = {.queue = letters.front().address.queue}};
    const Expectations first = bySource.value(letters.front().sourceQueue);
    const Expectations all = first.isEmpty() ? expectationsOfDeadLetters(letters, decoder) : first;
    const Expectations others = bestExpectations({.file = forAll}, given.schema, unknown, decoder);
    if (all.isEmpty() && std::ranges::all_of(bySource, &Expectations::isEmpty))
        return {};
    return all.withSources(bySource, others);
}

QCoro::Task<SampleLoader::Messages> readProcessed(SampleLoader::Connection connection, SampleLoader::Messages letters)
{
    const QString queue = letters.front().address.queue;
    ProcessedSampler *sampler = connection.broker->processedSampler();
    if (!sampler)
        co_return SampleLoader::Messages();
    for (DeadLetter &letter : letters) {
        if (letter.sourceQueue.isEmpty())
            letter.sourceQueue = connection.broker->deadLetterMarks().value(queue);
    }
    auto samples = co_await sampler->sample(letters);
    if (samples.empty() || !connection.journal)
        co_return samples;
    const auto kept = co_await callJournal(connection.journal, repairhistory::withoutRemoved, connection.key, queue,
                                           samples, clockOf(connection.broker));
    co_return kept.value_or(SampleLoader::Messages());
}

} // namespace

std::expected<SampleLoader::Messages, FileFault> SampleLoader::readFile(const QString &path, userfile::Source source)
{
    const auto file = userfile::open(path, source);
    if (!file)
        return std::unexpected(file.error());
    const auto named = [&path](FileFault fault) {
        fault.file = path;
        return std::unexpected(std::move(fault));
    };
    LettersReader reader(**file);
    Messages kept;
    // Reservoir sampling, because a fixed stride could miss one of several event types that alternate.
    std::minstd_rand random; // NOLINT(bugprone-random-generator-seed): a file must always give the same causes
    for (std::size_t count = 1; auto item = reader.next(); ++count) {
        auto *read = std::get_if<ReadLetter>(&*item);
        if (!read)
            return named(std::get<FileFault>(*item));
        if (std::ssize(kept) < Expectations::mostSamples)
            kept.push_back(std::move(read->letter));
        else if (const std::size_t slot = random() % count; slot < kept.size())
            kept[slot] = std::move(read->letter);
    }
    if (reader.fault())
        return named(reader.fault()->where);
    if (kept.empty())
        return std::unexpected(unusableFile(path));
    return kept;
}

bool SampleLoader::Survey::wants(const QString &sourceQueue)
{
    constexpr qsizetype mostSources = 50;
    const bool isNew = sources.size() < mostSources && !sources.contains(sourceQueue);
    if (isNew)
        sources += sourceQueue;
    return isNew || letters.size() < surveyedLetters;
}

FileFault SampleLoader::unusableFile(const QString &path)
{
    return {.file = path,
            .detail
            = QCoreApplication::translate("SampleLoader", "The file has no message that can be decoded as JSON.")};
}

QCoro::Task<Expectations> SampleLoader::load(Connection connection, Messages letters, Given given)
{
    const MessageDecoder decoder = MessageDecoder::of(connection.broker);
    repairhistory::HeldCopies copies;
    const QSet<QString> inFile = namedSourcesOf(given.file);
    if (given.file.empty() || (!inFile.isEmpty() && !inFile.contains(namedSourcesOf(letters)))) {
        if (!m_processed && connection.broker) {
            auto processed = co_await readProcessed(connection, letters);
            m_processed = std::move(processed);
        }
        const auto held = co_await callJournal(connection.journal, repairhistory::heldCopies, connection.key,
                                               letters.front().address.queue);
        copies = held.value_or(repairhistory::HeldCopies());
    }
    co_return co_await onWorker(chooseExpectations, given, m_processed.value_or(Messages()), copies, letters, decoder);
}

} // namespace dlo
