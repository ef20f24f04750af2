// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/jsonedit.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/pointerpath.h"

namespace dlo {

JsonEdit::JsonEdit(const JsonIndex &document, Work &work)
    : m_document(document)
    , m_work(work)
    , m_layout(document)
    , m_root{.content = {.source = &document}}
    , m_written(document.text().size())
    , m_deepest(document.depth())
{ }

JsonEdit::Child &JsonEdit::child(const Slot &slot)
{
    return slot.container == none ? m_root : m_containers[slot.container].children[slot.position];
}

const JsonEdit::Child &JsonEdit::child(const Slot &slot) const
{
    return slot.container == none ? m_root : m_containers[slot.container].children[slot.position];
}

bool JsonEdit::isObject(const Slot &slot) const
{
    const auto &content = child(slot).content;
    return content.source->isObject(content.value);
}

bool JsonEdit::isArray(const Slot &slot) const
{
    const auto &content = child(slot).content;
    return content.source->isArray(content.value);
}

bool JsonEdit::isNull(const Slot &slot) const
{
    const auto &content = child(slot).content;
    return content.source->isNull(content.value);
}

//! Takes a container apart, once.
JsonEdit::Outcome<quint32> JsonEdit::open(Child &child)
{
    auto &content = child.content;
    if (content.opened != none) {
        return content.opened;
    }
    const auto &source = *content.source;
    Container container{.isObject = source.isObject(content.value)};
    if (source.isEmpty(content.value)) {
        container.inside = source.gap(content.value + 1);
    }
    source.forEach(content.value, [&](Token name, Token value) {
        container.children.push_back({.content = {.source = &source, .value = value}, .name = name});
        return m_work.charge(1);
    });
    if (m_work.isUsedUp()) {
        return std::unexpected(Code::TooExpensive);
    }
    content.opened = quint32(m_containers.size());
    m_containers.push_back(std::move(container));
    return content.opened;
}

QByteArrayView JsonEdit::nameOf(const Child &child) const
{
    return child.lead != none ? QByteArrayView(m_leads[child.lead].name) : child.content.source->token(child.name);
}

JsonEdit::Outcome<JsonEdit::Slot> JsonEdit::find(std::span<const QByteArray> path, const Slot &from)
{
    Slot slot = from;
    for (const auto &segment : path) {
        if (isObject(slot)) {
            const auto found = member(slot, segment);
            if (!found) {
                return std::unexpected(found.error());
            }
            if (!*found) {
                return std::unexpected(Code::PathNotFound);
            }
            slot = **found;
            continue;
        }
        const auto index = pointerpath::index(segment);
        if (!isArray(slot) || !index) {
            return std::unexpected(Code::PathNotFound);
        }
        const auto opened = open(child(slot));
        if (!opened) {
            return std::unexpected(opened.error());
        }
        if (*index >= m_containers[*opened].children.size()) {
            return std::unexpected(Code::PathNotFound);
        }
        slot = {.container = *opened, .position = *index, .depth = slot.depth + 1};
    }
    return slot;
}

JsonEdit::Outcome<std::optional<JsonEdit::Slot>> JsonEdit::member(const Slot &object, QByteArrayView name)
{
    const auto opened = open(child(object));
    if (!opened) {
        return std::unexpected(opened.error());
    }
    const auto &children = m_containers[*opened].children;
    std::optional<Slot> result;
    for (size_t i = 0; i < children.size(); ++i) {
        const auto token = nameOf(children[i]);
        if (!m_work.charge(1 + token.size() / 64)) {
            return std::unexpected(Code::TooExpensive);
        }
        if (!exactstring::means(token, name)) {
            continue;
        }
        if (result) {
            return std::unexpected(Code::Ambiguous);
        }
        result = Slot{.container = *opened, .position = i, .depth = object.depth + 1};
    }
    return result;
}

JsonEdit::Outcome<size_t> JsonEdit::size(const Slot &container)
{
    return open(child(container)).transform([&](quint32 opened) { return m_containers[opened].children.size(); });
}

JsonEdit::Outcome<JsonEdit::Slot> JsonEdit::place(const Slot &container, size_t position)
{
    return open(child(container)).transform([&](quint32 opened) {
        return Slot{.container = opened, .position = position, .depth = container.depth + 1};
    });
}

JsonEdit::Outcome<JsonEdit::Slot> JsonEdit::endOf(const Slot &object)
{
    if (!isObject(object)) {
        return std::unexpected(Code::PathNotFound);
    }
    return size(object).and_then([&](size_t count) { return place(object, count); });
}

//! What is around a child, to be changed. Before it is, it is what stands around it in its source.
JsonEdit::Lead &JsonEdit::lead(Child &child)
{
    if (child.lead == none) {
        const auto &source = *child.content.source;
        const auto value = child.content.value;
        Lead lead{.before = source.gap(child.name).toByteArray(),
                  .after = source.gap(source.last(value) + 1).toByteArray()};
        if (child.name != value) {
            lead.name = source.token(child.name).toByteArray();
            lead.beforeColon = source.gap(child.name + 1).toByteArray();
            lead.afterColon = source.gap(value).toByteArray();
        }
        child.lead = quint32(m_leads.size());
        m_leads.push_back(std::move(lead));
    }
    return m_leads[child.lead];
}

JsonEdit::Outcome<bool> JsonEdit::put(const Slot &slot, const Outcome<Content> &content)
{
    if (!content) {
        return std::unexpected(content.error());
    }
    auto &here = child(slot);
    if (here.content.opened == none && content->opened == none
        && jsonequal::tokensAreSame(*here.content.source, here.content.value, *content->source, content->value)) {
        return false;
    }
    if (here.content.opened != none) {
        const auto before = write(here.content);
        const auto after = write(*content);
        if (!before || !after) {
            return std::unexpected(before ? after.error() : before.error());
        }
        if (jsontext::minify(*before).value_or(*before) == jsontext::minify(*after).value_or(*after)) {
            return false;
        }
    }
    if (slot.container != none) {
        static_cast<void>(lead(here));
    }
    here.content = *content;
    return true;
}

QByteArray JsonEdit::gap(JsonTokenKind left, JsonTokenKind right, int depth)
{
    return m_layout.between(left, right, std::min(depth, jsontext::maxIndentDepth));
}

//! White space behind a comma in a container whose only child has \a before behind the bracket.
QByteArray JsonEdit::commaGap(QByteArrayView before, int depth)
{
    if (before.contains('\n')) {
        return before.toByteArray();
    }
    const auto usual = gap(JsonTokenKind::Comma, JsonTokenKind::String, depth);
    return usual.contains('\n') ? QByteArray(" ") : usual;
}

//! What is to be around a new child of \a children, whose neighbours are told that it comes.
JsonEdit::Lead JsonEdit::leadFor(std::vector<Child> &children, const Slot &slot, bool isObject)
{
    using Kind = JsonTokenKind;
    const auto depth = slot.depth;
    const auto count = children.size();
    Lead result;
    if (count == 0) {
        result.before = gap(isObject ? Kind::OpenObject : Kind::OpenArray, Kind::String, depth);
        result.after = gap(Kind::Literal, isObject ? Kind::CloseObject : Kind::CloseArray, depth - 1);
        result.beforeColon = gap(Kind::String, Kind::Colon, depth);
        result.afterColon = gap(Kind::Colon, Kind::String, depth);
        return result;
    }
    const auto beforeComma = [&] { return gap(Kind::Literal, Kind::Comma, depth); };
    if (slot.position < count) {
        auto &next = lead(children[slot.position]);
        result = next;
        if (count == 1) {
            result.after = beforeComma();
        } else if (slot.position + 1 == count) {
            result.after = lead(children[slot.position - 1]).after;
        }
        if (slot.position == 0) {
            next.before = count > 1 ? lead(children[1]).before : commaGap(next.before, depth);
        }
        return result;
    }
    auto &last = lead(children[count - 1]);
    result = last;
    result.before = count > 1 ? last.before : commaGap(last.before, depth);
    last.after = count > 1 ? lead(children[count - 2]).after : beforeComma();
    return result;
}

JsonEdit::Outcome<void> JsonEdit::insert(const Slot &slot, const QByteArray &name, const Outcome<Content> &content)
{
    if (!content) {
        return std::unexpected(content.error());
    }
    auto &container = m_containers[slot.container];
    auto &children = container.children;
    if (!m_work.charge(qint64(children.size() / 16))) {
        return std::unexpected(Code::TooExpensive);
    }
    auto around = leadFor(children, slot, container.isObject);
    around.name = name;
    m_leads.push_back(std::move(around));
    children.insert(children.begin() + qsizetype(slot.position),
                    {.content = *content, .name = content->value, .lead = quint32(m_leads.size() - 1)});
    return {};
}

JsonEdit::Outcome<JsonEdit::Content> JsonEdit::take(const Slot &slot)
{
    auto &children = m_containers[slot.container].children;
    if (!m_work.charge(qint64(children.size() / 16))) {
        return std::unexpected(Code::TooExpensive);
    }
    auto &going = children[slot.position];
    const auto result = going.content;
    if (slot.position + 1 < children.size()) {
        auto &next = lead(children[slot.position + 1]);
        next.before = lead(going).before;
    } else if (slot.position > 0) {
        auto &before = lead(children[slot.position - 1]);
        before.after = lead(going).after;
    }
    children.erase(children.begin() + qsizetype(slot.position));
    return result;
}

void JsonEdit::rename(const Slot &slot, const QByteArray &name)
{
    lead(child(slot)).name = name;
}

/*! Writes a value. Slices that lie side by side in their source are copied as one, so that what nobody touched costs a
   look and no more. */
class JsonEdit::Writer
{
public:
    explicit Writer(const JsonEdit &edit)
        : m_edit(edit)
    { }

