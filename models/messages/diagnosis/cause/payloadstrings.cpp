// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/payloadstrings.h"

#include "payload/fields/exactstring.h"
#include "base/json/jsontext.h"

namespace dlo {

namespace {

//! Behind the closing quote of the string that begins at \a open; null if there is none.
const char *endOfString(const char *open, const char *end, bool &hasEscapes)
{
    for (const char *at = open + 1; at < end; ++at) {
        if (*at == '"')
            return at + 1;
        if (*at == '\\' && at + 1 < end) {
            hasEscapes = true;
            ++at;
        }
    }
    return nullptr;
}

} // namespace

void forEachPayloadString(QByteArrayView json, const std::function<void(const PayloadString &)> &visit)
{
    PayloadString found;
    for (const char *at = json.begin(); at < json.end();) {
        if (*at != '"') {
            found.depth += *at == '{' || *at == '[' ? 1 : *at == '}' || *at == ']' ? -1 : 0;
            ++at;
            continue;
        }
        bool hasEscapes = false;
        const char *close = endOfString(at, json.end(), hasEscapes);
        if (!close)
            return;
        const QByteArrayView token(at, close);
        for (at = close; at < json.end() && uchar(*at) <= ' ';)
            ++at;
        const QByteArrayView written = token.sliced(1).chopped(1);
        const QByteArray unescaped
            = hasEscapes && jsontext::validate(token) ? exactstring::unescape(token) : QByteArray();
        found.text = unescaped.isEmpty() ? written : QByteArrayView(unescaped);
        found.isName = at < json.end() && *at == ':';
        found.rest = QByteArrayView(at, json.end());
        if (unescaped.startsWith('{') && !found.isName)
            forEachPayloadString(unescaped, visit);
        else
            visit(found);
        if (found.isName)
            found.member = written;
        if (found.isName && found.depth == 1)
            found.outerMember = written;
    }
}

} // namespace dlo
