// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/fixsummary.h"

#include "payload/fields/exactstring.h"
#include "payload/fix/jsonpatch.h"

#include <algorithm>

namespace dlo {

namespace {

QString summaryOf(const JsonIndex &value)
{
    QString text = exactstring::shown(jsontext::minify(value.text()).value_or(value.text()));
    if (text.size() <= FixOperation::longestValue) {
        return text;
    }
    const qsizetype kept = FixOperation::longestValue - 1;
    text.truncate(text.at(kept).isLowSurrogate() ? kept - 1 : kept);
    return text + u'…';
}

} // namespace

std::vector<FixOperation> summarisePatch(const step::Patch &step)
{
    using Kind = FixOperation::Kind;
    using Operation = JsonPatch::Operation;
    const auto patch = JsonPatch::of(step.text);
    if (!patch) {
        return {};
    }
    std::vector<FixOperation> steps;
    std::vector<const Operation *> testedArrays;
    const Operation *previous = nullptr;
    for (const Operation &operation : patch->operations()) {
        const QString path = pointerpath::write(operation.path);
        const auto isParent = [&](const Operation *test) {
            return operation.path.size() == test->path.size() + 1 && pointerpath::isInside(operation.path, test->path);
        };
        switch (operation.kind) {
        case JsonPatch::Kind::Test:
            steps.push_back({.kind = Kind::Require, .path = path, .oldValue = summaryOf(operation.value)});
            if (operation.value.isArray(0)) {
                testedArrays.push_back(&operation);
            }
            break;
        case JsonPatch::Kind::Replace:
        case JsonPatch::Kind::Remove:
            if (!previous || previous->kind != JsonPatch::Kind::Test || previous->path != operation.path) {
                if (operation.kind == JsonPatch::Kind::Replace)
                    return {};
                steps.push_back({.kind = Kind::Discard, .path = path});
                break;
            }
            steps.back().kind = Kind::Remove;
            if (operation.kind == JsonPatch::Kind::Replace) {
                steps.back().kind = Kind::Replace;
                steps.back().newValue = summaryOf(operation.value);
            }
            break;
        case JsonPatch::Kind::Add: // in an object it could overwrite a member
            if (std::ranges::none_of(testedArrays, isParent)) {
                return {};
            }
            [[fallthrough]];
        case JsonPatch::Kind::Create:
            steps.push_back({.kind = Kind::Add, .path = path, .newValue = summaryOf(operation.value)});
            break;
        case JsonPatch::Kind::Rename:
            steps.push_back({.kind = Kind::Rename, .path = pointerpath::write(operation.from), .newPath = path});
            break;
        case JsonPatch::Kind::Copy:
            std::erase(steps,
                       FixOperation{.kind = Kind::Add, .path = path, .newValue = QStringLiteral("null")}); // its guard
            steps.push_back({.kind = Kind::Copy, .path = pointerpath::write(operation.from), .newPath = path});
            break;
        case JsonPatch::Kind::Move:
            return {};
        }
        previous = &operation;
    }
    return steps;
}

} // namespace dlo