    Outcome<QByteArray> run(QByteArrayView before, const Content &content, QByteArrayView after)
    {
        emitSlice(before);
        begin(content);
        while (!m_open.empty() && !m_tooLarge) {
            step();
        }
        emitSlice(after);
        flush();
        if (m_tooLarge) {
            return std::unexpected(Code::ResultTooLarge);
        }
        return std::move(m_out);
    }

private:
    struct Frame
    {
        const JsonIndex *source;
        Token value;
        const Container *container;
        size_t position = 0;
    };

    void begin(const Content &content)
    {
        const auto &source = *content.source;
        if (content.opened == none) {
            emitSlice(source.value(content.value));
            return;
        }
        emitSlice(source.token(content.value));
        m_open.push_back(
            {.source = &source, .value = content.value, .container = &m_edit.m_containers[content.opened]});
    }

    void step()
    {
        auto &frame = m_open.back();
        const auto &children = frame.container->children;
        if (frame.position > 0) {
            endChild(children[frame.position - 1], frame.position < children.size());
        }
        if (frame.position == children.size()) {
            if (children.empty()) {
                emitSlice(frame.container->inside);
            }
            emitSlice(frame.source->token(frame.source->last(frame.value)));
            m_open.pop_back();
            return;
        }
        const auto &child = children[frame.position++];
        beginChild(child);
        begin(child.content); // frame is gone, perhaps
    }

