// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/schema/localschema.h"

#include "payload/decode/avroschema.h"
#include "payload/decode/protobufschema.h"
#include "payload/decode/registrycodec.h"

#include <QCoreApplication>
#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>
#include <QSet>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

class ProtobufFiles
{
    Q_DECLARE_TR_FUNCTIONS(ProtobufFiles)

public:
    explicit ProtobufFiles(QString file)
        : m_file(std::move(file))
    { }

    std::expected<LocalSchema, FileFault> read(const QString &type)
    {
        if (const auto added = m_file.endsWith(".proto"_L1, Qt::CaseInsensitive) ? addSource() : addSet(); !added)
            return std::unexpected(added.error());
        QStringList names = m_types.keys();
        names.removeIf([&](const QString &name) {
            if (type.isEmpty())
                return m_types[name].path.size() > 1 || (m_set.empty() && m_types[name].file + 1 < m_files.size());
            return m_types.contains(type) ? name != type : !name.endsWith(u'.' + type);
        });
        if (m_types.isEmpty())
            return fault(tr("The schema declares no message."));
        if (names.size() != 1)
            return fault(tr("Specify one of these message types: %1")
                             .arg((names.isEmpty() ? m_types.keys() : names).mid(0, 20).join(", "_L1)));
        const Type chosen = m_types[names.first()];
        // The other files of a set declare what an Any may hold.
        RegisteredSchema schema{RegisteredSchema::Type::Protobuf, m_files[chosen.file].text, m_files};
        schema.references.erase(schema.references.begin() + qsizetype(chosen.file));
        if (!codec::ProtobufSchema::parse(schema))
            schema.references.resize(chosen.file);
        if (const auto parsed = codec::ProtobufSchema::parse(schema); !parsed)
            return fault(codec::ProtobufSchema::describe(parsed.error()));
        return LocalSchema{m_file, names.first(), registry::packLocal(schema, chosen.path)};
    }

private:
    using File = RegisteredSchema::Reference;
    using Added = std::expected<void, FileFault>;
    struct Type
    {
        std::size_t file = 0;
        QList<quint64> path;
    };

    [[nodiscard]] std::unexpected<FileFault> fault(const QString &sentence) const
    {
        return std::unexpected(FileFault{.file = m_file, .detail = sentence});
    }

    Added addSource()
    {
        return userfile::read(m_file, {.limit = LocalSchema::maxBytes}).and_then([this](const QByteArray &text) {
            return add({m_file.toUtf8(), text});
        });
    }

    Added addSet()
    {
        const auto bytes = userfile::readBytes(m_file, {.limit = LocalSchema::maxBytes});
        if (!bytes)
            return std::unexpected(bytes.error());
        m_set = codec::ProtobufSchema::filesOfSet(*bytes);
        if (m_set.empty())
            return fault(tr("Expected a .proto file, a Protobuf descriptor set or an .avsc file."));
        Added added;
        for (const File &file : m_set)
            added = added.and_then([&] { return addImport(file.name); });
        return added;
    }

    //! From the set, or relative to the file's folder or one above it.
    Added addImport(const QByteArray &name)
    {
        if (m_imported.contains(name))
            return {};
        m_imported.insert(name);
        if (const auto found = std::ranges::find(m_set, name, &File::name); found != m_set.end())
            return add(*found);
        const QString path = QString::fromUtf8(name);
        QDir folder = QFileInfo(m_file).absoluteDir();
        while (!QFileInfo::exists(folder.filePath(path))) {
            if (folder.isRoot() || !folder.cdUp())
                return fault(tr("The import “%1” was not found. A descriptor set from “protoc --include_imports” has "
                                "all imports.")
                                 .arg(path));
        }
        return userfile::read(folder.filePath(path), {.limit = LocalSchema::maxBytes})
            .and_then([&](const QByteArray &text) { return add({name, text}); });
    }

    Added add(const File &file)
    {
        m_bytes += file.text.size();
        if (m_bytes > LocalSchema::maxBytes || m_imported.size() > LocalSchema::maxFiles)
            return fault(tr("The schema exceeds the limit of %1 files or %2 MiB.")
                             .arg(LocalSchema::maxFiles)
                             .arg(LocalSchema::maxBytes >> 20));
        const auto outline = codec::ProtobufSchema::outline(file.text);
        if (!outline) {
            FileFault syntax = outline.error();
            syntax.file = QString::fromUtf8(file.name);
            return syntax.line == 0 ? fault(syntax.detail) : std::unexpected(syntax);
        }
        for (const QByteArray &name : outline->imports) {
            if (auto added = addImport(name); !added)
                return added;
        }
        for (const auto &[name, path] : outline->messages.asKeyValueRange())
            m_types.insert(name, {m_files.size(), path});
        m_files.push_back(file);
        return {};
    }

