// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/protobufschema.h"

#include "payload/decode/bytereader.h"
#include "payload/decode/typedjson.h"

#include <QByteArrayList>
#include <QRegularExpression>

#include <google/protobuf/compiler/parser.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/dynamic_message.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <google/protobuf/unknown_field_set.h>

#include <algorithm>
#include <set>
#include <ranges>

namespace dlo::codec {

namespace pb = google::protobuf;

namespace {

using Field = pb::FieldDescriptor;
using typed::Done;
using typed::Index;

constexpr QByteArrayView unknownKey("$unknown");

struct FirstSyntaxError : pb::io::ErrorCollector
{
    FileFault fault;

    void AddError(int line, int column, const std::string &message) override
    {
        if (fault.line == 0)
            fault = {.line = line + 1, .column = column + 1, .detail = QString::fromStdString(message)};
    }
};

void listMessages(const pb::RepeatedPtrField<pb::DescriptorProto> &messages, const std::string &scope,
                  const QList<quint64> &parent, ProtobufSchema::Outline &outline)
{
    for (int i = 0; i < messages.size(); ++i) {
        const std::string name = scope.empty() ? messages[i].name() : scope + '.' + messages[i].name();
        const auto path = parent + QList{quint64(i)};
        if (!messages[i].options().map_entry())
            outline.messages.insert(QString::fromStdString(name), path);
        listMessages(messages[i].nested_type(), name, path, outline);
    }
}

bool nestsTooDeeply(const QByteArray &source)
{
    FirstSyntaxError errors;
    pb::io::ArrayInputStream input(source.data(), int(source.size()));
    pb::io::Tokenizer tokens(&input, &errors);
    int braces = 0;
    int angles = 0;
    while (braces + angles <= ProtobufSchema::maxDeclarationDepth && tokens.Next()) {
        const std::string &text = tokens.current().text;
        braces = std::max(0, braces + int(text == "{") - int(text == "}"));
        angles = std::max(0, angles + int(text == "<") - int(text == ">"));
    }
    return braces + angles > ProtobufSchema::maxDeclarationDepth;
}

//! For data that libprotobuf rejected, since it does not say why.
bool nestsTooDeeply(QByteArrayView data, const pb::Descriptor &type, int depth)
{
    constexpr quint64 varint = 0; // wire types
    constexpr quint64 fixed64 = 1;
    constexpr quint64 sized = 2;
    constexpr quint64 fixed32 = 5;
    ByteReader reader(data);
    bool tooDeep = depth > ProtobufSchema::maxMessageDepth;
    for (auto key = reader.varint(); key && !tooDeep; key = reader.varint()) {
        const quint64 wire = *key & 7U;
        const quint64 number = wire == varint || wire == sized ? reader.varint().value_or(0) : 0;
        const auto bytes = reader.take(wire == sized ? number : wire == fixed64 ? 8 : wire == fixed32 ? 4 : 0);
        if (!bytes) {
            break;
        }
        const Field *field = wire == sized ? type.FindFieldByNumber(int(*key >> 3U)) : nullptr;
        tooDeep = field && field->message_type() && nestsTooDeeply(*bytes, *field->message_type(), depth + 1);
    }
    return tooDeep;
}

//! Message indexes count the messages that the source declares, not those that the parser makes for maps.
void moveMapEntriesLast(pb::RepeatedPtrField<pb::DescriptorProto> &messages)
{
    std::stable_partition(messages.pointer_begin(), messages.pointer_end(),
                          [](const pb::DescriptorProto *each) { return !each->options().map_entry(); });
    for (auto &each : messages) {
        moveMapEntriesLast(*each.mutable_nested_type());
    }
}

std::expected<pb::FileDescriptorProto, DecodeLimit> readProtoFile(const QByteArray &text, FirstSyntaxError &errors)
{
    pb::FileDescriptorProto file;
    if (const auto binary = QByteArray::fromBase64Encoding(text, QByteArray::AbortOnBase64DecodingErrors)) {
        if (!file.ParseFromArray(binary.decoded.data(), int(binary.decoded.size()))) {
            return std::unexpected(DecodeLimit::None);
        }
        return file;
    }
    if (nestsTooDeeply(text)) {
        return std::unexpected(DecodeLimit::ProtobufDeclarations);
    }
    pb::io::ArrayInputStream input(text.data(), int(text.size()));
    pb::io::Tokenizer tokens(&input, &errors);
    pb::compiler::Parser parser;
    parser.RecordErrorsTo(&errors);
    if (!parser.Parse(&tokens, &file)) {
        return std::unexpected(DecodeLimit::None);
    }
    moveMapEntriesLast(*file.mutable_message_type());
    return file;
}

} // namespace

struct ProtobufSchema::Types
{
    pb::DescriptorPool pool;
    mutable pb::DynamicMessageFactory factory{&pool};
    const pb::FileDescriptor *root = nullptr;
    std::set<std::string> mapEntries;
    int messageCount = 0;
    DecodeLimit exceeded = DecodeLimit::None;

