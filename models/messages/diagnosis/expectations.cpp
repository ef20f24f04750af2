// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/expectations.h"

#include "payload/fields/plainwords.h"
#include "messages/diagnosis/cause/eventtype.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/fieldwalk.h"
#include "messages/diagnosis/schemaprofile.h"
#include "messages/diagnosis/valueform.h"
#include "base/json/jsonpointer.h"

#include <QSet>

namespace dlo {

namespace {

//! What tells the event type of a payload. Names count wherever they are, so that a moved member changes nothing.
struct Outline
{
    QSet<QString> names = {};
    QString tag = {}; //!< the value of a member such as "type"
};

//! Only the members in \a tagFields are tags.
Outline outlineOf(const JsonIndex &document, const QSet<QString> &tagFields)
{
    Outline outline;
    QSet<QString> seen{QString()}; // the elements of an array repeat their names
    for (const FieldValue &part : fieldValues(document)) {
        if (!seen.contains(part.name)) {
            seen += part.name;
            outline.names.insert(withoutStyle(part.name));
        }
        if (outline.tag.isEmpty() && tagFields.contains(part.field) && document.isString(part.value))
            outline.tag = withoutStyle(textOfValue(document.token(part.value)));
    }
    return outline;
}

//! Samples of one event type, or of several with the same members.
struct EventType
{
    QSet<QString> tags = {};
    QSet<QString> always = {}; //!< names
    QSet<QString> ever = {};
    std::vector<size_t> samples = {};

    //! From 0 to 1. Optional members do not count against it.
    [[nodiscard]] double likeness(const Outline &outline) const
    {
        const auto known
            = std::ranges::count_if(outline.names, [this](const QString &name) { return ever.contains(name); });
        const auto absent
            = std::ranges::count_if(always, [&](const QString &name) { return !outline.names.contains(name); });
        const double names = double(known + 1) / double(outline.names.size() + absent + 1);
        if (outline.tag.isEmpty())
            return known > 0 || ever.isEmpty() ? names : 0;
        return tags.contains(outline.tag) ? (1 + names) / 2 : 0;
    }

