// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/names/nameguess.h"

#include "brokers/headerrules.h"
#include "payload/fields/plainwords.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/names/namescore.h"
#include "payload/masking/privatedata.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Collects the strings and numbers of messages by their FieldPath text.
class FieldSampler
{
public:
    void add(const JsonIndex *json, const std::vector<Header> &headers)
    {
        m_message.clear();
        m_visited = 0;
        if (json && json->isContainer(0))
            addMembers(*json, 0, {}, {});
        for (const Header &header : headers)
            addHeader(header, u"header:"_s);
    }

    //! After add(), for the same message.
    void addEnvelope(const BodyLayer &envelope)
    {
        if (envelope.headersAt.isEmpty())
            return;
        for (const Header &header : envelope.headers)
            addHeader(header, envelope.headersAt + u'/');
    }

    [[nodiscard]] const QMap<QString, SampledField> &fields() const { return m_fields; }

private:
    using Place = SampledField::Place;
    static constexpr qsizetype maxDepth = 6;
    static constexpr int maxMembers = 1000;
    static constexpr qsizetype maxValueBytes = 200;

    //! Any other name may itself be data, which must not be stored as a path.
    static bool isPlainName(const QString &name)
    {
        static const QRegularExpression form(uR"(\A[\p{L}_](?!.*\d{3})[\p{L}\p{N}_.-]{0,63}\z)"_s);
        return name.contains(form);
    }

    void addValue(const QString &path, Place place, const QStringList &names, const QString &value)
    {
        if (value.isEmpty() || privatedata::isPlaceholder(value) || m_message.contains(path))
            return;
        m_message.insert(path, value);
        SampledField &field = m_fields[path];
        field.place = std::max(field.place, place);
        field.names = names;
        field.values.append(value);
    }

    void addHeader(const Header &header, const QString &prefix)
    {
        if (!header.value || header.value->size() > maxValueBytes || !isPlainName(header.name))
            return;
        const QString value = QString::fromUtf8(*header.value);
        const bool isKey = header.name == recordKeyRow;
        // If the key repeats a field, the name of that field says what it is.
        if (!isKey || m_message.key(value).isEmpty())
            addValue(prefix + header.name, isKey ? Place::RecordKey : Place::Header, {header.name}, value);
    }

    static bool isEnvelope(const JsonIndex &json, JsonIndex::Token object)
    {
        bool found = false;
        int left = maxMembers;
        json.forEach(object, [&](JsonIndex::Token name, JsonIndex::Token value) {
            const QByteArrayView quoted = json.token(name);
            found = quoted == "\"specversion\""
                || (json.isContainer(value) && quoted != "\"attributes\"" && isWrapperName(textOfValue(quoted)));
            return !found && --left > 0;
        });
        return found;
    }

    void addMembers(const JsonIndex &json, JsonIndex::Token parent, const QString &path, const QStringList &names)
    {
        const bool isArray = json.isArray(parent);
        // The elements of other arrays are parts of a message, such as the items of an order.
        if (names.size() >= maxDepth || (isArray && !names.isEmpty() && !isWrapperName(names.last())))
            return;
        const Place place = !isArray && isEnvelope(json, parent) ? Place::Envelope : Place::Payload;
        int position = 0;
        json.forEach(parent, [&](JsonIndex::Token nameToken, JsonIndex::Token value) {
            QString name = isArray ? QString() : textOfValue(json.token(nameToken));
            if (name == u"before" && json.isObject(value)) // See nameValue().
                name = u"after"_s;
            if (isArray || isPlainName(name)) {
                const QString child = path + u'/' + (isArray ? QString::number(position++) : name);
                const bool isScalar = json.isString(value) || json.kind(value) == JsonTokenKind::Number;
                if (json.isContainer(value))
                    addMembers(json, value, child, names + QStringList{name});
                else if (isScalar && json.token(value).size() <= maxValueBytes)
                    addValue(child, place, names + QStringList{name}, textOfValue(json.token(value)));
            }
            return ++m_visited < maxMembers && position < 2; // A task has its arguments in two elements.
        });
    }

    QMap<QString, SampledField> m_fields;
    QHash<QString, QString> m_message; //!< the values of the current message
    int m_visited = 0;
};

} // namespace

NameGuess NameGuess::of(std::span<const LetterEntry> sample, const MessageDecoder &decoder)
{
    constexpr qsizetype maxBytes = qsizetype(4) * 1024 * 1024;
    NameGuess guess;
    if (sample.empty())
        return guess;
    FieldSampler sampler;
    qsizetype &messages = guess.messages;
    for (qsizetype bytes = 0; messages < std::ssize(sample) && bytes < maxBytes; ++messages) {
        FieldReader message(sample[size_t(messages)], decoder);
        const JsonIndex *json = message.decoded() ? message.decoded()->json() : nullptr;
        sampler.add(json, message.letter().headers());
        for (const BodyLayer &envelope : message.envelopes())
            sampler.addEnvelope(envelope);
        const auto hasHeaders = [](const BodyLayer &envelope) { return !envelope.headersAt.isEmpty(); };
        guess.readable += json || std::ranges::any_of(message.envelopes(), hasHeaders) ? 1 : 0;
        bytes += message.text().size();
    }
    const LetterEntry &first = sample.front();
    const QStringList words = fieldrole::wordsOf(first.sourceQueue().isEmpty() ? first.queue() : first.sourceQueue());
    for (const auto &[text, field] : sampler.fields().asKeyValueRange()) {
        const int score = nameScore(field, text.startsWith(u'/') ? guess.readable : messages, words);
        if (score == 0)
            continue;
        if (const auto path = FieldPath::parse(text))
            guess.candidates.push_back({*path, score});
    }
    std::ranges::stable_sort(guess.candidates, std::greater(), &Candidate::score);
    return guess;
}

FieldPath NameGuess::best(const std::optional<FieldPath> &previous) const
{
    // A saved guess changes only if so many messages contradict it.
    constexpr qsizetype conclusiveSample = 8;
    constexpr int clearLead = 30;
    constexpr int convincing = 55;
    const Candidate first = candidates.empty() ? Candidate() : candidates.front();
    if (!previous)
        return first.field;
    // In the last few messages of a queue, even a constant looks unique.
    if (*previous == FieldPath())
        return messages >= conclusiveSample || first.score >= convincing ? first.field : FieldPath();
    if (readable < conclusiveSample)
        return *previous;
    const auto kept = std::ranges::find(candidates, *previous, &Candidate::field);
    const bool stays = kept != candidates.end() && kept->score + clearLead > first.score;
    return stays ? *previous : first.field;
}

} // namespace dlo