    //! Turns maps into the repeated fields that they are on the wire, which keeps their order. Drops the options of
    //! messages, since none of the others affects the data.
    void flattenMaps(pb::RepeatedPtrField<pb::DescriptorProto> &messages, const std::string &scope, int depth)
    {
        for (auto &each : messages) {
            if (++messageCount > maxMessageTypes || depth > maxDeclarationDepth) {
                exceeded = depth > maxDeclarationDepth ? DecodeLimit::ProtobufDeclarations : DecodeLimit::ProtobufTypes;
                return;
            }
            const std::string name = scope.empty() ? each.name() : scope + '.' + each.name();
            const auto saysMapEntry = [](const pb::UninterpretedOption &option) {
                return option.name_size() == 1 && option.name(0).name_part() == "map_entry"
                    && option.identifier_value() == "true";
            };
            if (each.options().map_entry()
                || std::ranges::any_of(each.options().uninterpreted_option(), saysMapEntry)) {
                mapEntries.insert(name);
            }
            each.clear_options();
            flattenMaps(*each.mutable_nested_type(), name, depth + 1);
        }
    }

    const pb::FileDescriptor *build(pb::FileDescriptorProto file)
    {
        for (const std::string &name : file.dependency()) {
            const auto *wellKnown = pb::DescriptorPool::generated_pool()->FindFileByName(name);
            if (wellKnown && !pool.FindFileByName(name)) {
                pb::FileDescriptorProto copy;
                wellKnown->CopyTo(&copy);
                build(std::move(copy));
            }
        }
        flattenMaps(*file.mutable_message_type(), file.package(), 1);
        return exceeded == DecodeLimit::None ? pool.BuildFile(file) : nullptr;
    }

    [[nodiscard]] bool isMap(const Field *field) const
    {
        const pb::Descriptor *entry = field->message_type();
        if (!field->is_repeated() || !entry || entry->field_count() != 2 || !mapEntries.contains(entry->full_name())) {
            return false;
        }
        const Field *key = entry->field(0);
        const auto type = key->cpp_type();
        const bool isKeyType
            = type <= Field::CPPTYPE_UINT64 || type == Field::CPPTYPE_BOOL || key->type() == Field::TYPE_STRING;
        return isKeyType && !key->is_repeated() && !entry->field(1)->is_repeated() && entry->oneof_decl_count() == 0;
    }

    //! An empty message of the type that \a any names. Null: it is no Any, or the schema lacks that type.
    [[nodiscard]] std::unique_ptr<pb::Message> createContentOf(const pb::Message &any) const
    {
        const pb::Descriptor &descriptor = *any.GetDescriptor();
        const auto isText = [&descriptor](int i) {
            return descriptor.field(i)->cpp_type() == Field::CPPTYPE_STRING && !descriptor.field(i)->is_repeated();
        };
        if (descriptor.full_name() != "google.protobuf.Any" || descriptor.field_count() != 2 || !isText(0)
            || !isText(1))
            return nullptr;
        const std::string url = any.GetReflection()->GetString(any, descriptor.field(0));
        const pb::Descriptor *type = pool.FindMessageTypeByName(url.substr(url.rfind('/') + 1));
        return std::unique_ptr<pb::Message>(type ? factory.GetPrototype(type)->New() : nullptr);
    }

