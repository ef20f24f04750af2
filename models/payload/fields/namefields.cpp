// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/namefields.h"

#include "payload/chain/queuedecoders.h"
#include "payload/fields/messagedecoder.h"
#include "base/storage/lockedfile.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto nameFileCode = "name-fields"_L1;
constexpr auto chosenMember = "chosen"_L1;
constexpr auto guessedMember = "guessed"_L1;

std::optional<FieldPath> storedNameField(const QJsonValue &value)
{
    if (!value.isString())
        return std::nullopt;
    const auto path = value.toString().isEmpty() ? FieldPath() : FieldPath::parse(value.toString());
    return path ? std::optional(*path) : std::nullopt;
}

} // namespace

NameFields::NameFields(QString file)
    : m_file(std::move(file))
{ }

std::shared_ptr<NameFields> NameFields::of(const MessageDecoder &decoder)
{
    return decoder.settings().decoders ? decoder.settings().decoders->nameFields() : nullptr;
}

NameFieldsNotifier *NameFields::notifier()
{
    static NameFieldsNotifier instance;
    return &instance;
}

NameFields::Entries &NameFields::entries()
{
    if (m_entries)
        return *m_entries;
    m_entries = Entries();
    const auto stored = LockedFile(m_file, nameFileCode).readObject().value_or(std::nullopt);
    if (!stored)
        return *m_entries;
    const QJsonObject chosen = stored->object().value(chosenMember).toObject();
    for (auto dlq = chosen.begin(); dlq != chosen.end(); ++dlq)
        m_entries->choices.insert(dlq.key(), storedNameField(*dlq));
    const QJsonObject guessed = stored->object().value(guessedMember).toObject();
    for (auto dlq = guessed.begin(); dlq != guessed.end(); ++dlq) {
        const QJsonObject sources = dlq->toObject();
        for (auto source = sources.begin(); source != sources.end(); ++source) {
            if (const auto path = storedNameField(*source); path && *path != FieldPath())
                m_entries->guesses.insert({dlq.key(), source.key()}, *path);
        }
    }
    return *m_entries;
}

std::optional<FieldPath> NameFields::field(const Origin &origin)
{
    return choice(origin.first).or_else([&] { return guess(origin); });
}

std::optional<FieldPath> NameFields::choice(const QString &dlq)
{
    const QMutexLocker lock(&m_mutex);
    return entries().choices.value(dlq);
}

std::optional<FieldPath> NameFields::guess(const Origin &origin)
{
    const QMutexLocker lock(&m_mutex);
    const auto found = entries().guesses.constFind(origin);
    return found == entries().guesses.cend() ? std::nullopt : std::optional(*found);
}

void NameFields::setChoice(const QString &dlq, const std::optional<FieldPath> &field)
{
    QMutexLocker lock(&m_mutex);
    entries().choices.insert(dlq, field);
    m_unsaved.choices.insert(dlq, field);
    lock.unlock();
    Q_EMIT notifier()->changed();
}

void NameFields::setGuesses(const QMap<Origin, FieldPath> &guesses)
{
    bool hasChanged = false;
    QMutexLocker lock(&m_mutex);
    for (const auto &[origin, path] : guesses.asKeyValueRange()) {
        if (std::exchange(entries().guesses[origin], path) != path) {
            m_unsaved.guesses.insert(origin, path);
            hasChanged = true;
        }
    }
    lock.unlock();
    if (hasChanged)
        Q_EMIT notifier()->changed();
}

Result<void> NameFields::save()
{
    const QMutexLocker saving(&m_saving);
    QMutexLocker lock(&m_mutex);
    Entries changes = std::exchange(m_unsaved, {});
    lock.unlock();
    if (changes.choices.isEmpty() && changes.guesses.isEmpty())
        return {};
    auto written = write(changes);
    if (!written) { // The next call tries again.
        lock.relock();
        changes.choices.insert(m_unsaved.choices);
        changes.guesses.insert(m_unsaved.guesses);
        m_unsaved = std::move(changes);
    }
    return written;
}

Result<void> NameFields::write(const Entries &changes) const
{
    LockedFile file(m_file, nameFileCode);
    if (auto locked = file.lock(std::chrono::seconds(2)); !locked)
        return locked;
    const auto stored = file.readObject();
    if (!stored) {
        const auto damaged = file.read(LockedFile::largestSettings).value_or(std::nullopt);
        if (!damaged || !file.backUp(*damaged))
            return fail(stored.error());
    }
    QJsonObject root = stored && *stored ? (*stored)->object() : QJsonObject();
    QJsonObject chosen = root.value(chosenMember).toObject();
    for (const auto &[dlq, path] : changes.choices.asKeyValueRange()) {
        if (path)
            chosen.insert(dlq, path->text());
        else
            chosen.remove(dlq);
    }
    QJsonObject guessed = root.value(guessedMember).toObject();
    for (const auto &[origin, path] : changes.guesses.asKeyValueRange()) {
        QJsonObject sources = guessed.value(origin.first).toObject();
        sources.insert(origin.second, path.text());
        guessed.insert(origin.first, sources);
    }
    root.insert(chosenMember, chosen);
    root.insert(guessedMember, guessed);
    return file.write(QJsonDocument(root).toJson(), FileAccess::Owner);
}

} // namespace dlo
