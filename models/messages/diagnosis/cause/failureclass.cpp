// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/failureclass.h"

#include <QCache>
#include <QRegularExpression>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct ClassRule
{
    FailureClass failureClass;
    QRegularExpression expression;

    ClassRule(FailureClass result, const QString &pattern)
        : failureClass(result)
        , expression(pattern, QRegularExpression::CaseInsensitiveOption)
    { }
};

//! They read like a validator's errors, but no payload is involved: a call with too few arguments, a missing setting.
bool imitatesValidator(const QString &statement)
{
    static const QRegularExpression defect(
        uR"((?<!__init__|__new__)\(\) missing \S+ required|KeyError(?:: |\()['"][A-Z]{2,}+(?:_[A-Z\d]++)++['"])"_s);
    return statement.contains(defect);
}

//! The first that matches decides.
const auto &classRules()
{
    using enum FailureClass;
    static const std::array rules{
        // Null values, wrong calls and missing code
        ClassRule(
            Bug,
            uR"(NullPointer|NullReference|ArgumentNullEx|UninitializedProperty|'NoneType'|nil pointer|nil map|for nil\b)"
            uR"(|because .{1,200} is null|Object reference not set|Cannot (?:read|set|destructure) propert)"
            uR"(|(?:function \S+|property \S+|offset on value of type) (?:on )?null|No value present)"
            uR"(|Option::unwrap|Nullable object must|Sequence contains no|is not (?:a function|a constructor|defined|iterable|callable|subscriptable))"
            uR"(|has no attribute|undefined (?:method|function|variable|local)|NoMethodError|NameError|UnboundLocal|ReferenceError)"
            uR"(|(?:Import|ModuleNotFound|Recursion|Assertion|Attribute|Index|ZeroDivision|StackOverflow|NoSuchMethod|NoSuchField|NoClassDefFound|AbstractMethod|ArgumentCount)Error)"
            uR"(|(?:ClassCast|InvalidCast|ClassNotFound|ConcurrentModification|LazyInitialization|ObjectDisposed|UnsupportedOperation|NoSuchBeanDefinition)Exception)"
            uR"(|IndexOutOf|index (?:\S+ )?(?:was )?out(?:side)? of (?:range|bounds)|slice bounds|cannot be cast to|interface conversion)"
            uR"(|(?:divi\w+|/) by zero|call stack size|recursion depth|not.?implemented|Cannot find module|No module named)"
            uR"(|unsupported operand|can only concatenate|not supported between|positional arguments? but|not JSON serializable)"
            uR"(|coroutine' object|circular structure|panic: runtime error|Unable to resolve service)"_s),
        // A query that does not fit the database's schema
        ClassRule(
            Bug,
            uR"(bad SQL grammar|SQL syntax|syntax error at or near|Undefined(?:Column|Table|Function)|no such (?:column|table))"
            uR"(|\b(?:column|relation|table|function|operator) (?:\S+ (?:of relation \S+ )?)?do(?:es not|esn't) exist)"
            uR"(|Unknown column|Invalid (?:column|object) name|ORA-009(?:04|42))"_s),
        // Their wording or status code is that of an outage.
        ClassRule(
            Permanent,
            uR"(larger than max|(?:message|record|payload|entity)\W?(?:is )?too.?large|redirect count|too.?many.?redirects)"
            uR"(|(?:unknown|unsupported) (?:protocol )?scheme|insufficient.?funds|(?:card|payment) (?:was )?declined|cannot be cancell?ed)"_s),
        ClassRule(Unclassified, uR"(insufficient.?quota)"_s),
        ClassRule(Permanent, uR"(\b(?:402|404|405|410|413|55[0-4]|5\.\d\.\d+)\b)"_s),
        ClassRule(Outage, uR"(\b(?:408|421|423|425|429|50[2349]|52\d|4\.\d\.\d+)\b)"_s),
        // A denial may concern this message or all of them, and memory may run out on this message every time.
        ClassRule(
            Unclassified,
            uR"(\b403\b(?!.*(?:rate|quota|expired))|not authorized|access.?denied|permission denied|EACCES|OutOfMemory|out of memory)"_s),
        ClassRule(
            Outage,
            uR"(optimistic.?lock|StaleObject|StaleState|DbUpdateConcurrency|obtain lock|acquire (?:\w+ )?lock|lock.?not.?available|write.?conflict)"
            uR"(|serialization.?failure|database system is|terminating connection|remaining connection slots|read.?only (?:transaction|replica))"
            uR"(|READONLY |LOADING Redis|CLUSTERDOWN|not.?(?:writable.?)?primary|not.?leader|leader.?not.?available|NoHostAvailable|NotEnoughReplicas)"
            uR"(|no (?:healthy|available|live|reachable) (?:upstream|server|host|broker|node|instance|connection)|no ?brokers ?available|server.?selection)"
            uR"(|(?:^|: )(?:unexpected )?EOF$|prematurely|premature (?:close|end of c)|Remote.?Disconnected|server disconnected|failed to respond|other side closed)"
            uR"(|closed (?:the )?connection|connection (?:\w+ ){0,3}closed|ClosedChannel|actively refused|forcibly closed|transport-level|getaddrinfo)"
            uR"(|can(?:'t|not) reach|OOM command|nodename nor|server misbehaving|\bE(?:AGAIN|MFILE|BUSY)\b|cURL error (?:6|7|28|35|52|56)\b|SQLSTATE\W+(?:08|40|53|57P)\w+|TransientConnection)"
            uR"(|(?:try|retry) (?:again|later|after|restarting)|temporary (?:failure|error)|overloaded|slow.?down|resource.?exhausted|too busy|server is busy)"
            uR"(|CallNotPermitted|circuit (?:\w+ ){0,2}open|bulkhead|RejectedExecution|under maintenance|pool (?:\w+ ){0,2}(?:exhausted|full|closed))"
            uR"(|(?:Read|Write|Connect|Open|Pool|Lock|Query|Request|Gateway)Timeout|Timeout::Error|Task.?Cancell?ed)"_s),
    };
    return rules;
}

//! For what is neither a bug nor an outage.
const auto &rejectionRules()
{
    using enum FailureClass;
    static const std::array rules{
        ClassRule(Unclassified, uR"(foreign.?key)"_s), // the row that it needs may still arrive
        ClassRule(
            Permanent,
            uR"(duplicate|unique.?(?:constraint|violation|index)|already (?:been )?\w+(?:ed|ts|id|nt|use)\b|not.?found|no such |do(?:es not|esn't) exist)"
            uR"(|DoesNotExist|no rows in result|no longer|out of stock|insufficient|declined|suspended|unsubscribed|deactivated)"
            uR"(|(?:is|was|has been) (?:cancell?ed|closed|deleted|blocked|disabled|revoked)|(?:unknown|unsupported|unhandled) (?:event|message type)|no handler)"_s),
        ClassRule(
            BadData,
            uR"(\b(?:400|415|422)\b|not.?null|cannot be null|check constraint|too long for|invalid input syntax|out of range for)"
            uR"(|NumberFormat|FormatException|DateTimeParse|deserializ|unmarshal|malformed|is not a valid)"_s),
    };
    return rules;
}

FailureClass classifyUncached(const QString &statement, ErrorReading::Kind kind)
{
    if (imitatesValidator(statement))
        return FailureClass::Bug;
    if (kind == ErrorReading::Kind::Validation)
        return FailureClass::BadData;
    const auto matches = [&statement](const ClassRule &rule) { return statement.contains(rule.expression); };
    if (const auto *rule = std::ranges::find_if(classRules(), matches); rule != classRules().end())
        return rule->failureClass;
    if (kind == ErrorReading::Kind::Unrelated)
        return FailureClass::Outage;
    const auto *rule = std::ranges::find_if(rejectionRules(), matches);
    return rule == rejectionRules().end() ? FailureClass::Unclassified : rule->failureClass;
}

} // namespace

FailureClass classifyFailure(const QString &statement, ErrorReading::Kind kind)
{
    constexpr qsizetype mostCharacters = 200'000;
    thread_local QCache<std::pair<QString, int>, FailureClass> recent(mostCharacters);
    if (kind == ErrorReading::Kind::Silent)
        return FailureClass::Unclassified;
    const std::pair key(statement, int(kind));
    if (const FailureClass *known = recent.object(key))
        return *known;
    const FailureClass found = classifyUncached(statement, kind);
    recent.insert(key, new FailureClass(found), statement.size() + 100);
    return found;
}

} // namespace dlo