    std::unique_ptr<pb::Message> create(std::span<const quint64> path)
    {
        const pb::Descriptor *type = nullptr;
        for (const quint64 index : path) {
            if (index >= quint64(type ? type->nested_type_count() : root->message_type_count())) {
                return nullptr;
            }
            type = type ? type->nested_type(int(index)) : root->message_type(int(index));
        }
        return std::unique_ptr<pb::Message>(type ? factory.GetPrototype(type)->New() : nullptr);
    }
};

namespace {

//! proto2 keeps a value that its enum lacks among the \a unknown fields.
std::optional<int> takeUnnamedValue(pb::UnknownFieldSet &unknown, const Field *field)
{
    std::optional<int> value;
    for (int at = 0; field->enum_type() && at < unknown.field_count(); ++at) {
        if (const auto &each = unknown.field(at);
            each.number() == field->number() && each.type() == pb::UnknownField::TYPE_VARINT)
            value = int(each.varint());
    }
    if (value)
        unknown.DeleteByNumber(field->number());
    return value;
}

//! A field has both known and unknown values, whose order is lost.
bool hasSplitEnum(const pb::Message &message)
{
    const pb::Reflection &reflection = *message.GetReflection();
    const pb::UnknownFieldSet &unknown = reflection.GetUnknownFields(message);
    return std::ranges::any_of(std::views::iota(0, unknown.field_count()), [&](int at) {
        const Field *field = message.GetDescriptor()->FindFieldByNumber(unknown.field(at).number());
        return field && field->enum_type() && (field->is_repeated() || reflection.HasField(message, field));
    });
}

class MessageToJson
{
public:
    MessageToJson(const ProtobufSchema::Types &types, JsonWriter &out)
        : m_types(types)
        , m_out(out)
    { }

    //! The JSON has no place for the unknown fields of a map entry, or for the order of hasSplitEnum().
    [[nodiscard]] bool isLossy() const { return m_lossy; }

    void object(const pb::Message &message)
    {
        m_lossy = m_lossy || hasSplitEnum(message);
        const pb::Reflection &reflection = *message.GetReflection();
        pb::UnknownFieldSet others;
        others.MergeFrom(reflection.GetUnknownFields(message));
        m_out.openObject();
        for (int i = 0; i < message.GetDescriptor()->field_count() && !m_out.isFull(); ++i) {
            // A field without presence is shown with its default, so that a patch finds it.
            const Field *field = message.GetDescriptor()->field(i);
            if (!field->has_presence() || reflection.HasField(message, field)) {
                member(message, field, field->name());
            } else if (const auto number = takeUnnamedValue(others, field)) {
                m_out.member(field->name(), *number);
            }
        }
        std::vector<const Field *> present;
        reflection.ListFields(message, &present);
        for (const Field *field : present) {
            if (field->is_extension()) {
                member(message, field, '[' + field->full_name() + ']');
            }
        }
        if (std::string unknown; others.SerializeToString(&unknown) && !unknown.empty()) {
            m_out.key(unknownKey);
            m_out.binary(unknown);
        }
        m_out.closeObject();
    }

private:
    void member(const pb::Message &message, const Field *field, const std::string &name)
    {
        m_out.key(name);
        if (!field->is_repeated()) {
            if (field->index() == 1 && contentOfAny(message, field))
                return;
            return value(message, field, -1);
        }
        const bool isMap = m_types.isMap(field);
        isMap ? m_out.openObject() : m_out.openArray();
        for (int i = 0; i < message.GetReflection()->FieldSize(message, field) && !m_out.isFull(); ++i) {
            isMap ? entry(message.GetReflection()->GetRepeatedMessage(message, field, i)) : value(message, field, i);
        }
        isMap ? m_out.closeObject() : m_out.closeArray();
    }

    //! False if nothing was written.
    bool contentOfAny(const pb::Message &any, const Field *field)
    {
        constexpr int deepest = 8;
        const auto content = m_anyDepth < deepest ? m_types.createContentOf(any) : nullptr;
        if (!content || !content->ParsePartialFromString(any.GetReflection()->GetString(any, field)))
            return false;
        ++m_anyDepth;
        object(*content);
        --m_anyDepth;
        return true;
    }