    void merge(const EventType &other)
    {
        tags += other.tags;
        always &= other.always;
        ever += other.ever;
        samples.insert(samples.end(), other.samples.begin(), other.samples.end());
    }
};

std::optional<size_t> closestType(const std::vector<EventType> &types, const Outline &outline)
{
    double best = 0.55;
    std::optional<size_t> closest;
    for (size_t at = 0; at < types.size(); ++at) {
        if (const double likeness = types[at].likeness(outline); likeness > best) {
            best = likeness;
            closest = at;
        }
    }
    return closest;
}

std::vector<EventType> eventTypesOf(const std::vector<JsonIndex> &samples, const QSet<QString> &tagFields)
{
    std::vector<EventType> types;
    for (size_t at = 0; at < samples.size(); ++at) {
        const Outline outline = outlineOf(samples[at], tagFields);
        const EventType own{.tags = {outline.tag}, .always = outline.names, .ever = outline.names, .samples = {at}};
        if (const auto closest = closestType(types, outline))
            types[*closest].merge(own);
        else
            types.push_back(own);
    }
    std::vector<EventType> merged;
    for (const EventType &type : types) {
        if (const auto same = std::ranges::find(merged, type.always, &EventType::always); same != merged.end())
            same->merge(type);
        else
            merged.push_back(type);
    }
    return merged;
}

QSet<QString> tagFieldsOf(const std::vector<JsonIndex> &samples)
{
    QSet<QString> fields;
    for (const JsonIndex &sample : samples) {
        for (const FieldValue &part : fieldValues(sample)) {
            if (part.parent == 0 || part.field.startsWith(u"/meta") || part.field.startsWith(u"/header"))
                fields.insert(part.field);
        }
    }
    fields.removeIf([](const QString &field) { return !fieldrole::isEventType(field); });
    return fields;
}

//! The only one of a schema's \a alternatives whose constants \a document has.
const PayloadProfile *alternativeFor(const std::vector<PayloadProfile> &alternatives, const JsonIndex &document)
{
    if (alternatives.size() < 2)
        return alternatives.empty() ? nullptr : &alternatives.front();
    const auto parts = fieldValues(document);
    const auto fits = [&](const PayloadProfile &profile) {
        return std::ranges::all_of(parts, [&](const FieldValue &part) {
            const FieldProfile *field = part.parent == 0 ? profile.at(part.field) : nullptr;
            return !field || !field->constant() || *field->constant() == document.value(part.value);
        });
    };
    return std::ranges::count_if(alternatives, fits) == 1 ? &*std::ranges::find_if(alternatives, fits) : nullptr;
}

} // namespace

struct Expectations::Data
{
    Source source = Source::None;
    qsizetype sampleCount = 0;
    QSet<QString> tagFields = {};
    std::vector<EventType> types = {};
    std::vector<PayloadProfile> profiles = {}; //!< one for each of the types
    std::vector<PayloadProfile> ofSchema = {};
    QSet<QString> typeNames = {};
};

Expectations Expectations::of(Source source, const QByteArrayList &samples, const QByteArray &schema)
{
    std::vector<JsonIndex> documents;
    std::vector<bool> wasQuoted;
    const qsizetype used = std::min(samples.size(), mostSamples);
    for (qsizetype at = 0; at < used; ++at) {
        const QByteArray &sample = samples[at * samples.size() / used];
        const auto inner = valueform::quotedContainer(sample);
        if (auto document = JsonIndex::of(inner.value_or(sample))) {
            documents.push_back(*std::move(document));
            wasQuoted.push_back(inner.has_value());
        }
    }
    Data data{.source = documents.empty() ? Source::Schema : source,
              .sampleCount = std::ssize(documents),
              .tagFields = tagFieldsOf(documents),
              .ofSchema = profilesOfSchema(schema)};
    for (const JsonIndex &document : documents)
        data.typeNames += PayloadTypes::of(document.text()).named;
    data.types = eventTypesOf(documents, data.tagFields);
    for (const EventType &type : data.types) {
        PayloadProfile &profile = data.profiles.emplace_back(source);
        for (const size_t sample : type.samples)
            profile.add(documents[sample], wasQuoted[sample]);
    }
    Expectations expectations;
    if (!documents.empty() || !data.ofSchema.empty())
        expectations.m_data = std::make_shared<const Data>(std::move(data));
    return expectations;
}

struct Expectations::Sources
{
    QHash<QString, Expectations> bySource;
    Expectations others;
};

Expectations Expectations::withSources(QHash<QString, Expectations> bySource, Expectations others) const
{
    Expectations all = *this;
    all.m_sources = std::make_shared<const Sources>(std::move(bySource), std::move(others));
    return all;
}

Expectations Expectations::forSource(const QString &sourceQueue) const
{
    if (m_sources)
        return m_sources->bySource.value(sourceQueue, m_sources->others);
    return source() == Source::DeadLetters ? Expectations() : *this;
}

Expectations::Source Expectations::source() const
{
    return m_data ? m_data->source : Source::None;
}

qsizetype Expectations::sampleCount() const
{
    return m_data ? m_data->sampleCount : 0;
}

bool Expectations::hasEventType(const QString &type) const
{
    return m_data && m_data->typeNames.contains(type);
}

const PayloadProfile *Expectations::profileFor(const JsonIndex &document) const
{
    const PayloadProfile *sampled = sampledFor(document);
    if (sampled && sampled->isOfHealthy() && sampled->messages() >= FieldProfile::many)
        return sampled;
    const PayloadProfile *declared = declaredFor(document);
    return declared ? declared : sampled;
}

const PayloadProfile *Expectations::sampledFor(const JsonIndex &document) const
{
    if (!m_data || m_data->types.empty())
        return nullptr;
    const auto type = closestType(m_data->types, outlineOf(document, m_data->tagFields));
    return type ? &m_data->profiles[*type] : nullptr;
}

const PayloadProfile *Expectations::declaredFor(const JsonIndex &document) const
{
    return m_data ? alternativeFor(m_data->ofSchema, document) : nullptr;
}

} // namespace dlo
