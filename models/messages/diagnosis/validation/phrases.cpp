// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/phrases.h"

namespace dlo::validation {

const PatternTable &distinctivePhrases()
{
    using enum Violation::Rule;
    static constexpr ErrorPattern rows[] = {
        // Broken JSON
        {u"json",
         uR"((?:is not valid|accept malformed|unexpected end of) JSON\b|(?:invalid|malformed) JSON(?: payload)"
         uR"(| body)?\.?\z|JSON is malformed|JSON at position \d|JSON\.parse: |JSON(?:Decode|Parse|EOF)(?:Error)"
         uR"(|Exception)|JsonException: Syntax error|(?:invalid within a|end of the|after a single)"
         uR"(|not contain any) JSON|JSON \w++ contains a trailing comma)",
         Syntax},
        {u"unexpected",
         uR"(Unexpected (?:character (?:\(|encountered)|end-of-input|close marker|end (?:when|while) |UTF-8 BOM)"
         uR"(|token '.{1,2}', )|(?:\A|(?:json|decod|unmarshal|pars)[\w ]{0,30}+: )unexpected EOF(?=\n|\z))"
         uR"(|an unexpected character was encountered)",
         Syntax},
        {u"(char |[character ", uR"(\A.*?(?:: line \d++ column \d++ \(char \d|at \d++ \[character \d))", Syntax},
        {u"token '|illegal unquoted|character escape|invalid utf-8|malformed utf-8|unterminated|end of input|"
         u"cannot read nan|was truncated|control character|while parsing|invalid start of|invalid after a|"
         u"invalid literal.|end of data|invalid end of|leading zero",
         uR"((?:Non-standard|Unrecognized) token '|Illegal unquoted character|Unrecognized character escape)"
         uR"(|(?:Invalid|Malformed) UTF-8|Unterminated (?:string|object|array)|(?-i:End of input))"
         uR"(|Cannot read NaN|Input data was truncated|control character (?:error|\()|EOF while parsing)"
         uR"(|is (?:an invalid (?:start of|end of|literal)|invalid after))"
         uR"(|(?:Expected [\w ]++, but instead )?reached end of data|Leading zeroes not)",
         Syntax},
        {u"invalid character", uR"(invalid character '.{1,10}?' (?:looking for|in |after ))", Syntax},
        {u"syntax error", uR"((?:\A|: )(?-i:Syntax error)\.?(?=\n|\z)|proto:.syntax error)", Syntax},

        // Jackson
        {u"values accepted for|declared enum",
         uR"~(Cannot deserialize value of type \S++ from String "(?<value>.*?)": (?:value )?not one of [\w ]++:?)~"
         uR"( ?(?<allowed>\[[^\]]*+\])?)",
         NotAllowed},
        {u"deserialize",
         uR"(Can ?not deserialize (?:value of type|instance of) (?<type>`[^`]++`|\S++) (?:from)"
         uR"~(|out of) (?<actual>[\w-]++)(?: "(?<value>.*?)"(?=:|\z)| %value)?)~",
         Type},
        {u"cannot coerce",
         uR"(Cannot coerce (?:empty )?`?(?<actual>[\w-]++)`?(?: value)?(?: \(%value\))? to (?:element of )?)"
         uR"((?<type>`[^`]++`))",
         Type},
        {u"cannot map", uR"(Cannot map `(?<actual>null)` into type (?<type>\S++))", Type},
        {u"argument constructor",
         uR"(Cannot construct instance of (?<type>`[^`]++`)[^:]*+: no \S++ constructor/factory method to)"
         uR"( deserialize from (?<actual>\w++) value(?: \('(?<value>.*)'\))?)",
         Type, u"object"},
        {u"numeric value (", uR"(Numeric value \((?<literal>\d++)\) out of range of \S++(?: \(\S++ - %limit\))?)",
         TooLarge},
        {u"unrecognized field|unrecognized property",
         uR"(Unrecognized (?:field|property) (?<names>%quoted)(?: \(class (?<owner>[^)]++)\), not marked as)"
         uR"( ignorable(?: \(\w++ known propert\w++: (?<allowed>%literals)\]?\))?)?)",
         Unknown},
        {u"creator property|failed for json property|specified as non-null",
         uR"((?:Missing (?:required )?|Null value for )creator property (?<names>%quoted))"
         uR"(|value failed for JSON property (?<names>\S++) due to missing)"
         uR"(|specified as non-null is null: method \S+<init>, parameter (?<names>\w++))",
         Missing},
        {u"missing type id", uR"(missing type id property (?<names>%quoted))", Missing},
        {u"resolve type id", uR"(resolve type id %value(?:.*?known type ids = (?<allowed>\[[^\]]*+\]))?)", NotAllowed},

        // Gson, Moshi, kotlinx.serialization, org.json, Avro, protobuf and the JDK
        {u"but was", uR"(Expected one of (?<allowed>\[[^\]]*+\]) but was (?<value>[^\n]*+))", NotAllowed},
        {u"but was",
         uR"(Expected (?:BEGIN_)?%type but was (?:(?<actual>(?-i:BEGIN_\w++|STRING|NUMBER|BOOLEAN|NULL)))"
         uR"(|(?<value>[^\n]*+)))",
         Type},
        {u"failed parsing|unparseable date|parse timestamp",
         uR"(Failed parsing %value as Date|(?:Unparseable date|Failed to parse timestamp): %value?)", Format,
         u"datetime"},
        {u"required value|required for type|jsonobject[",
         uR"(Required value (?<names>%quoted)(?: \(JSON name (?<names>%quoted)\))? missing)"
         uR"(|Fields? (?<names>%list) (?:is|are) required for type|JSONObject(?<names>\[%quoted\]) not found)",
         Missing},
        {u". got ", uR"(Expected (?<type>\w++)(?:-start)?\. Got (?<actual>(?:VALUE|START)_\w++))", Type},
        {u"name not found|no default value",
         uR"(Expected field name not found: (?<names>\w++)|Field (?<names>\w++) type:\w++ pos:\d++ not set)", Missing},
        {u"unknown symbol|no enum constant|for enum type",
         uR"(Unknown symbol in enum (?<value>[^\n]++)|No enum constant (?:[\w$]++\.)++(?<value>[^\n]*+))"
         uR"(|Invalid enum value:? (?:%value|(?<value>\S++)) for enum type)",
         NotAllowed},
        {u"cannot find field|has no field named",
         uR"(Cannot find field: (?<names>\w++) in message (?<owner>\S++)|has no field named (?<names>%quoted))",
         Unknown},
        {u"not an int|not an uint|expect message|expect an array",
         uR"(Not an (?<type>u?int\d++) value: %value?|Expect (?:message )?%type but (?:got|found): %value?)", Type},
        {u"could not be parsed", uR"(Text '(?<value>.{0,100}?)' could not be parsed)", Format, u"temporal"},
        {u"for input string", uR"~(For input string: "(?<value>[^\n]*?)"(?!\w))~", Type, u"number"},
        {u"uuid",
         uR"(Invalid UUID string: (?<value>[^\n]*+)|badly formed hexadecimal UUID|invalid UUID (?:length|format))"
         uR"(|UUID parsing failed)",
         Format, u"uuid"},

        // .NET
        {u"could not be converted", uR"(The JSON value could not be converted to (?<type>\S++))", Type},
        {u"not in a supported", uR"(The JSON value is not in a supported (?<type>\w++) format)", Type},
        {u"missing required properties",
         uR"(type '(?<owner>[^']++)' was missing required properties,? including(?: the following)?: )"
         uR"((?<names>%list))",
         Missing},
        {u"could not be mapped|could not find member",
         uR"(The JSON property (?<names>%quoted) could not be mapped to any \.NET member contained in type ')"
         uR"((?<owner>[^']++)|Could not find member (?<names>%quoted) on object)",
         Unknown},
        {u"could not convert string",
         uR"(could not convert (?<actual>string) to (?<type>\w++): (?:%value\z|(?<literal>%quoted))"
         uR"(|(?<value>[^\n]*+)))",
         Type},
        {u"error converting value",
         uR"~(Error converting value (?:\{(?<literal>null)\}|"(?<value>.*?)"|%value) to type '(?<type>[^']++))~", Type},
        {u"the current json",
         uR"(Cannot deserialize the current JSON (?<actual>\w++) .*? requires a JSON (?<type>\w++))", Type},
        {u"input string", uR"(Input string '(?<value>[^']*+)' (?:is not %type|was not in a correct format))", Type,
         u"number"},
        {u"was not recognized", uR"(String %value was not recognized as a valid (?<type>\w++))", Type},
        {u"too large or small", uR"(JSON integer (?<literal>\d++) is too large)", TooLarge},
        {u"requested value", uR"(Requested value %value was not found)", NotAllowed},

        // Python. A key that looks like an ID is a failed lookup, not a missing member.
        {u"keyerror|undefined array key|undefined index|undefined property",
         uR"((?:KeyError(?:: |\()(?!\w+ )|Undefined (?:array key |index: |property: stdClass::\$))['"]?)"
         uR"((?<names>(?-i:[a-z_]++\d?|[A-Za-z][a-z]++(?:[A-Z][a-z]++|ID)*+\d?))(?![\w@.-]))",
         Missing},
        {u"required positional|required keyword",
         uR"((?:\b(?<owner>\w++)\.__init__\(\) )?missing \d++ required \S++ arguments?: (?<names>%literals))", Missing},
        {u"unexpected keyword",
         uR"((?:\b(?<owner>\w++)\.__init__\(\) )?got an unexpected keyword argument (?<names>%quoted))", Unknown},
        {u"invalid isoformat|unknown string format",
         uR"(Invalid isoformat string: %value|Unknown string format: (?<value>[^\n]++))", Format, u"temporal"},
        {u"time data", uR"(time data %value does not match format '(?<layout>[^']++)')", Format},
        {u"year ", uR"(year (?:\d{5,} is out of range|must be in 1\.\.9999, not \d{5}))", Format, u"epochseconds"},
        {u"invalid literal for", uR"(invalid literal for (?<type>int)\(\) with base 10: %value)", Type},
        {u"argument must be a string", uR"((?<type>int|float)\(\) argument must be [^']++'(?<actual>\w++)')", Type},
        {u"string indices|must be a mapping|object has no attribute|cannot access offset",
         uR"((?<actual>string) indices must be integers|after \*\* must be a mapping, not (?<actual>\w++))"
         uR"(|'(?<actual>str)' object has no attribute '(?:get|items|keys)')"
         uR"(|Cannot access offset of type \S++ on (?<actual>string))",
         Type, u"object"},
        {u"is not of type", uR"((?:%value )?is not of type (?=')%type)", Type},
        {u"is not a |is not valid", uR"((?<literal>%quoted) is not (?=a '|valid )%type)", Type},
        {u"is not one of", uR"(%value is not one of (?<allowed>%list)?)", NotAllowed},
        {u"is not a valid", uR"(%value is not a valid (?:choice|backing value|(?!%kind\b)(?-i:[A-Z][a-z]\w++)(?! \w)))",
         NotAllowed},
        {u"is too long", uR"((?<literal>%quoted) is too long)", TooLong},
        {u"is too short", uR"((?<literal>%quoted) is too short)", TooShort},
        {u"the maximum of", uR"(%value is greater than (?:or equal to )?the maximum of %limit)", TooLarge},
        {u"the minimum of", uR"(%value is less than (?:or equal to )?the minimum of %limit)", TooSmall},
        {u"does not match", uR"((?<literal>%quoted) does not match (?:pattern |(?='[\^\[\\(]))(?<limit>%quoted))",
         Pattern},
        {u"is a required property", uR"((?<names>%quoted) is a required property)", Missing},
        {u"properties are not allowed", uR"(\w++ properties are not allowed \((?<names>%literals))", Unknown},
        {u"expected `", uR"(Expected `(?<type>\w++)[^`]*+`, got `(?<actual>\w++)`)", Type},

