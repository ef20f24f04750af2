// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/printedvalue.h"

#include "messages/diagnosis/validation/quotedtext.h"

namespace dlo::validation {

namespace {

//! False at the end of the text.
bool skipPrintedSeparators(QStringView text, qsizetype &at)
{
    while (at < text.size() && (text[at].isSpace() || text[at] == u','))
        ++at;
    return at < text.size();
}

//! False if the closing bracket is missing.
bool readPrintedChildren(PrintedValue &parent, QStringView text, qsizetype &at, int depth)
{
    QString name;
    while (skipPrintedSeparators(text, at)) {
        if (QStringView(u")]}").contains(text[at])) {
            ++at;
            return true;
        }
        PrintedValue child = PrintedValue::read(text, at, depth + 1);
        if (skipPrintedSeparators(text, at) && (text[at] == u':' || text[at] == u'=')) {
            name = unquoted(child.source);
            ++at;
        } else {
            child.name = std::exchange(name, {});
            parent.children.push_back(std::move(child));
        }
    }
    return false;
}

} // namespace

PrintedValue PrintedValue::read(QStringView text, qsizetype &at, int depth)
{
    constexpr int deepest = 32;
    PrintedValue value;
    const qsizetype begin = at;
    const QChar first = text[at++];
    if (depth > deepest) {
        at = text.size();
        value.isComplete = false;
    } else if (isQuote(first) || first == u'`') {
        while (at < text.size() && text[at] != first)
            at += text[at] == u'\\' ? 2 : 1;
        value.isComplete = at < text.size();
        at = std::min(at + 1, text.size());
    } else if (QStringView(u"([{").contains(first)) {
        value.kind = first == u'{' ? Kind::Object : Kind::List;
        value.isComplete = readPrintedChildren(value, text, at, depth);
    } else {
        while (at < text.size() && !QStringView(u" \r\n,:=()[]{}'\"").contains(text[at]))
            ++at;
        value.isComplete = at < text.size();
        if (value.isComplete && text[at] == u'(') {
            value.kind = Kind::Call;
            value.isComplete = readPrintedChildren(value, text, ++at, depth);
        }
    }
    value.source = text.sliced(begin, at - begin);
    return value;
}

const PrintedValue *PrintedValue::member(std::initializer_list<QStringView> names) const
{
    for (const QStringView wanted : names) {
        for (const PrintedValue &child : children) {
            if (child.isComplete && wanted.size() == child.name.size()
                && wanted.compare(child.name, Qt::CaseInsensitive) == 0)
                return &child;
        }
    }
    return nullptr;
}

} // namespace dlo::validation
