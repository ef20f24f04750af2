// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/issuelist.h"

#include "messages/diagnosis/validation/printedvalue.h"
#include "messages/diagnosis/validation/quotedtext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::validation {

namespace {

QStringView printedMember(const PrintedValue &object, std::initializer_list<QStringView> names)
{
    const PrintedValue *found = object.member(names);
    return found ? found->source : QStringView();
}

QStringView printedWord(const PrintedValue &object, std::initializer_list<QStringView> names)
{
    const QStringView word = printedMember(object, names);
    return word.size() >= 2 && isQuote(word.front()) ? word.sliced(1).chopped(1) : QStringView();
}

QStringList printedPath(const PrintedValue &path)
{
    if (path.kind == PrintedValue::Kind::Scalar)
        return pathSegments(unquoted(path.source));
    QStringList segments;
    for (const PrintedValue &segment : path.children) // Valibot's are objects
        segments += unquoted(segment.children.empty() ? segment.source : printedMember(segment, {u"key"}));
    segments.removeAll(u"__root__"_s);
    return segments;
}

PatternMatch partsOfIssue(const PrintedValue &issue)
{
    PatternMatch message;
    const auto set = [&](Part part, QStringView text) { message.parts[size_t(part)] = text; };
    const PrintedValue *nested = issue.member({u"params"});
    const PrintedValue &parameters = nested ? *nested : issue;
    set(Part::Words,
        printedMember(issue, {u"message", u"msg", u"errorMessage", u"defaultMessage", u"title", u"error"}));
    set(Part::Code, printedWord(issue, {u"keyword", u"code", u"type"}));
    set(Part::Names,
        printedMember(parameters, {u"additionalProperty", u"unevaluatedProperty", u"missingProperty", u"keys"}));
    set(Part::Allowed, printedMember(parameters, {u"allowedValues", u"allowedValue", u"options", u"values"}));
    set(Part::Limit, printedMember(parameters, {u"limit", u"maximum", u"minimum"}));
    const PrintedValue *input = issue.member({u"input", u"value", u"rejectedValue", u"attemptedValue"});
    if (input && input->kind == PrintedValue::Kind::Scalar)
        set(Part::Literal, input->source);

    // Applications often replace Zod's messages, but its codes stay.
    const QStringView code = message[Part::Code];
    const QStringView origin = printedWord(issue, {u"origin", u"type"});
    if (code == u"invalid_type")
        set(Part::Type, printedWord(issue, {u"expected"}));
    else if (code == u"invalid_format" || code == u"invalid_string")
        set(Part::Code, printedWord(issue, {u"format", u"validation"}));
    else if (code.startsWith(u"too_") && (origin == u"string" || origin == u"array"))
        set(Part::Code, code == u"too_big" ? u"maxLength" : u"minLength");
    return message;
}

class IssueCollector
{
public:
    void visit(const PrintedValue &value, const QStringList &path)
    {
        if (m_found.size() >= mostViolations || readConstraints(value, {}) || readIssue(value))
            return;
        static const QStringList groups
            = u"errors fieldErrors formErrors _errors _schema non_field_errors __all__ nested"_s.split(u' ');
        for (qsizetype index = 0; const PrintedValue &child : value.children) {
            if (value.kind != PrintedValue::Kind::List) {
                if (!child.children.empty())
                    visit(child, groups.contains(child.name) ? path : path + pathSegments(child.name));
            } else if (child.kind == PrintedValue::Kind::Object) {
                visit(child, path + QStringList{QString::number(index)});
            } else if (child.isComplete) {
                readListedMessage(child, value.name, path);
            }
            ++index;
        }
    }

    Violations take() { return std::move(m_found); }

private:
    //! Unless \a isCertain, the data may be anything, and only known words count.
    bool add(Violations violations, bool isCertain)
    {
        if (violations.empty()
            || (!isCertain && violations.front().rule == Violation::Rule::Invalid
                && !violations.front().detail.contains(u"must ", Qt::CaseInsensitive)))
            return false;
        std::ranges::move(violations, std::back_inserter(m_found));
        return true;
    }

    bool readIssue(const PrintedValue &issue)
    {
        const PrintedValue *path
            = issue.member({u"loc", u"instancePath", u"dataPath", u"instanceLocation", u"pointerToViolation",
                            u"propertyPath", u"propertyName", u"path", u"pointer", u"property", u"field"});
        if (!path || issue.member({u"status", u"statusCode"})) // the path of an HTTP response is a URL
            return false;
        if (const auto *causes = issue.member({u"causingExceptions", u"inner"}); causes && !causes->children.empty())
            return false;
        const PatternMatch message = partsOfIssue(issue);
        if (message[Part::Words].startsWith(u'[') || (!message.has(Part::Words) && !message.has(Part::Code)))
            return false;
        return add(readMessage(message, printedPath(*path)),
                   path->kind == PrintedValue::Kind::List || path->name != u"path");
    }

    //! class-validator's tree.
    bool readConstraints(const PrintedValue &node, QStringList path)
    {
        const PrintedValue *children = node.member({u"children"});
        const PrintedValue *constraints = node.member({u"constraints"});
        if (!node.member({u"property"}) || (!children && !constraints))
            return false;
        path += unquoted(printedMember(node, {u"property"}));
        if (constraints) {
            PatternMatch message = partsOfIssue(node);
            for (const PrintedValue &constraint : constraints->children) {
                message.parts[size_t(Part::Words)] = constraint.source;
                message.parts[size_t(Part::Code)] = constraint.name;
                add(readMessage(message, path), true);
            }
        }
        if (children) {
            for (const PrintedValue &child : children->children)
                readConstraints(child, path);
        }
        return true;
    }

    void readListedMessage(const PrintedValue &item, const QString &list, const QStringList &path)
    {
        if (list.contains(u"trace", Qt::CaseInsensitive) || list == u"stack")
            return;
        // NestJS and Yup list whole sentences, which name their fields.
        if ((list == u"message" || list == u"errors") && add(readSentences(unquoted(item.source)), true))
            return;
        const PrintedValue *detail = item.member({u"string"});
        PatternMatch message;
        message.parts[size_t(Part::Words)] = detail ? detail->source : item.source;
        add(readMessage(message, path), detail != nullptr);
    }

    Violations m_found;
};

} // namespace

Violations readIssueLists(QStringView text)
{
    if (!text.contains(u'{'))
        return {};
    IssueCollector collector;
    QuoteSkipper quotes(text);
    for (qsizetype at = 0; at < text.size();) {
        if (text[at] == u'{')
            collector.visit(PrintedValue::read(text, at), {});
        else
            at = quotes.next(at);
    }
    return collector.take();
}

} // namespace dlo::validation