    void entry(const pb::Message &pair)
    {
        m_lossy = m_lossy || !pair.GetReflection()->GetUnknownFields(pair).empty();
        const Field *key = pair.GetDescriptor()->field(0);
        if (key->type() == Field::TYPE_STRING) {
            typed::writeKey(m_out, pair.GetReflection()->GetString(pair, key));
        } else {
            JsonWriter digits(m_out.limit());
            MessageToJson(m_types, digits).value(pair, key, -1);
            m_out.key(digits.json());
        }
        value(pair, pair.GetDescriptor()->field(1), -1);
    }

    //! \a i: -1 for a singular field.
    void value(const pb::Message &message, const Field *field, int i)
    {
        using R = pb::Reflection;
        const R &reflection = *message.GetReflection();
        const auto get = [&](auto singular, auto repeated) {
            return i < 0 ? (reflection.*singular)(message, field) : (reflection.*repeated)(message, field, i);
        };
        switch (field->cpp_type()) {
        case Field::CPPTYPE_INT32:
            return m_out.integer(get(&R::GetInt32, &R::GetRepeatedInt32));
        case Field::CPPTYPE_INT64:
            return m_out.integer(get(&R::GetInt64, &R::GetRepeatedInt64));
        case Field::CPPTYPE_UINT32:
            return m_out.natural(get(&R::GetUInt32, &R::GetRepeatedUInt32));
        case Field::CPPTYPE_UINT64:
            return m_out.natural(get(&R::GetUInt64, &R::GetRepeatedUInt64));
        case Field::CPPTYPE_DOUBLE:
            return typed::writeFloat(m_out, get(&R::GetDouble, &R::GetRepeatedDouble));
        case Field::CPPTYPE_FLOAT:
            return typed::writeFloat(m_out, get(&R::GetFloat, &R::GetRepeatedFloat));
        case Field::CPPTYPE_BOOL:
            return m_out.boolean(get(&R::GetBool, &R::GetRepeatedBool));
        case Field::CPPTYPE_ENUM: {
            const int number = get(&R::GetEnumValue, &R::GetRepeatedEnumValue);
            const auto *named = field->enum_type()->FindValueByNumber(number);
            return named && !field->enum_type()->is_placeholder() ? m_out.text(named->name()) : m_out.integer(number);
        }
        case Field::CPPTYPE_STRING: {
            const std::string bytes = get(&R::GetString, &R::GetRepeatedString);
            return field->type() == Field::TYPE_BYTES ? m_out.binary(bytes) : m_out.text(bytes);
        }
        case Field::CPPTYPE_MESSAGE:
            return object(i < 0 ? reflection.GetMessage(message, field)
                                : reflection.GetRepeatedMessage(message, field, i));
        }
    }

    const ProtobufSchema::Types &m_types;
    JsonWriter &m_out;
    bool m_lossy = false;
    int m_anyDepth = 0;
};

class JsonToMessage
{
public:
    JsonToMessage(const ProtobufSchema::Types &types, const JsonValues &json)
        : m_types(types)
        , m_json(json)
    { }

    Done object(pb::Message &message, Index at, int depth)
    {
        const pb::Descriptor &type = *message.GetDescriptor();
        if (depth > ProtobufSchema::maxMessageDepth) {
            return pastLimit(Code::TooDeep, DecodeLimit::ProtobufMessageDepth, m_json.begin(at));
        }
        if (!m_json.isObject(at)) {
            return typed::invalid(m_json, at, type.full_name());
        }
        std::set<const Field *> seen;
        std::set<const pb::OneofDescriptor *> oneofs;
        std::optional<Index> contentOfAny;
        for (const Index key : m_json.children(at)) {
            const QByteArray name = m_json.string(key);
            const Field *field = fieldNamed(type, name);
            if (!field && name != unknownKey) {
                return typed::memberProblem(Code::UnknownField, m_json, at, name);
            }
            if (m_json.isNull(key + 2)) {
                continue;
            }
            const auto *oneof = field ? field->real_containing_oneof() : nullptr;
            if (!seen.insert(field).second || (oneof && !oneofs.insert(oneof).second)) {
                return typed::memberProblem(Code::ConflictingField, m_json, at, name);
            }
            if (type.full_name() == "google.protobuf.Any" && name == "value" && !typed::readBytes(m_json, key + 2)) {
                contentOfAny = key + 2; // its type may follow
            } else if (auto done = field ? member(message, field, key + 2, depth) : unknown(message, key + 2); !done) {
                return done;
            }
        }
        if (contentOfAny) {
            return pack(message, *contentOfAny, depth);
        }
        for (int i = 0; i < type.field_count(); ++i) {
            if (type.field(i)->is_required() && !seen.contains(type.field(i))) {
                return typed::memberProblem(Code::MissingField, m_json, at, type.field(i)->name());
            }
        }
        return {};
    }

