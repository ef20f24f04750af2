// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsontext.h"

#include "base/json/jsonscanner.h"

#include <algorithm>
#include <cstring>

namespace dlo::jsontext {

namespace {

//! Copies tokens in runs as long as nothing lies between them.
struct MinifySink
{
    QByteArrayView text;
    QByteArray out;
    qsizetype from = 0;
    qsizetype to = 0;

    void operator()(JsonTokenKind /*kind*/, qsizetype offset, qsizetype size)
    {
        if (offset != to) {
            flush();
            from = offset;
        }
        to = offset + size;
    }
    void flush() { out.append(text.sliced(from, to - from)); }
};

//! Writes into room made beforehand: one check a token instead of one for each piece of it.
class IndentSink
{
public:
    explicit IndentSink(QByteArrayView text)
        : m_text(text)
    {
        // Indented text is about twice as long as minified text; pages that are not written cost nothing.
        grow(2 * text.size());
    }

    void operator()(JsonTokenKind kind, qsizetype offset, qsizetype size)
    {
        if (m_end - m_at < size + roomForSpace) {
            grow(size + roomForSpace);
        }
        const bool closes = closesContainer(kind);
        m_depth -= closes ? 1 : 0;
        if (m_justOpened != closes) {
            newLine();
        }
        m_justOpened = opensContainer(kind);
        copy(m_text.data() + offset, size);
        if (m_justOpened) {
            ++m_depth;
        } else if (kind == JsonTokenKind::Comma) {
            newLine();
        } else if (kind == JsonTokenKind::Colon) {
            *m_at++ = ' ';
        }
    }

    [[nodiscard]] QByteArray take()
    {
        m_out.truncate(m_at - m_out.constData());
        if (m_out.capacity() > m_out.size() + m_out.size() / 4) {
            m_out.squeeze();
        }
        return std::move(m_out);
    }

private:
    //! Copies of up to this many bytes write as many always, which is quicker than to look how many there are.
    static constexpr qsizetype block = 32;
    //! What a token can add beside itself: two line breaks and what a block copies too much.
    static constexpr qsizetype roomForSpace = 2 * (1 + qsizetype(2) * maxIndentDepth) + 2 * block;

    void grow(qsizetype atLeast)
    {
        const auto written = m_out.isNull() ? 0 : m_at - m_out.constData();
        m_out.resizeForOverwrite(written + std::max(atLeast, m_out.size() / 2) + roomForSpace);
        m_at = m_out.data() + written;
        m_end = m_out.data() + m_out.size();
    }

    void copy(const char *from, qsizetype size)
    {
        if (size <= block && m_text.data() + m_text.size() - from >= block) {
            std::memcpy(m_at, from, block);
        } else {
            std::memcpy(m_at, from, size_t(size));
        }
        m_at += size;
    }

    void newLine()
    {
        *m_at++ = '\n';
        const auto spaces = qsizetype(2) * std::min(m_depth, maxIndentDepth);
        if (spaces <= block) {
            std::memset(m_at, ' ', block);
        } else {
            std::memset(m_at, ' ', size_t(spaces));
        }
        m_at += spaces;
    }

    QByteArrayView m_text;
    QByteArray m_out;
    char *m_at = nullptr;
    char *m_end = nullptr;
    int m_depth = 0;
    bool m_justOpened = false;
};

//! Line and column are only worth counting when somebody is told.
JsonError located(JsonError error, QByteArrayView text)
{
    const char *const end = text.data() + text.size();
    for (const char *at = text.data(), *const last = at + error.offset; at != last; ++at) {
        const char c = *at;
        const bool lineBreak = c == '\n' || (c == '\r' && (at + 1 == end || at[1] != '\n'));
        if (lineBreak) {
            ++error.line;
            error.column = 1;
        } else if ((static_cast<unsigned char>(c) & 0xc0U) != 0x80U) {
            ++error.column;
        }
    }
    return error;
}

template <typename Sink>
std::expected<void, JsonError> scan(QByteArrayView text, Sink &sink)
{
    return JsonScanner(text, sink).run().result.transform_error([&](const JsonError &error) {
        return located(error, text);
    });
}

} // namespace

std::expected<std::vector<JsonToken>, JsonError> tokenize(QByteArrayView text)
{
    std::vector<JsonToken> tokens;
    tokens.reserve(size_t(text.size() / 6 + 8));
    auto sink = [&](JsonTokenKind kind, qsizetype offset, qsizetype size) { tokens.push_back({kind, offset, size}); };
    return scan(text, sink).transform([&] { return std::move(tokens); });
}

std::expected<void, JsonError> validate(QByteArrayView text)
{
    auto ignore = [](JsonTokenKind, qsizetype, qsizetype) { };
    return scan(text, ignore);
}

std::expected<QByteArray, JsonError> indent(QByteArrayView text)
{
    IndentSink sink(text);
    return scan(text, sink).transform([&] { return sink.take(); });
}

std::expected<QByteArray, JsonError> minify(QByteArrayView text)
{
    MinifySink sink{.text = text, .out = {}};
    sink.out.reserve(text.size());
    return scan(text, sink).transform([&] {
        sink.flush();
        return std::move(sink.out);
    });
}

bool forEachChild(QByteArrayView text, const std::function<void(QByteArrayView, QByteArrayView)> &visit, int depthLimit)
{
    int depth = 0;
    QByteArrayView name;
    QByteArrayView last; // the latest string or value in the outermost container
    auto sink = [&](JsonTokenKind kind, qsizetype offset, qsizetype size) {
        if (depth == 1 && kind == JsonTokenKind::Colon) {
            name = last;
        } else if (depth == 1 && (kind == JsonTokenKind::Comma || closesContainer(kind))) {
            if (!last.isEmpty())
                visit(name, last);
        } else if (depth == 1) {
            last = text.sliced(offset, size);
        } else if (depth == 2 && closesContainer(kind)) {
            last = QByteArrayView(last.begin(), text.begin() + offset + size);
        }
        depth += int(opensContainer(kind)) - int(closesContainer(kind));
    };
    return JsonScanner(text, sink, depthLimit).run().result.has_value();
}

} // namespace dlo::jsontext
