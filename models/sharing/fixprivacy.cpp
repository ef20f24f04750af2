// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "sharing/fixprivacy.h"

#include "change/jsonpatch.h"
#include "masking/messagemasker.h"
#include "masking/privatedata.h"

namespace dlo {

bool mayRevealMaskedValue(const Change &fix, const MaskRules &rules, const MaskedValues &values,
                          const QSet<QString> &originals)
{
    using Kind = ChangeSpecification::Kind;
    const ChangeSpecification &change = fix.specification();
    if (rules.isEmpty() || change.kind == Kind::Convert)
        return false;
    const MaskScan nothing(rules, {}, {});
    const MessageMasker masker(nothing, values);
    const auto isPrivateText = [&masker](const QString &text) { return masker.text(text) != text; };
    const auto hasPrivateValue = [&](const QString &parent, const JsonIndex &json) {
        for (JsonIndex::Token token = 0; token < json.count(); ++token) {
            const QString text = MaskScan::scalarText(json, token);
            if (isPrivateText(text))
                return true;
            if (json.isName(token) || privatedata::isPlaceholder(text))
                continue;
            const QString pointer = parent + json.pointerOf(token);
            const auto isMaskedIn = [&](const QString &original) { return rules.mayMask(original + pointer, false); };
            if (rules.ruleForName(pointer.section(u'/', -1), text) || isMaskedIn({})
                || std::ranges::any_of(originals, isMaskedIn))
                return true;
        }
        return false;
    };
    if (change.kind == Kind::MergePatch) {
        const auto patch = JsonIndex::of(change.text);
        return !patch || hasPrivateValue({}, *patch);
    }
    if (change.kind == Kind::JsonPatch) {
        const auto patch = JsonPatch::of(change.text);
        return !patch || std::ranges::any_of(patch->operations(), [&](const JsonPatch::Operation &operation) {
            const QString path = pointerpath::write(operation.path);
            return isPrivateText(path) || isPrivateText(pointerpath::write(operation.from))
                || isPrivateText(QString::fromUtf8(operation.before.value_or(QByteArray())))
                || hasPrivateValue(path, operation.value);
        });
    }
    // The other kinds do not say which value goes where.
    const QString text
        = QStringList{QString::fromUtf8(change.text), change.replace.place, change.replace.what, change.replace.with}
              .join(u'\n');
    const auto isPrivateField = [&](const QString &field) {
        return rules.ruleForName(field.section(u'=', 0, 0).section(u':', 0, 0), text).has_value();
    };
    return rules.masksPayloads() || isPrivateText(text)
        || std::ranges::any_of(change.lookup.set + QStringList{change.replace.place}, isPrivateField);
}

} // namespace dlo
