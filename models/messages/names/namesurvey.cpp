// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/names/namesurvey.h"

#include "base/core/job.h"
#include "payload/fields/namefields.h"
#include "messages/list/lettercell.h"
#include "messages/names/messagenamer.h"
#include "messages/names/nameguess.h"
#include "messages/names/namevalue.h"

#include <algorithm>

namespace dlo {

namespace {

using QueueSamples = QMap<NameFields::Origin, std::vector<LetterEntry>>;

//! Spread over the list. All of a long list is searched only for queues that the spread has missed.
QueueSamples sampleByQueue(const EntryList &letters, const LetterStore::Counts &counts,
                           const std::atomic_bool &cancelled)
{
    constexpr size_t maxProbes = 4096;
    QueueSamples samples;
    const size_t probes = std::min(letters.size(), maxProbes);
    for (size_t probe = 0; probe < probes; ++probe) {
        const LetterEntry &letter = letters[probe * letters.size() / probes];
        samples[{letter.queue(), letter.sourceQueue()}].push_back(letter);
    }
    QHash<QString, qint64> missed;
    for (const auto &[place, count] : counts.asKeyValueRange())
        missed[place.first] = std::min<qint64>(missed.value(place.first) + count, NameGuess::sampleSize);
    for (const auto &[origin, sample] : samples.asKeyValueRange()) {
        missed.remove(origin.first);
        const size_t size = std::min(sample.size(), NameGuess::sampleSize);
        for (size_t at = 0; at < size; ++at)
            sample[at] = sample[at * sample.size() / size];
        sample.resize(size);
    }
    for (size_t row = 0; row < letters.size() && !missed.isEmpty() && !cancelled; ++row) {
        const LetterEntry &letter = letters[row];
        if (const auto wanted = missed.find(letter.queue()); wanted != missed.end()) {
            samples[{letter.queue(), letter.sourceQueue()}].push_back(letter);
            if (--*wanted <= 0)
                missed.erase(wanted);
        }
    }
    return samples;
}

} // namespace

std::optional<NameSurvey> NameSurvey::of(const EntryList &letters, const LetterStore::Counts &counts,
                                         const MessageDecoder &decoder, const std::atomic_bool &cancelled)
{
    const auto saved = NameFields::of(decoder);
    if (!saved)
        return NameSurvey();
    NameSurvey survey{.repeatsKey = true};
    QMap<NameFields::Origin, FieldPath> guesses;
    const QueueSamples samples = sampleByQueue(letters, counts, cancelled);
    for (const auto &[origin, sample] : samples.asKeyValueRange()) {
        if (cancelled)
            return std::nullopt;
        const NameGuess guess = NameGuess::of(sample, decoder);
        guesses.insert(origin, guess.best(saved->guess(origin)));
        QStringList &candidates = survey.candidates[origin.first];
        for (const NameGuess::Candidate &candidate : guess.candidates)
            candidates.append(candidate.field.text());

        const FieldPath field = saved->choice(origin.first).value_or(guesses.value(origin));
        if (field != FieldPath())
            survey.fields.append(field.text());
        constexpr size_t measured = 4; // messages, from the first to the last
        for (size_t at = 0; at < measured; ++at) {
            FieldReader message(sample[at * (sample.size() - 1) / (measured - 1)], decoder);
            const QString name = nameValue(message, field).shown();
            if (name.size() > survey.longest.size())
                survey.longest = name;
            if (!name.isEmpty() && name != lettercell::recordKey(message.letter().headers()))
                survey.repeatsKey = false;
        }
    }
    survey.fields.removeDuplicates();
    survey.repeatsKey = survey.repeatsKey && !survey.longest.isEmpty();
    saved->setGuesses(guesses);
    return survey;
}

QString NameSurvey::title() const
{
    QSet<QString> titles;
    for (const QString &field : fields)
        titles.insert(MessageNamer::titleOf(field));
    return titles.size() == 1 ? *titles.cbegin() : QString();
}

NameSurveyor::NameSurveyor(QObject *parent)
    : QObject(parent)
{
    connect(&m_follower, &LetterFollower::due, this, &NameSurveyor::start);
    connect(NameFields::notifier(), &NameFieldsNotifier::changed, &m_follower, &LetterFollower::request);
    m_follower.setSamples(true);
    m_follower.setActive(true);
}

void NameSurveyor::setLetters(LetterTableModel *letters)
{
    if (m_follower.letters())
        m_follower.letters()->disconnect(this);
    m_job.cancel();
    m_follower.setLetters(letters);
    if (!letters)
        return;
    connect(letters, &QAbstractItemModel::modelReset, this, [this] { m_follower.request(); });
}

void NameSurveyor::start()
{
    m_follower.begin();
    const LetterTableModel *table = m_follower.letters();
    if (!table || table->total() == 0)
        return m_follower.end();
    m_job.start(
        this,
        [letters = table->store().snapshot(), counts = table->store().counts(), decoder = table->decoder()](
            const std::atomic_bool &cancelled) { return NameSurvey::of(*letters, counts, decoder, cancelled); },
        [this, fields = NameFields::of(table->decoder())](const NameSurvey &survey) {
            m_follower.end();
            if (fields) // A guess that cannot be saved is made again after the next start.
                std::ignore = onWorker([fields] { return fields->save(); });
            Q_EMIT surveyed(survey);
        });
}

} // namespace dlo