    //! A proto2 enum accepts a number without a name only if the original had it.
    void allowUnnamed(std::function<bool(const Field *, int)> wasStored) { m_wasStored = std::move(wasStored); }

private:
    [[nodiscard]] const Field *fieldNamed(const pb::Descriptor &type, const QByteArray &name) const
    {
        if (!name.startsWith('[') || !name.endsWith(']')) {
            return type.FindFieldByName(name.toStdString());
        }
        const Field *extension = m_types.pool.FindExtensionByName(name.sliced(1, name.size() - 2).toStdString());
        return extension && extension->containing_type() == &type ? extension : nullptr;
    }

    Done pack(pb::Message &any, Index at, int depth)
    {
        const auto content = m_types.createContentOf(any);
        if (!content) {
            return typed::invalid(m_json, at, R"({"$base64": …})");
        }
        return object(*content, at, depth + 1).transform([&] {
            any.GetReflection()->SetString(&any, any.GetDescriptor()->field(1), content->SerializePartialAsString());
        });
    }

    Done unknown(pb::Message &message, Index at)
    {
        const auto bytes = typed::readBytes(m_json, at);
        pb::UnknownFieldSet fields;
        const bool isRead = bytes && fields.ParseFromArray(bytes->data(), int(bytes->size()));
        message.GetReflection()->MutableUnknownFields(&message)->MergeFrom(fields);
        return isRead ? Done() : typed::invalid(m_json, at, "Protobuf");
    }

    Done member(pb::Message &message, const Field *field, Index at, int depth)
    {
        if (!field->is_repeated()) {
            return value(message, field, at, depth);
        }
        const bool isMap = m_types.isMap(field);
        if (isMap ? !m_json.isObject(at) : !m_json.isArray(at)) {
            return typed::invalid(m_json, at, isMap ? "map" : "array");
        }
        for (const Index child : m_json.children(at)) {
            auto done = isMap ? entry(*message.GetReflection()->AddMessage(&message, field), child, depth + 1)
                              : value(message, field, child, depth);
            if (!done) {
                return done;
            }
        }
        return {};
    }

    Done entry(pb::Message &pair, Index name, int depth)
    {
        const Field *key = pair.GetDescriptor()->field(0);
        const auto text = typed::readKey(m_json, name);
        bool isSet = false;
        if (text && key->type() == Field::TYPE_STRING) {
            isSet = setString(pair, key, text);
        } else if (text) {
            const auto scalar = JsonValues::parse(*text);
            isSet = scalar && JsonToMessage(m_types, *scalar).setScalar(pair, key, 0);
        }
        return isSet ? value(pair, pair.GetDescriptor()->field(1), name + 2, depth)
                     : typed::invalid(m_json, name + 2, std::string("map<") + key->type_name() + ", …>");
    }

    Done value(pb::Message &message, const Field *field, Index at, int depth)
    {
        if (field->cpp_type() == Field::CPPTYPE_MESSAGE) {
            const pb::Reflection &reflection = *message.GetReflection();
            return object(field->is_repeated() ? *reflection.AddMessage(&message, field)
                                               : *reflection.MutableMessage(&message, field),
                          at, depth + 1);
        }
        if (setScalar(message, field, at)) {
            return {};
        }
        QByteArrayList expected;
        for (int i = 0; field->enum_type() && i < field->enum_type()->value_count(); ++i) {
            expected.append(QByteArray::fromStdString(field->enum_type()->value(i)->name()));
        }
        if (expected.isEmpty()) {
            expected.append(field->type() == Field::TYPE_BYTES ? R"({"$base64": …})" : field->type_name());
        }
        return typed::invalid(m_json, at, expected.join(" | "));
    }

