// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/schema/localschema.h"

#include "payload/decode/protobufschema.h"
#include "payload/decode/registrycodec.h"

#include <QCoreApplication>
#include <QDir>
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
        const RegisteredSchema schema{RegisteredSchema::Type::Protobuf,
                                      m_files[chosen.file].text,
                                      {m_files.begin(), m_files.begin() + qsizetype(chosen.file)}};
        if (!codec::ProtobufSchema::parse(schema))
            return fault(invalid());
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

    static QString invalid() { return tr("The schema is invalid, or exceeds a limit. Check it with protoc."); }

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
            return syntax.detail.isEmpty() ? fault(invalid()) : std::unexpected(syntax);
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

} // namespace

std::expected<LocalSchema, schemafile::Fault> LocalSchema::read(const QString &file, const QString &type)
{
    const QFileInfo info(file);
    if (QStringList{u"avsc"_s, u"avro"_s, u"json"_s}.contains(info.suffix(), Qt::CaseInsensitive)) {
        return schemafile::readAvroSchema(file).transform([&info](const QByteArray &text) {
            return LocalSchema{.file = info.absoluteFilePath(), .packed = registry::packLocal({.text = text})};
        });
    }
    return ProtobufFiles(info.absoluteFilePath()).read(type).transform_error([](const FileFault &fault) {
        return schemafile::Fault{.place = fault};
    });
}

} // namespace dlo