        // Zod, Valibot and Superstruct
        {u"invalid key:", uR"(Invalid key: Expected never but received (?<names>%quoted))", Unknown},
        {u"invalid key:", uR"(Invalid key: Expected (?<names>%quoted) but received undefined)", Missing},
        {u"undefined", uR"((?:Invalid \w++: )?expected (?:%type|[^\n;]{1,200}?),? (?:but )?received:? undefined)",
         Missing},
        {u"received",
         uR"((?:Invalid \w++: )?expected \(?(?!['"])%type(?: value| \| \w++\))?,? (?:but )?received:? )"
         uR"((?:%value(?!\w)|(?<actual>\w++))?)",
         Type},
        {u"received",
         uR"(Invalid (?:type:|enum value\.) Expected \(?(?<allowed>%literals)\)?,? (?:but )?received %value?)",
         NotAllowed},
        {u": received", uR"(Invalid %type: Received %value)", Type},
        {u"invalid format:", uR"(Invalid format: Expected /(?<limit>.*?)/\w* but received %value)", Pattern},
        {u"invalid length:", uR"(Invalid length: Expected <=%limit)", TooLong},
        {u"invalid length:", uR"(Invalid length: Expected (?:>=%limit|!0))", TooShort},
        {u"invalid value:", uR"(Invalid value: Expected <=?%limit but received %value)", TooLarge},
        {u"invalid value:", uR"(Invalid value: Expected >=?%limit but received %value)", TooSmall},

        // Go
        {u"parsing time",
         uR"(parsing time (?:"\\?"(?<value>[^"\\]++)\\?""|%value)(?: as "[\\"]*+(?<layout>[^"\\]++))?)", Format,
         u"temporal"},
        {u"time.unmarshaljson", uR"(Time\.UnmarshalJSON: input is not a JSON string)", Format, u"datetime"},
        {u"strconv.", uR"(strconv\.(?:Atoi|Parse(?<type>\w++)): parsing %value)", Type, u"int"},
        {u"to decimal", uR"(can't convert (?<value>\S++) to (?<type>decimal))", Type},
        {u"invalid value for enum", uR"(invalid value for enum (?:type|field (?<field>\w++)): %value)", NotAllowed},
        {u"invalid value for|invalid google.",
         uR"(invalid value for (?<type>\w++) (?:type|field (?<field>\w++)): %value)"
         uR"(|invalid google\.protobuf\.(?<type>\w++) value %value)",
         Type},

        // serde and chrono
        {u"invalid value: integer", uR"(invalid value: integer `(?<literal>\d++)`, expected [iu]\d)", TooLarge},
        {u"invalid value: integer", uR"(invalid value: integer `(?<literal>-\d++)`, expected [iu]\d)", TooSmall},
        {u"invalid type:|invalid value:",
         uR"(invalid (?:type|value): (?<actual>\w++)(?: point| value)?(?: `(?<literal>[^`]*+)`)"
         uR"(| %value)?, expected (?:(?:an? )?(?:RFC 3339 )?(?:formatted )?(?<type>date and time)"
         uR"(|unix timestamp(?: in \w++)?|\w++)))",
         Type},
        {u"unknown variant", uR"(unknown variant `(?<value>[^`]*+)`(?:, expected (?:one of )?(?<allowed>%literals))?)",
         NotAllowed},
        {u"input contains invalid|premature end of input|trailing input|input is out of range|"
         u"input is not enough",
         uR"((?-i:input (?:contains invalid characters|is out of range|is not enough)|premature end of input)"
         uR"(|trailing input))",
         Format, u"temporal"},

        // PHP
        {u"must be of type",
         uR"(Argument #\d++ \(\$(?<field>\w++)\) must be of type \??(?<type>[^\s,]++), (?<actual>\w++) given)", Type},
        {u"cannot assign",
         uR"(Cannot assign (?<actual>\w++) to property (?<owner>[\w\\]++)::\$(?<field>\w++) of type \??)"
         uR"((?<type>\S++))",
         Type},
        {u"attribute for class",
         uR"~(The type of the "(?<field>[^"]++)" attribute for class "(?<owner>[^"]++)" must be one of ")~"
         uR"~((?<type>[^"]++)"[^(]*+\("(?<actual>\w++)" given)~",
         Type},
        {u"given at property path",
         uR"~(Expected argument of type "\??(?<type>[^"]++)", "(?<actual>\w++)" given at property path ")~"
         uR"((?<field>[^"]++))",
         Type},
        {u"constructor requires",
         uR"~(instance of "(?<owner>[^"]++)" from serialized data because its constructor requires [^"]++)~"
         uR"((?<names>%literals))",
         Missing},
        {u"unknown named parameter|extra attributes",
         uR"(Unknown named parameter \$(?<names>\w++)|Extra attributes are not allowed \((?<names>%literals))",
         Unknown},
        {u"parse time string|parsing datetime string",
         uR"(Failed to parse time string \((?<value>[^)]*+)\)|Parsing datetime string %value using format ")"
         uR"((?<layout>[^"]++))",
         Format, u"temporal"},
        {u"backed enumeration|the selected",
         uR"(must belong to a backed enumeration|The selected (?<field>[\w. ]{1,60}?) is invalid)", NotAllowed},
        {u"must match the type", uR"(The data \((?<actual>\w++)\) must match the type: %type)", Type},

        // Databases
        {u"nul |0x00|u0000|null byte|null character|unicode escape|zero bytes",
         uR"(cannot contain NUL|for encoding \S++ 0x00|u0000 cannot be converted|embedded null)"
         uR"(|contains? (?:a |any )?null (?:byte|character)|null characters? (?:are )?not)"
         uR"(|unsupported Unicode escape sequence|Zero bytes may not occur)",
         NulCharacter},
        {u"too long for|too large for column|would be truncated",
         uR"(value too long for type [a-z ]++\(%limit\))"
         uR"(|too long for column ['"](?<field>\w++)(?: [a-z ]++\(%limit\))?)"
         uR"(|too long for the column's type\. Column: (?<field>\w++))"
         uR"~(|too large for column (?:"\w++"\.)*+"(?<field>\w++)" \(actual: \d++, maximum: %limit)~"
         uR"(|binary data would be truncated(?: in table \S++ column '(?<field>\w++))?)",
         TooLong},
        {u"null",
         uR"~(null value in column "(?<field>\w++)"|Column '(?<field>\w++)' cannot be null)~"
         uR"(|NOT NULL constraint failed: \w++\.(?<field>\w++)|the value NULL into column '(?<field>\w++))"
         uR"(|cannot insert NULL into \((?:"\w++"\.)*+"(?<field>\w++)|references a null or transient value ?: )"
         uR"((?:\w++\.)++(?<field>\w++))",
         Empty},
        {u"invalid input syntax|incorrect ",
         uR"~(invalid input syntax for (?:type )?(?!json|type)(?<type>\w++)[a-z ]*+: "(?<value>[^\n]*?)")~"
         uR"(|Incorrect %type value: %value for column (?:`\w++`\.)*+['`](?<field>\w++))",
         Type},
        {u"field value out of range", uR"~(date/time field value out of range: "(?<value>[^"]*+)")~", Format,
         u"temporal"},
        {u"input value for enum", uR"(invalid input value for enum \S++ %value)", NotAllowed},
        {u"out of range",
         uR"~(Out of range value for column '(?<field>\w++)|value "(?<value>\d++)" is out of range for type)~",
         TooLarge},

        // Members that the message itself names
        {u"missing",
         uR"((?:Object )?missing (?:required |value for )?(?:fields?|propert(?:y|ies))"
         uR"(|keys?)(?::? (?<names>%literals)|: (?<names>[\w.]*\w)(?! \w)| (?<names>\w++)(?=\n|\z)))"
         uR"(|The required properties (?<names>\([^)]++\)) are missing)",
         Missing},
        {u"required property|required key|requires property",
         uR"((?:%must have )?require[ds] (?:property|key) (?<names>%quoted|\[[^\]]++\]))", Missing},
        {u"unknown field|unknown key|unknown property|unrecognized key|extraneous key",
         uR"((?:Object contains )?(?:unknown|unrecognized(?= key)|extraneous) (?:field|property)"
         uR"(|key(?:s|\(s\) in object)?):? (?<names>%literals)"
         uR"(|\[[^\]]++\])(?:, expected (?:one of )?(?<allowed>%literals))?)",
         Unknown},
        {u"should not exist|not defined|additional",
         uR"((?:The )?property (?<names>\S++) (?:should not exist|is not defined (?:in|and) the))"
         uR"(|additional ?propert(?:y|ies) (?<names>%literals|\S++) (?:is )?not allowed)"
         uR"(|is not allowed to have the additional property (?<names>%quoted))"
         uR"(|Additional object properties are not allowed: (?<names>%list))",
         Unknown},
        {u"have additional|have unevaluated", uR"(%not have \w++ properties(?<names>))", Unknown},
    };
    static const PatternTable table(rows);
    return table;
}