    static bool isProto3(const Field *field) { return field->file()->syntax() == pb::FileDescriptor::SYNTAX_PROTO3; }

    static bool setString(pb::Message &message, const Field *field, const std::optional<QByteArray> &bytes)
    {
        if (!bytes || (field->type() == Field::TYPE_STRING && isProto3(field) && !bytes->isValidUtf8())) {
            return false;
        }
        const pb::Reflection &reflection = *message.GetReflection();
        field->is_repeated() ? reflection.AddString(&message, field, bytes->toStdString())
                             : reflection.SetString(&message, field, bytes->toStdString());
        return true;
    }

    //! A name, or a number. Only proto3 takes a number that has no name.
    [[nodiscard]] std::optional<int> enumNumber(const Field *field, Index at) const
    {
        if (m_json.isString(at)) {
            const auto *named = field->enum_type()->FindValueByName(m_json.string(at).toStdString());
            return named ? std::optional(named->number()) : std::nullopt;
        }
        const auto number = typed::readInteger<int>(m_json.token(at));
        return number
                && (isProto3(field) || field->enum_type()->FindValueByNumber(*number)
                    || (m_wasStored && m_wasStored(field, *number)))
            ? number
            : std::nullopt;
    }

    bool setScalar(pb::Message &message, const Field *field, Index at) const
    {
        using R = pb::Reflection;
        const auto set = [&](const auto &read, auto singular, auto repeated) {
            if (read) {
                (message.GetReflection()->*(field->is_repeated() ? repeated : singular))(&message, field, *read);
            }
            return read.has_value();
        };
        const QByteArrayView token = m_json.token(at);
        switch (field->cpp_type()) {
        case Field::CPPTYPE_INT32:
            return set(typed::readInteger<int32_t>(token), &R::SetInt32, &R::AddInt32);
        case Field::CPPTYPE_INT64:
            return set(typed::readInteger<int64_t>(token), &R::SetInt64, &R::AddInt64);
        case Field::CPPTYPE_UINT32:
            return set(typed::readInteger<uint32_t>(token), &R::SetUInt32, &R::AddUInt32);
        case Field::CPPTYPE_UINT64:
            return set(typed::readInteger<uint64_t>(token), &R::SetUInt64, &R::AddUInt64);
        case Field::CPPTYPE_DOUBLE:
            return set(typed::readFloat<double>(m_json, at), &R::SetDouble, &R::AddDouble);
        case Field::CPPTYPE_FLOAT:
            return set(typed::readFloat<float>(m_json, at), &R::SetFloat, &R::AddFloat);
        case Field::CPPTYPE_BOOL:
            return set(typed::readBoolean(m_json, at), &R::SetBool, &R::AddBool);
        case Field::CPPTYPE_ENUM:
            return set(enumNumber(field, at), &R::SetEnumValue, &R::AddEnumValue);
        case Field::CPPTYPE_STRING:
            return setString(message, field,
                             field->type() == Field::TYPE_BYTES ? typed::readBytes(m_json, at)
                                                                : typed::readText(m_json, at));
        case Field::CPPTYPE_MESSAGE:
            break;
        }
        return false;
    }

