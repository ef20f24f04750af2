// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/sharing/fixprivacy.h"

#include "payload/fix/headerstep.h"
#include "payload/fix/jsonpatch.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/headerfield.h"
#include "payload/fields/pointerpattern.h"
#include "base/json/jsonpointer.h"
#include "payload/masking/messagemasker.h"
#include "payload/masking/privatedata.h"

namespace dlo {

namespace {

//! Whether a step may hold private data.
class StepPrivacy
{
public:
    StepPrivacy(const MaskRules &rules, const MessageMasker &masker, const QSet<QString> &originals)
        : m_rules(rules)
        , m_masker(masker)
        , m_originals(originals)
    { }

    bool operator()(const step::Payloads &) const { return true; }
    bool operator()(const step::Payload &step) const { return mayGoAnywhere(QString::fromUtf8(step.bytes), {}); }
    bool operator()(const step::Merge &step) const { return isPrivateAt({}, step.text); }
    bool operator()(const step::Patch &step) const
    {
        const auto patch = JsonPatch::of(step.text);
        return !patch || std::ranges::any_of(patch->operations(), [this](const JsonPatch::Operation &operation) {
            return isPrivateText(pointerpath::write(operation.from))
                || isPrivateText(QString::fromUtf8(operation.before.value_or(QByteArray())))
                || isPrivateAt(pointerpath::write(operation.path), operation.value.text());
        });
    }
    bool operator()(const step::Replace &step) const
    {
        return mayGoAnywhere(QStringList{step.place, step.what, step.with}.join(u'\n'), {step.place});
    }
    bool operator()(const step::Lookup &step) const { return mayGoAnywhere(QString::fromUtf8(step.csv), step.set); }
    bool operator()(const step::Convert &step) const
    {
        return isPrivateText(step.place) || isPrivateText(step.fromFormat) || isPrivateText(step.toFormat)
            || std::ranges::any_of(step.values, [&](const QString &value) {
                   return step.place.startsWith(u'/') ? isPrivateAt(step.place, exactstring::quoted(value.toUtf8()))
                                                      : mayGoAnywhere(value, {step.place});
               });
    }
    bool operator()(const step::Mend &) const { return false; }
    bool operator()(const step::Set &step) const
    {
        return isPrivateAt(step.place, step.value) || isPrivateAt(step.place, step.only.value_or(QByteArray()));
    }
    bool operator()(const step::Add &step) const
    {
        return isPrivateAt(step.place, step.value) || isPrivateText(step.before.value_or(QString()));
    }
    bool operator()(const step::Remove &step) const
    {
        return isPrivateAt(step.place, step.only.value_or(QByteArray()));
    }
    bool operator()(const step::Move &step) const { return isPrivateText(step.place) || isPrivateText(step.to); }

private:
    [[nodiscard]] bool isPrivateText(const QString &text) const { return m_masker.text(text) != text; }

    //! \a value is JSON, or empty.
    [[nodiscard]] bool isPrivateAt(const QString &place, const QByteArray &value) const
    {
        const JsonIndex json = JsonIndex::of(value).value_or(JsonIndex());
        for (JsonIndex::Token token = 0; token < json.count(); ++token) {
            const QString text = MaskScan::scalarText(json, token);
            if (isPrivateText(text))
                return true;
            if (json.isName(token) || privatedata::isPlaceholder(text))
                continue;
            const QString header = headerNameIn(place);
            const QString pointer = header.isEmpty() ? place + json.pointerOf(token) : jsonpointer::step(header);
            const auto isMaskedIn = [&](const QString &original) { return m_rules.mayMask(original + pointer, false); };
            if (m_rules.ruleForName(pointerpattern::nameOf(pointer), text) || isMaskedIn({})
                || std::ranges::any_of(m_originals, isMaskedIn))
                return true;
        }
        return isPrivateText(place);
    }

    //! For steps that do not say which value goes where.
    [[nodiscard]] bool mayGoAnywhere(const QString &text, const QStringList &fields) const
    {
        return m_rules.masksPayloads() || isPrivateText(text) || std::ranges::any_of(fields, [&](const QString &field) {
                   return m_rules.ruleForName(field.section(u'=', 0, 0).section(u':', 0, 0), text).has_value();
               });
    }

    const MaskRules &m_rules;
    const MessageMasker &m_masker;
    const QSet<QString> &m_originals;
};

} // namespace

bool mayRevealMaskedValue(const Change &fix, const MaskRules &rules, const MaskedValues &values,
                          const QSet<QString> &originals)
{
    if (rules.isEmpty())
        return false;
    const MaskScan nothing(rules, {}, {});
    const MessageMasker masker(nothing, values);
    const StepPrivacy isPrivate(rules, masker, originals);
    return std::ranges::any_of(fix.specification().steps, [&](const FixStep &step) {
        const auto isMasked = [&rules](const QString &name) { return rules.masksHeader(name); };
        return std::ranges::any_of(headerNamesOf(step), isMasked) || std::visit(isPrivate, step);
    });
}

} // namespace dlo
