// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/errorformats.h"

namespace dlo::validation {

const PatternTable &errorFormats()
{
    static constexpr ErrorPattern rows[] = {
        // Pydantic 1 and 2
        {u"validation error for|validation errors for",
         uR"((?:\d validation errors? for (?:[^\n=]{1,200}+(?=\n)|\S++)|\G(?!\A))\s++(?!For f))"
         uR"((?<path>(?=Input (?:should|tag)|Invalid JSON|Value error,|Assertion failed|Unable to))"
         uR"(|(?<=\n)[^\r\n]++(?=\r?\n  )|\S++(?: -> \S++)*+(?=\s))\s*+)"
         uR"((?:(?<words>[^\n]+?)(?: \[type=(?<code>\w++)(?:, input_value=(?:%value|.*?), input_type=)"
         uR"((?<actual>\w++)\]|\]|.*+)(?:\s++For further information visit \S++)?)"
         uR"(| \(type=(?<code>[\w.]++)(?:.*?\)(?=\s|\z)|.*+)))"
         uR"(|(?<words>(?:Input|Field|String|List|Extra|Value|ensure) [^\n]*+)\z))"},
        // Spring's binding errors
        {u"field error in object",
         uR"(on field '(?<path>[^']++)': rejected value \[(?:(?<literal>null)|(?<value>.*?))\]; codes \[)"
         uR"((?<code>\w++)(?:.*?\]; arguments \[(?:\]|.*?default message \[.*?); default message \[)"
         uR"((?<words>.*?)\](?=\]*+(?:\s|\z|;)))?)"},
        // Bean Validation
        {u"interpolatedmessage=", uR"(interpolatedMessage='(?<words>.*?)', propertyPath=(?<path>[^,<]*+)[,<])"},
        // Python's jsonschema
        {u"failed validating",
         uR"(\A(?<words>.*?)\sFailed validating '(?<code>(?:max|min)(?:Length|Items))' in .*?')"
         uR"((?:\2)': %limit.*?\sOn instance(?<path>%steps):)"},
        {u"failed validating",
         uR"(\A(?<words>.*?)\sFailed validating '(?<code>\w++)' in (?:.*?\sOn instance(?<path>%steps):)"
         uR"(|schema(?<path>):|\S*\['properties'\](?<field>\['[^']++'\]):)?)"},
        // Jackson
        {u"through reference chain",
         uR"(\A(?<words>.*?)(?:\sat \[(?:Source|No location).*?)?\(through reference chain: [^\[]++(?:\[\])*+)"
         uR"((?<path>\[.*?\])\))"},
        {u"at [source", uR"(\A(?<words>.*?)\sat \[Source(?:.*?line: (?<line>\d++), column: (?<column>\d++)\])?)"},
        // System.Text.Json
        {u"linenumber:", uR"(\A(?<words>.*?) Path: (?<path>\$.*?) \| LineNumber:)"},
        // Newtonsoft
        {u"path '", uR"(\A(?<words>.*?)\. Path '(?<path>.*?)'(?:, line \d|\.(?!\w)))"},
        // FluentValidation
        {u"validation failed:", uR"(\s-- (?<path>%path): (?<words>[^\n]*?)(?= Severity: |\s++-- |\n|\z))"},
        // Gson and Moshi
        {u"path $|at $", uR"(\A(?<words>.*?);? at (?:line \d++ column \d++ )?(?:path )?(?<path>\$%steps)(?!\w))"},
        // msgspec
        {u"at `$", uR"(\A(?<words>.*?) - at `(?<path>\$[^`]*+)`)"},
        // Voluptuous
        {u"@ data[", uR"(\A(?<words>.*?)(?: for dictionary value)? @ data(?<path>%steps))"},
        // Zod's prettifyError() and Valibot's summarize()
        {u"✖ |× invalid|→ at", uR"([✖×] (?<words>[^\n✖×→]++)\s*+(?:→ at (?<path>\S++))?)"},
        // zod-validation-error
        {u"validation error:", uR"~((?:Validation error: |\G; )(?<words>[^;]+?) at "(?<path>[^"]++)")~"},
        // Superstruct
        {u"at path:", uR"(At path: (?<path>\S++) -- (?<words>[^\n]++))"},
        // class-validator
        {u"has failed the following",
         uR"(property (?<path>\S++) has failed the following constraints: (?<code>\w++(?:, \w++)*+))"},
        // Go's encoding/json; the first name is that of a struct
        {u"cannot unmarshal",
         uR"(cannot unmarshal (?<actual>\w++)(?: %value)? into (?:Go struct field [^.\s]*+\.(?<path>\S++))"
         uR"(|Go value) of type (?<type>[\w.*\[\]]++))",
         Violation::Rule::Type},
        {u"unmarshal json",
         uR"(unmarshal JSON (?<actual>\w++)(?: %value)? into Go (?<type>[\w.*\[\]]++))"
         uR"~((?: within "(?<path>[^"]*+)")?)~",
         Violation::Rule::Type},
        // go-playground/validator
        {u"field validation for",
         uR"(Key: '(?:[^.']*+\.)?(?<path>[^']++)' Error:Field validation for '[^']*+' failed on the ')"
         uR"((?<code>[^']++)' tag)"},
        // protojson
        {u"proto:", uR"(proto:.\(line (?<line>\d++):(?<column>\d++)\): (?<words>[^\n]++))"},
        // santhosh-tekuri/jsonschema 5 and 6
        {u"does not validate with",
         uR"('(?<path>[^']*+)' does not validate with \S+/(?<code>\w++): (?<words>[^\n]++))"},
        {u"- at '", uR"(- at '(?<path>[^']*+)': (?!validation failed)(?<words>[^\n]*?)(?=\s++- at '|\n|\z))"},
        // serde_json, also with serde_path_to_error and in its Debug form
        {u"at line",
         uR"(\A(?:(?:[^"`]*?: )?(?!\S*(?:error|exception|json):)(?<field>%path): (?=invalid (?:type|value)"
         uR"(|length)|unknown [vf]|missing f|input |premature))?(?<words>.*) at line (?<line>\d++) column )"
         uR"((?<column>\d++))"},
        {u"error(\"", uR"(Error\((?<words>%quoted), line: (?<line>\d++), column: (?<column>\d++)\))"},
        // Rust's validator
        {u"validation error:", uR"((?<![\w.])(?<path>%path): Validation error: (?<words>(?<code>\w++) \[\{.*?\}\]))"},
        // Symfony Validator
        {u"array[|object(",
         uR"((?-i:Array|Object\([\w\\]++\))(?<path>%steps):\s++(?<words>[^\n]*?)(?= \(code | Array\[| Object\()"
         uR"(|\n|\z))"},
        // everit, which Confluent's serializers use
        {u"#/|#:",
         uR"((?<![^\s\[(])(?<path>#(?:/[^\s:]*+)?):(?! #| \d++ schema violations) ?(?<words>[^\n]*?)(?=,? #[/:])"
         uR"(|\n|\z))"},
        // networknt
        {u"$.|$:|$[", uR"((?:\[|(?<!\S))(?<path>\$%steps): (?<words>[^\n]*?)(?=[,;]? \$[.:\[]|\n|\z))"},
    };
    static const PatternTable table(rows);
    return table;
}

const PatternTable &subjectFormats()
{
    static constexpr ErrorPattern rows[] = {
        // Ajv, fastjsonschema and Node's jsonschema; the whole payload in Yup and Joi
        {{},
         uR"((?<![^\s\[(,;])(?<field>(?-i:data|instance|body(?=/))(?<path>%steps)) \z)"
         uR"(|%clause(?:(?-i:this) (?:field )?)(?<path>)\z)"},
        // DataAnnotations and Laravel
        {u"the ",
         uR"((?<!\] )\b(?-i:The) (?:field (?<field>\S++)|(?<field>[\w. ]{1,60}?) field) \z)"
         uR"(|%clause(?-i:The) (?!given |value |request )(?<field>[\w. ]{1,40}?) \z)"},
        // justinrainbow/json-schema
        {u"] ", uR"((?<!\S)\[(?!error|warn|info)(?<path>(?:%path)?)\] \z)"},
        // A JSON Pointer
        {{}, uR"((?<![^\s\[(,;])(?<path>/[^\s:]*+):? \z)"},
        // Joi and FluentValidation
        {{}, uR"~("(?<path>[^"\s]++)" \z|'(?<field>[\w. \[\]-]++)':? \z)~"},
        // Bean Validation, gojsonschema and lists that applications join
        {{},
         uR"((?:%clause|(?<= )(?=\w++[.\[]|\(root)|\A )(?!\S*(?:error|exception|failed|invalid|warning|panic)"
         uR"(|json|validation|validate|decode|unmarshal):)(?<path>\(root\)|%path)(?:\.<[\w ]++>)?: )"
         uR"((?:(?-i:(?:This )?(?:[Vv]alue|field)|String|Number|Array|Input) |\1 )?\z)"},
        // Yup and class-validator. A capitalised word is the start of an ordinary sentence.
        {{},
         uR"((?:%clause|\b(?:field|property|each value in) )(?!(?-i:[A-Z][a-z]*+|[A-Z_]++) |auth\w+tion |login )"
         uR"(|it )(?<path>%path)(?:(?: field)? |\.)\z)"},
    };
    static const PatternTable table(rows);
    return table;
}

const PatternTable &unrelatedErrors()
{
    static constexpr ErrorPattern rows[] = {
        {u"timed out|timedout|deadline|timelimit|time limit",
         uR"(timed ?out|deadline.?(?:exceeded|has elapsed)|time ?limit)"},
        {u"timeout",
         uR"(timeout(?:exception|error)|(?<![._/$'"`])(?<!invalid |missing |unknown |negative |field |property )"
         uR"(|for |bad |unsupported )timeout(?=\s*+(?:\z|[\n.,;:()])| (?:of|after|while|when|wait|await|exceeded)"
         uR"(|expired|reached|occurred|error|on|from|during|in|at|\w+ing)\b))"},
        {u"connect|socket|broken pipe|network|no route|no such host|unreachable",
         uR"(connection (?:\w++ ){0,2}(?:refused|reset|closed|lost|aborted|terminated|fail|error|not available))"
         uR"(|connect(?:ion)?(?:refused|reset)?(?:error|exception)|(?:not|n't|to) (?:connect)"
         uR"(|(?:obtain|get|acquire|open|establish) (?:\w++ ){0,2}connection))"
         uR"(|(?:too many|lost|bad|closed the) connection|socket(?: hang up|exception)|broken pipe)"
         uR"(|network ?error|no route to|no such host|unreachable(?! code))"},
        {u"econn|enotfound|eai_again|epipe|ehostunreach|enetunreach|enospc|eacces|unknownhost|name resolution|"
         u"name or service|fetch failed|link failure|has gone away|too many clients|pool exhausted|deadlock|"
         u"could not serialize access|database is locked|outofmemory|out of memory|no space left|"
         u"too many open files|context canceled|task was canceled|circuit breaker|circuitbreaker|handshake|"
         u"certificate verify|certificate has expired|x509:|pkix path",
         uR"(\A.*+)"},
        {u"unavailable",
         uR"((?:service|server|temporarily|database|upstream|backend|code =|\b14)(?: is)?.?unavailable)"
         uR"(|(?-i:UNAVAILABLE:))"},
        {u"bad gateway|too many requests|toomanyrequests|rate limit|ratelimit|rate exceeded|throttl|"
         u"throughputexceeded|quota exceeded|unauthorized|unauthenticated|not authorized|access denied|"
         u"accessdenied|permission denied|authentication failed|403 forbidden|expiredtoken|token expired|"
         u"invalid credentials",
         uR"(\A.*+)"},
        {u"401|403|408|429|502|503|504",
         uR"(\b(?:HTTP(?:/[\d.]++)?|status|code|error|returned|answered|responded(?: with)?)\W{1,3}(?:40[138])"
         uR"(|429|50[234])\b)"},
        // The brokers' own reasons
        {u"expired|queue length limit|maxlen|eventageexceeded",
         uR"(\A(?:(?:message )?expired(?: \(TTL\))?|Queue length limit exceeded|maxlen|EventAgeExceeded)\z)"},
    };
    static const PatternTable table(rows);
    return table;
}

const PatternTable &silentErrors()
{
    static constexpr ErrorPattern rows[] = {
        {u"reject|nack|dead-letter|delivery|retr|attempt|receive",
         uR"(\A(?:(?:message |offset )?(?:rejected|nack(?:ed)?)(?: by (?:a |the )?(?:consumer|client))?)"
         uR"(|dead-letter(?:ed)?|delivery_limit|(?:max(?:imum)?.?|offset )?(?:delivery|retry|retries|attempts)"
         uR"(|receive).?(?:limit|count|policy|attempts)?.?(?:exceeded|exhausted|reached)(?: the threshold)?)"
         uR"(|\S++ has been attempted too many times)\.?\z)"},
        {u"listener|failed|invalid|bad request|errors occurred|deserializ|unknown error",
         uR"(\A(?:(?:[\w.$]*(?:Exception|Error): )?(?:Listener (?:failed|(?:method '[^']*+' )?threw exception)"
         uR"(|method could not be invoked with the incoming message)|[\w.]*(?:ListenerExecutionFailed)"
         uR"(|Deserialization)Exception|failed to (?:deserialize|convert (?:from JSON|Message content))"
         uR"(|process message)|(?:(?:message )?processing |handler |validation )?failed)"
         uR"(|Message of type "[^"]++" failed validation|invalid (?:payload|message|event))"
         uR"(|The given data was invalid|Bad Request Exception|\d++ errors occurred|unknown error)[.;]?\s*+)++\z)"},
    };
    static const PatternTable table(rows);
    return table;
}

} // namespace dlo::validation