const PatternTable &commonPhrases()
{
    using enum Violation::Rule;
    static constexpr ErrorPattern rows[] = {
        {u"expected|key must be|trailing c|invalid escape|invalid number|lone leading",
         uR"((?-i:expected (?:value|ident|`.`(?: or `.`)?)|Expected (?:name|value|':')|key must be a string)"
         uR"(|trailing (?:comma|characters)|invalid (?:escape|number)|lone leading surrogate in hex escape)\z)",
         Syntax},

        // Presence
        {u"found,", uR"(\b(?<actual>\w++) (?:value )?found, (?:but )?%type(?:[\w ]*? is required)?)", Type},
        {u"a valid", uR"((?=A valid)%type is required)", Type},
        {u"must contain [|is required",
         uR"(must contain (?<names>\[[^\]]++\]) properties|The property (?<names>\S++) is required)"
         uR"(|(?<=: )(?<names>(?-i:[a-z_])\w*+) is required)",
         Missing},
        {u"required|is missing|be defined|be present",
         uR"(\b(?:is (?:a )?required|field required|is missing(?: but it is required|(?! \w)))"
         uR"(|Missing data for required|required key not provided|Expected required property)"
         uR"(|%must be (?:defined|present)|(?:(?<=: )|\A)Required(?! \w)))",
         Missing},
        {u"null|blank|empty|none is not",
         uR"((?:%not|is not allowed to) be (?:null|blank|empty)|(?:none|null) is not (?:an )?allowed)"
         uR"(|should be non-empty|Non-null value .*? was null|Invalid `null` value)",
         Empty},
        {u"must not contain|unspecified keys",
         uR"(must not contain (?<names>\{[^}]++\}) properties|has unspecified keys: (?<names>%list))", Unknown},
        {u"extra |unknown field|not expected|not allowed|not defined in|never`|unexpected property|prohibited",
         uR"(extra \w++ (?:are )?not (?:permitted|allowed)|unknown field|was not expected)"
         uR"(|(?<=" )is not allowed(?! \w)|is not defined in the schema|Expected a value of type `never`)"
         uR"(|Unexpected property|(?<=field )is prohibited)",
         Unknown},
        {u"whitespace|trimmed", uR"(must (?:not have leading or trailing whitespace|be a trimmed string))", WhiteSpace},

        // Lengths
        {u"between",
         uR"((?:(?:size|length) must be|Expected an? \w++ with a length) between `?(?<min>\d++)`? and `?)"
         uR"((?<max>\d++)(?:` but received one with a length of `(?<size>\d++))?)"
         uR"(|must (?:be|have) between (?<min>\d++) and (?<max>\d++) %units(?:\. You entered (?<size>\d++))?)",
         TooLong},
        {u"minimum length of",
         uR"(must be a string with a minimum length of (?<min>\d++) and a maximum length of (?<max>\d++))", TooLong},
        {u"length [{",
         uR"(length \[(?=(?:.*?"min": Number\((?<min>\d++))?)(?=(?:.*?"max": Number\((?<max>\d++))?))"
         uR"((?:.*?"value": String\(%value)?)",
         TooLong},
        {u"range [{",
         uR"(range \[(?=(?:.*?"min": Number\((?<min>%number))?)(?=(?:.*?"max": Number\((?<max>%number))?))"
         uR"((?:.*?"value": Number\(%value)?)",
         TooLarge},
        {u"char|item|element|byte",
         uR"((?:(?:%must (?:be|have|contain)|ensure this \w++ has) (?:at most|no more than|a maximum of)"
         uR"(|(?:shorter|less) than or equal to)|%not (?:(?:have|be) (?:more|longer|greater) than|exceed))"
         uR"(|may only be|Too big: expected \w++ to have) (?:<=)?%limit %units)"
         uR"(|(?:must be|is too long\. It should have|should contain) %limit %units or (?:less|fewer))",
         TooLong},
        {u"length|too long",
         uR"((?:length (?:of value )?must be|Expected \S++ (?:of )?length) (?:<=|at most|no more than)"
         uR"(|less (?:than )?or equal to) %limit|(?:(?:must be a string [a-z ]*?|does not meet |Longer than )"
         uR"(|exceeds )?max(?:imum)? (?:string )?length(?: of| is)?|(?:expected )?maxLength:(?: got \S++ want)?))"
         uR"( %limit|is too long)",
         TooLong},
        {u"char|item|element|byte",
         uR"((?:(?:%must (?:be|have|contain)|ensure this \w++ has) (?:at least|a minimum of)"
         uR"(|longer than or equal to)|%not (?:have|be) (?:fewer|less|shorter) than)"
         uR"(|Too small: expected \w++ to have) (?:>=)?%limit %units|(?:is too short\. It should have)"
         uR"(|should contain) %limit %units or more)",
         TooShort},
        {u"length|too short",
         uR"((?:length (?:of value )?must be|Expected \S++ (?:of )?length) (?:>=|at least)"
         uR"(|greater (?:than )?or equal to) %limit)"
         uR"(|(?:(?:must be a string [a-z ]*?|does not meet |Shorter than )?min(?:imum)? (?:string )?length)"
         uR"((?: of| is)?|(?:expected )?minLength:(?: got \S++ want)?) %limit|is too short)",
         TooShort},

        // Bounds
        {u"between|and less than",
         uR"(%must be (?:between|greater than(?: or equal to)?) (?<min>%number) and )"
         uR"((?:less than (?:or equal to )?)?(?<max>%number)(?:\. You entered (?<size>%number))?)",
         TooLarge},
        {u"less |smaller|lower than|greater than|at most|<=|< |too big|maximum|exceed",
         uR"((?:(?:%must be|ensure this value is|is not|(?:Too big: )?expected (?:an? )?\S++(?: to be)?) (?:<=?)"
         uR"(|at most|no greater than|(?:less|smaller|lower)(?: than)?(?: or equal to)?))"
         uR"(|%not (?:be greater than|exceed)|must have an? (?:exclusive )?maximum value of) ?%limit)"
         uR"(|maximum: got \S++ want (?:%limit\z)?)",
         TooLarge},
        {u"greater|bigger|less than|at least|>=|> |too small|minimum|positive|negative",
         uR"((?:(?:%must be|ensure this value is|is not|(?:Too small: )?expected (?:an? )?\S++(?: to be)?) )"
         uR"((?:>=?|at least|no less than|(?:greater|bigger)(?: than)?(?: or equal to)?)|%not be less than)"
         uR"(|must have an? (?:exclusive )?minimum value of) ?%limit|minimum: got \S++ want (?:%limit\z)?)"
         uR"(|%must be (?:a )?positive|%not be negative)",
         TooSmall},

        // Formats and patterns
        {u"has wrong format", uR"(%type has wrong format)", Format},
        {u"8601|iso format", uR"(must be (?:a valid|in) (?:ISO 8601 date|iso format))", Format, u"temporal"},
        {u"timezone info|timezone component|aware datetime",
         uR"(should have timezone info|Expected `datetime` with a timezone|Not a valid aware datetime)", Format,
         u"datetime"},
        {u"format|pattern must",
         uR"((?:%must|does not) (?:match|conform to) (?:(?:the |expected )?format (?:%type(?!-))"
         uR"(|(?<layout>%quoted|[^\n;]*[^\n;.]))|the (?!regex)(?:%type|(?<layout>\S++)) (?:format|pattern)))",
         Format},
        {u"match|correct format|format is invalid",
         uR"~((?:with value "(?<value>.*?)" fails to|(?:string \[(?<value>.*?)\] )?does not)~"
         uR"(|(?:Invalid string: )?%must|Expected \S++(?: to)?) match(?:ing)? (?:(?:the )?(?:required |regex )"
         uR"(|expected )?(?:pattern|regex|regular expression|following)[:.]? ?)"
         uR"~(|(?=["'/]))(?:"?/(?<limit>.*?)/[a-z]*+(?![^\s".,;])|"(?<limit>.*?)"(?![^\s.,;\]]))~"
         uR"(|(?<limit>%quoted|\S*\$|\S++))?|is not in the correct format|format is invalid)",
         Pattern},

        // Values
        {u"true or false", uR"(must be true or false)", Type, u"bool"},
        {u"one of|enumeration|permitted:",
         uR"((?:%must be (?:equal to )?|is not |(?:Invalid option: )?expected )one of(?: the (?:following)"
         uR"(|allowed))?(?: enum)?(?: values)?:? ?(?:`(?=")|(?![,;]))(?<allowed>%list)?|must be equal to one of)"
         uR"(|(?:does not have a value in the enumeration|permitted:) (?<allowed>%list))",
         NotAllowed},
        {u"enum|valid choice|range of values|expected tags|unallowed|discriminator value",
         uR"(\A(?<value>[^\n]*?) is not a valid enum value|(?:Invalid enum value|which does not include)"
         uR"(|unallowed value) ?%value?|is not a valid choice|must be a valid enum)"
         uR"(|should match one item from enum|Input tag %value found .*? expected tags: (?<allowed>%literals))"
         uR"(|Invalid discriminator value\. Expected (?<allowed>%literals))",
         NotAllowed},

        // Types
        {u"final value was",
         uR"(must be %type type, but the final value was: `(?:NaN` \(cast from the value `)"
         uR"(|Invalid Date` \(cast from the value `)?(?<literal>[^`]*+))",
         Type},
        {u", want", uR"(got (?<actual>\w++), want %type)", Type},
        {u"expected",
         uR"((?:Invalid (?:type|data)\. )?\bexpected(?: type)?:? (?!['"])(?:JSON)?%type)"
         uR"((?:[^\n:;]{0,20}?\b(?:got(?: type)?|given|found|not):? "?(?<actual>\w++))?)",
         Type},
        {u"invalid input type|an instance of|object or array",
         uR"(Invalid input type|should be an instance of|must be either object or array)", Type, u"object"},
        {u"must be|should be|not a|not of|invalid|enter a",
         uR"((?:%must be(?! ['"\[])(?: of(?: type)?)?|(?:\A\[(?<value>.*?)\] )?\b(?:is )?not(?= a))"
         uR"(|is not of a type\(s\)|\binvalid|\bEnter) (?!set\b)%type(?! (?:after|before|zone|of)))"
         uR"((?: (?<literal>%quoted)| \(was (?:an? )?(?<actual>\w++)\))?)",
         Type},

        // Constants
        {u"must be|should be|expected|does not match:",
         uR"((?:%must be(?: equal to| identical to| the constant value| same as const definition:)?)"
         uR"(|Invalid (?:input:|literal value,) expected|Expected the literal)"
         uR"(|does not (?:match|exactly match expected constant):) (?<allowed>%literals|\[[^\]]++\])(?! %units)"
         uR"(| digits)|%must be (?:equal to|same as const definition:) (?:constant|(?<allowed>[\w-]++)))"
         uR"(|(?<allowed>%scalar) was expected)",
         NotAllowed},
        {u"multiple of|duplicate items|schema in|in the past|in the future|out of bounds|past date|future date",
         uR"(%must (?:be (?:a )?multiple of %number|NOT have duplicate items|match [a-z ]+ schema in \w++)"
         uR"(|be (?:a date )?in the (?:past|future)|be a (?:past|future) date)|numeric value out of bounds)",
         Invalid},
    };
    static const PatternTable table(rows);
    return table;
}

} // namespace dlo::validation