    void beginChild(const Child &child)
    {
        const auto &source = *child.content.source;
        if (child.lead == none) {
            const auto from = source.begin(child.name) - source.gap(child.name).size();
            emitSlice(QByteArrayView(source.text()).sliced(from, source.begin(child.content.value) - from));
            return;
        }
        const auto &lead = m_edit.m_leads[child.lead];
        emitSlice(lead.before);
        if (!lead.name.isEmpty()) {
            emitSlice(lead.name);
            emitSlice(lead.beforeColon);
            emitSlice(":");
            emitSlice(lead.afterColon);
        }
    }

    void endChild(const Child &child, bool commaFollows)
    {
        const auto &source = *child.content.source;
        const auto next = source.last(child.content.value) + 1;
        if (child.lead == none) {
            emitSlice(source.gap(next));
        } else {
            emitSlice(m_edit.m_leads[child.lead].after);
        }
        if (!commaFollows) {
            return;
        }
        if (child.lead == none && source.kind(next) == JsonTokenKind::Comma) {
            emitSlice(source.token(next));
        } else {
            emitSlice(",");
        }
    }

    void emitSlice(QByteArrayView slice)
    {
        if (slice.isEmpty()) {
            return;
        }
        if (slice.data() == m_pending.data() + m_pending.size()) {
            m_pending = QByteArrayView(m_pending.data(), m_pending.size() + slice.size());
            return;
        }
        flush();
        m_pending = slice;
    }