    QString m_file;
    std::vector<File> m_set;
    std::vector<File> m_files; //!< each after its imports
    QSet<QByteArray> m_imported;
    QMap<QString, Type> m_types;
    qsizetype m_bytes = 0;
};

//! Finds the types that an Avro schema names in the other .avsc files of its folder and the folders below.
class AvroFiles
{
public:
    explicit AvroFiles(const QString &file)
        : m_file(file)
    {
        m_seen.insert(file);
    }

    std::optional<RegisteredSchema> read()
    {
        const auto text = userfile::read(m_file, {.limit = AvroSchemaFault::maxSize});
        if (!text || !define(*text))
            return std::nullopt;
        return RegisteredSchema{.text = *text, .references = m_defined};
    }

private:
    //! Adds what \a text needs to m_defined.
    bool define(const QByteArray &text)
    {
        for (;;) {
            const auto parsed = codec::AvroSchema::parse(text, m_defined);
            if (parsed || parsed.error().cause != AvroSchemaFault::Cause::UnknownType || !addType(parsed.error().name))
                return parsed.has_value();
        }
    }

    bool addType(const QByteArray &name)
    {
        const QString shortName = QString::fromUtf8(name).section(u'.', -1);
        const QRegularExpression declaration(
            uR"re("name"\s*:\s*"([\w.]+\.)?%1")re"_s.arg(QRegularExpression::escape(shortName)));
        QStringList files;
        for (QDirIterator each(QFileInfo(m_file).path(), {u"*.avsc"_s}, QDir::Files, QDirIterator::Subdirectories);
             each.hasNext() && files.size() < LocalSchema::maxFiles;)
            files += each.next();
        files.removeIf([&](const QString &file) {
            const auto text = userfile::read(file, {.limit = AvroSchemaFault::maxSize});
            return m_seen.contains(file) || !text || !QString::fromUtf8(*text).contains(declaration);
        });
        if (const QStringList named
            = files.filter(QRegularExpression(u"[/.]%1\\.avsc$"_s.arg(QRegularExpression::escape(shortName))));
            !named.isEmpty())
            files = named;
        if (files.size() != 1) // several versions: a guess could misread every message
            return false;
        m_seen.insert(files.constFirst());
        const auto text = userfile::read(files.constFirst(), {.limit = AvroSchemaFault::maxSize});
        if (!text || !define(*text))
            return false;
        m_defined.push_back({files.constFirst().toUtf8(), *text});
        return true;
    }

    QString m_file;
    QSet<QString> m_seen;
    std::vector<RegisteredSchema::Reference> m_defined; //!< each after those that it names
};

//! \a schema with \a type as its root. Without a type, a list of types is a union.
std::expected<LocalSchema, schemafile::Fault> avroSchemaOf(const QString &file, RegisteredSchema schema,
                                                           const QString &type)
{
    if (type.isEmpty())
        return LocalSchema{.file = file, .packed = registry::packLocal(schema)};
    QStringList all;
    if (const auto parsed = codec::AvroSchema::parse(schema.text, schema.references)) {
        for (const QByteArray &name : parsed->typeNames())
            all += QString::fromUtf8(name);
    }
    all.sort();
    QStringList names = all;
    names.removeIf(
        [&](const QString &name) { return all.contains(type) ? name != type : !name.endsWith(u'.' + type); });
    if (names.size() != 1) {
        const QString detail = all.isEmpty() ? ProtobufFiles::tr("The schema declares no message.")
                                             : ProtobufFiles::tr("Specify one of these message types: %1")
                                                   .arg((names.isEmpty() ? all : names).mid(0, 20).join(", "_L1));
        return std::unexpected(schemafile::Fault{.place = {.file = file, .detail = detail}});
    }
    schema.references.push_back({file.toUtf8(), std::exchange(schema.text, '"' + names.constFirst().toUtf8() + '"')});
    return LocalSchema{file, names.constFirst(), registry::packLocal(schema)};
}

} // namespace

std::expected<LocalSchema, schemafile::Fault> LocalSchema::read(const QString &file, const QString &type)
{
    const QFileInfo info(file);
    if (QStringList{u"avsc"_s, u"avro"_s, u"json"_s}.contains(info.suffix(), Qt::CaseInsensitive)) {
        const auto text = schemafile::readAvroSchema(file);
        if (text)
            return avroSchemaOf(info.absoluteFilePath(), {.text = *text}, type);
        if (auto split = AvroFiles(info.absoluteFilePath()).read())
            return avroSchemaOf(info.absoluteFilePath(), *std::move(split), type);
        return std::unexpected(text.error());
    }
    return ProtobufFiles(info.absoluteFilePath()).read(type).transform_error([](const FileFault &fault) {
        return schemafile::Fault{.place = fault};
    });
}

} // namespace dlo
