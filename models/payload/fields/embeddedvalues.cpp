// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/embeddedvalues.h"

#include "payload/fields/documentopener.h"
#include "payload/fields/exactstring.h"
#include "payload/jsonpath/select.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using jsonpath::Selector;

std::vector<jsonpath::Segment> stepsOfPath(const FieldPath &path)
{
    if (path.query())
        return path.query()->segments;
    std::vector<jsonpath::Segment> steps;
    for (const QByteArray &name : path.segments()) {
        steps.push_back({.selectors = {{.kind = Selector::Kind::Name, .name = name}}});
        if (const auto index = pointerpath::index(name))
            steps.back().selectors.push_back({.kind = Selector::Kind::Index, .index = qint64(*index)});
    }
    return steps;
}

//! As an element, an attribute, a key or a column does, and a word of a sentence does not.
bool mayNameField(const QByteArray &text, const jsonpath::Segment &step)
{
    return std::ranges::any_of(step.selectors, [&text](const Selector &selector) {
        if (selector.kind != Selector::Kind::Name)
            return true;
        if (!text.contains(selector.name))
            return false;
        const QString name = QRegularExpression::escape(QString::fromUtf8(selector.name));
        return QString::fromUtf8(text).contains(
            QRegularExpression(uR"([<:"',;|\t\x00-\x09\x{fffd}]%1(?!\w)|(?<!\w)%1(?: *[:=>]|[,;|\t]\S))"_s.arg(name)));
    });
}

//! Whether \a steps lead into a document that is not JSON and may have the field.
bool entersOtherFormat(const JsonIndex &json, const std::vector<jsonpath::Segment> &steps)
{
    if (!json.text().contains(DocumentOpener::textName) && !json.text().contains(DocumentOpener::unreadName))
        return false;
    const auto hides = [&](JsonIndex::Token name) {
        return json.token(name) == DocumentOpener::unreadName
            || (json.token(name) == DocumentOpener::textName
                && mayNameField(exactstring::unescape(json.token(name + 2)), steps.back()));
    };
    jsonpath::Query before;
    for (const jsonpath::Segment &step : steps) {
        Work work(FieldPath::workForOne);
        const auto reached = jsonpath::select(json, before, work);
        if (!reached)
            return true;
        const bool looksDeeper
            = step.descendants || std::ranges::contains(step.selectors, Selector::Kind::Filter, &Selector::kind);
        for (const JsonIndex::Token value : *reached) {
            for (JsonIndex::Token at = value + 1; at < json.last(value); at = (looksDeeper ? at : json.last(at)) + 1) {
                if (json.isName(at) && hides(at))
                    return true;
            }
        }
        before.segments.push_back(step);
    }
    return false;
}

} // namespace

bool visitEmbeddedValues(FieldReader &message, const FieldPath &path, bool isFound,
                         const std::function<void(const JsonIndex &, JsonIndex::Token)> &visit)
{
    const bool isFixed = !path.query() || path.query()->isSingular();
    if ((isFixed && isFound) || !message.decoded() || (path.segments().size() == 1 && message.isPlain())
        || (message.embedded().texts.isEmpty() && message.embedded().isComplete))
        return true;
    bool isComplete = true;
    const auto search = [&](const QByteArray &text) {
        const QByteArray opened = DocumentOpener().open(text);
        if (opened.isEmpty() || !jsontext::validate(text))
            return;
        const auto json = JsonIndex::of(opened);
        bool isIncomparable = false;
        const auto values = json ? path.select(*json, FieldPath::workForOne, &isIncomparable) : std::nullopt;
        isComplete = isComplete && values && !isIncomparable && !entersOtherFormat(*json, stepsOfPath(path));
        for (const JsonIndex::Token value : values.value_or(FieldPath::Tokens())) {
            isFound = true;
            const bool isText = !isFixed && json->isObject(value) && json->token(value + 1) == DocumentOpener::textName;
            visit(*json, isText ? value + 3 : value);
        }
    };
    search(message.decoded()->text());
    for (const BodyLayer &envelope : message.envelopes()) {
        if (!isFound)
            search(envelope.withoutBody());
    }
    return isComplete;
}

} // namespace dlo