    void flush()
    {
        m_tooLarge = m_tooLarge || m_out.size() + m_pending.size() > JsonIndex::maxText;
        if (!m_tooLarge) {
            m_out += m_pending;
        }
        m_pending = {};
    }

    const JsonEdit &m_edit;
    std::vector<Frame> m_open;
    QByteArrayView m_pending;
    QByteArray m_out;
    bool m_tooLarge = false;
};

JsonEdit::Outcome<QByteArray> JsonEdit::write(const Content &content) const
{
    return Writer(*this).run({}, content, {});
}

JsonEdit::Outcome<QByteArray> JsonEdit::result()
{
    auto text = Writer(*this).run(m_document.gap(0), m_root.content, m_document.gap(m_document.count()));
    if (text && m_deepest > jsontext::maxDepth && !jsontext::validate(*text)) {
        return std::unexpected(Code::TooDeep);
    }
    return text;
}

JsonEdit::Outcome<void> JsonEdit::written(qsizetype bytes, int depth)
{
    m_written += bytes;
    m_deepest = std::max(m_deepest, std::min(depth, jsontext::maxDepth + 1));
    if (m_written > 2 * JsonIndex::maxText) {
        return std::unexpected(Code::ResultTooLarge);
    }
    return m_work.charge(bytes / 16) ? Outcome<void>() : std::unexpected(Code::TooExpensive);
}

JsonEdit::Outcome<JsonEdit::Content> JsonEdit::keep(QByteArray text)
{
    auto index = JsonIndex::of(std::move(text));
    if (!index) {
        return std::unexpected(Code::TooDeep); // it is JSON, and so it can be nothing else
    }
    return Content{.source = &adopt(std::move(*index))};
}

const JsonIndex &JsonEdit::adopt(JsonIndex text)
{
    m_sources.push_back(std::move(text));
    return m_sources.back();
}

//! A container on one line has what comes into it on that line.
bool JsonEdit::isOneLine(const Slot &slot)
{
    if (slot.container == none) {
        return false;
    }
    auto &children = m_containers[slot.container].children;
    return !children.empty() && !lead(children.front()).before.contains('\n');
}

JsonEdit::Outcome<JsonEdit::Content> JsonEdit::fit(const JsonIndex &source, Token value, const Slot &slot)
{
    const bool isContainer = source.isContainer(value);
    const auto depth = slot.depth + (isContainer ? source.depth() : 0);
    if (!isContainer) {
        return written(source.value(value).size(), depth).transform([&] {
            return Content{.source = &source, .value = value};
        });
    }
    auto text = m_layout.write(source, value, slot.depth, isOneLine(slot));
    if (!text) {
        return std::unexpected(Code::ResultTooLarge);
    }
    return written(text->size(), depth).and_then([&] { return keep(std::move(*text)); });
}

JsonEdit::Outcome<JsonEdit::Content> JsonEdit::copyOf(const Slot &slot)
{
    auto text = write(child(slot).content);
    if (!text) {
        return std::unexpected(text.error());
    }
    return written(text->size(), 0).and_then([&] { return keep(std::move(*text)); });
}

JsonEdit::Outcome<JsonEdit::Content> JsonEdit::fit(const Content &moved, int from, const Slot &slot)
{
    if (const auto enough = written(0, slot.depth + m_deepest); !enough) {
        return std::unexpected(enough.error());
    }
    if (from == slot.depth || !moved.source->isContainer(moved.value)) {
        return moved;
    }
    if (moved.opened == none && !moved.source->value(moved.value).contains('\n')) {
        return moved;
    }
    auto text = write(moved);
    if (!text) {
        return std::unexpected(text.error());
    }
    if (!text->contains('\n')) {
        return moved;
    }
    return keep(std::move(*text)).and_then([&](const Content &kept) { return fit(*kept.source, kept.value, slot); });
}

JsonEdit::Outcome<bool> JsonEdit::equals(const Slot &slot, const JsonIndex &source, Token value)
{
    auto content = child(slot).content;
    if (content.opened != none) {
        const auto copy = copyOf(slot);
        if (!copy) {
            return std::unexpected(copy.error());
        }
        content = *copy;
    }
    return jsonequal::compare(*content.source, content.value, source, value, m_work);
}

} // namespace dlo