    const ProtobufSchema::Types &m_types;
    const JsonValues &m_json;
    std::function<bool(const Field *, int)> m_wasStored;
};

using SetField = std::pair<pb::Message *, const Field *>;

//! \a root and every message inside it, outermost first.
std::vector<pb::Message *> messagesIn(pb::Message &root)
{
    std::vector<pb::Message *> found;
    for (std::vector<pb::Message *> pending{&root}; !pending.empty();) {
        pb::Message *message = found.emplace_back(pending.back());
        pending.pop_back();
        const pb::Reflection &reflection = *message->GetReflection();
        std::vector<const Field *> fields;
        reflection.ListFields(*message, &fields);
        for (const Field *field : fields) {
            if (field->cpp_type() != Field::CPPTYPE_MESSAGE)
                continue;
            if (!field->is_repeated())
                pending.push_back(reflection.MutableMessage(message, field));
            for (int i = 0; field->is_repeated() && i < reflection.FieldSize(*message, field); ++i)
                pending.push_back(reflection.MutableRepeatedMessage(message, field, i));
        }
    }
    return found;
}

std::unique_ptr<pb::Message> parsedLike(const pb::Message &type, QByteArrayView bytes)
{
    std::unique_ptr<pb::Message> message(type.New());
    if (!message->ParsePartialFromString(std::string(bytes.begin(), bytes.end())))
        message->Clear();
    return message;
}

bool hasUnnamedValue(pb::Message &root, const Field *field, int number)
{
    return std::ranges::any_of(messagesIn(root), [&](const pb::Message *message) {
        pb::UnknownFieldSet unknown;
        unknown.MergeFrom(message->GetReflection()->GetUnknownFields(*message));
        return message->GetDescriptor() == field->containing_type() && takeUnnamedValue(unknown, field) == number;
    });
}

//! The oneof members of messages that also have unknown fields, outermost first.
std::vector<SetField> oneofsBesideUnknownFields(pb::Message &root)
{
    std::vector<SetField> found;
    for (pb::Message *message : messagesIn(root)) {
        std::vector<const Field *> fields;
        if (const pb::Reflection &reflection = *message->GetReflection();
            !reflection.GetUnknownFields(*message).empty())
            reflection.ListFields(*message, &fields);
        for (const Field *field : fields) {
            if (field->real_containing_oneof())
                found.emplace_back(message, field);
        }
    }
    return found;
}

//! An unknown field may be a newer member of a oneof that the edit has set, and consumers keep the last member.
void writeNewOneofsLast(pb::Message &edited, QByteArrayView original)
{
    const auto members = oneofsBesideUnknownFields(edited);
    if (members.empty()
        || std::ranges::equal(members, oneofsBesideUnknownFields(*parsedLike(edited, original)), {}, &SetField::second,
                              &SetField::second))
        return;
    for (const auto &[message, field] : members | std::views::reverse) {
        const std::unique_ptr<pb::Message> alone(message->New());
        message->GetReflection()->SwapFields(message, alone.get(), {field});
        pb::UnknownFieldSet written;
        written.ParseFromString(alone->SerializePartialAsString());
        message->GetReflection()->MutableUnknownFields(message)->MergeFrom(written);
    }
}

} // namespace

std::expected<ProtobufSchema, DecodeLimit> ProtobufSchema::parse(const RegisteredSchema &schema)
{
    const pb::LogSilencer silencer;
    ProtobufSchema result;
    result.m_types = std::make_shared<Types>();
    Types &types = *result.m_types;
    types.pool.AllowUnknownDependencies();
    const auto add = [&types](const QByteArray &name, const QByteArray &text) -> const pb::FileDescriptor * {
        if (const auto *known = types.pool.FindFileByName(name.toStdString())) {
            return known;
        }
        FirstSyntaxError errors;
        auto file = readProtoFile(text, errors);
        if (!file) {
            types.exceeded = file.error();
            return nullptr;
        }
        file->set_name(name.toStdString()); // the registry does not keep file names
        return types.build(*std::move(file));
    };
    for (const auto &[name, text] : schema.references) {
        if (!add(name, text)) {
            return std::unexpected(types.exceeded);
        }
    }
    types.root = add("<root>", schema.text);
    if (!types.root) {
        return std::unexpected(types.exceeded);
    }
    return result;
}

QString ProtobufSchema::describe(DecodeLimit error)
{
    if (error == DecodeLimit::ProtobufTypes)
        return tr("The schema has more than %L1 message types.").arg(maxMessageTypes);
    if (error == DecodeLimit::ProtobufDeclarations)
        return tr("The schema nests more than %1 declarations.").arg(maxDeclarationDepth);
    return tr("The schema is invalid. Check it with protoc.");
}

DecodeResult ProtobufSchema::toJson(QByteArrayView data, std::span<const quint64> path, qsizetype limit) const
{
    const pb::LogSilencer silencer;
    const auto message = m_types->create(path);
    if (data.size() > DecodeOptions().limit) {
        return pastLimit(Code::LimitReached, DecodeLimit::ProtobufMessageSize);
    }
    // Partial: a missing required field may be what needs repairing.
    if (!message || !message->ParsePartialFromArray(data.isEmpty() ? "" : data.data(), int(data.size()))) {
        const bool tooDeep = message && nestsTooDeeply(data, *message->GetDescriptor(), 0);
        return tooDeep ? pastLimit(Code::TooDeep, DecodeLimit::ProtobufMessageDepth) : problem(Code::SchemaMismatch, 0);
    }
    JsonWriter out(limit);
    MessageToJson writer(*m_types, out);
    writer.object(*message);
    const bool cut = out.isFull();
    return Decoded{.bytes = out.take(),
                   .reversal = cut || writer.isLossy() ? Reversal::None : Reversal::Exact,
                   .cutAtLimit = cut,
                   .facts = {{Fact::TypeName, QByteArray::fromStdString(message->GetTypeName())}}};
}

EncodeResult ProtobufSchema::fromJson(QByteArrayView text, std::span<const quint64> path, QByteArrayView original) const
{
    const pb::LogSilencer silencer;
    const auto message = m_types->create(path);
    if (!message) {
        return problem(Code::SchemaMismatch, 0);
    }
    return JsonValues::parse(text)
        .and_then([&](const JsonValues &json) {
            JsonToMessage reader(*m_types, json);
            std::set<std::pair<const Field *, int>> seen; // a value that was not stored ends the reading
            reader.allowUnnamed([&](const Field *field, int number) {
                return !seen.emplace(field, number).second
                    || hasUnnamedValue(*parsedLike(*message, original), field, number);
            });
            return reader.object(*message, 0, 0);
        })
        .and_then([&]() -> EncodeResult {
            writeNewOneofsLast(*message, original);
            // An edited "$unknown" can hold anything, including a broken form of a known field.
            const std::string bytes = message->SerializePartialAsString();
            if (!message->ParsePartialFromString(bytes)) {
                return problem(Code::BadValue, 0);
            }
            return QByteArray::fromStdString(bytes);
        });
}

std::expected<ProtobufSchema::Outline, FileFault> ProtobufSchema::outline(const QByteArray &text)
{
    const pb::LogSilencer silencer;
    FirstSyntaxError errors;
    const auto file = readProtoFile(text, errors);
    static const QRegularExpression edition(QStringLiteral(R"(^\s*edition\s*=)"), QRegularExpression::MultilineOption);
    if (file ? file->syntax() == "editions" : QString::fromUtf8(text).contains(edition))
        return std::unexpected(FileFault{.detail = tr("Protobuf editions are not supported. Use a copy of the schema "
                                                      "with syntax = \"proto2\" or \"proto3\".")});
    if (!file)
        return std::unexpected(errors.fault.line > 0 ? errors.fault : FileFault{.detail = describe(file.error())});
    Outline outline;
    for (const std::string &name : file->dependency()) {
        if (!pb::DescriptorPool::generated_pool()->FindFileByName(name))
            outline.imports += QByteArray::fromStdString(name);
    }
    listMessages(file->message_type(), file->package(), {}, outline);
    return outline;
}

std::vector<RegisteredSchema::Reference> ProtobufSchema::filesOfSet(const QByteArray &bytes)
{
    const pb::LogSilencer silencer;
    pb::FileDescriptorSet set;
    std::vector<RegisteredSchema::Reference> files;
    if (!set.ParseFromArray(bytes.data(), int(bytes.size())))
        return files;
    for (const auto &file : set.file()) {
        if (!pb::DescriptorPool::generated_pool()->FindFileByName(file.name()))
            files.push_back({QByteArray::fromStdString(file.name()),
                             QByteArray::fromStdString(file.SerializeAsString()).toBase64()});
    }
    return files;
}

} // namespace dlo::codec
