// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awsfile.h"

#include "brokers/signin/commandwords.h"
#include "base/core/userfile.h"

#include <QFileInfo>

#include <algorithm>
#include <utility>
#include <vector>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

using NamedSection = std::pair<QByteArray, AwsSection>;

//! A comment begins at the start of the line, or after white space.
QByteArray withoutComment(const QByteArray &line)
{
    for (qsizetype i = 0; i < line.size(); ++i) {
        const bool mark = line.at(i) == '#' || line.at(i) == ';';
        if (mark && (i == 0 || line.at(i - 1) == ' ' || line.at(i - 1) == '\t'))
            return line.left(i);
    }
    return line;
}

//! Empty: the section is none that this kind of file has.
QString sectionName(const QByteArray &header, AwsFile::Kind kind)
{
    if (kind == AwsFile::Kind::Credentials || header == "default")
        return QString::fromUtf8(header);
    const auto words = shellWords(header);
    if (words.size() != 2)
        return {};
    if (words.first() == "profile")
        return QString::fromUtf8(words.last());
    return words.first() == "services" ? QString::fromUtf8(words.join(' ')) : QString();
}

//! The INI dialect of Python's configparser, which botocore uses.
class IniReader
{
public:
    //! False if configparser would reject the line.
    bool read(const QByteArray &raw)
    {
        QByteArray line = withoutComment(raw).trimmed();
        if (line.isEmpty())
            return true;
        // In a command, "#" and ";" are arguments.
        if (line.toLower().startsWith("credential_process"))
            line = raw.trimmed();
        const auto indent = raw.indexOf(line.front());
        // Whatever is indented further than a key continues its value, even if it looks like a header.
        if (!m_key.isEmpty() && indent > m_indent) {
            m_sections.back().second[m_key] += '\n' + line;
            return true;
        }
        m_indent = indent;
        m_key.clear();
        if (const auto end = line.lastIndexOf(']'); line.startsWith('[') && end > 1)
            return beginSection(line.mid(1, end - 1));
        return addValue(line);
    }
    [[nodiscard]] const std::vector<NamedSection> &sections() const { return m_sections; }

private:
    bool beginSection(const QByteArray &header)
    {
        const bool repeated = header != "DEFAULT" && std::ranges::contains(m_sections, header, &NamedSection::first);
        m_sections.emplace_back(header, AwsSection());
        return !repeated;
    }
    bool addValue(const QByteArray &line)
    {
        const auto at = std::ranges::find_if(line, [](char c) { return c == '=' || c == ':'; }) - line.begin();
        if (m_sections.empty() || at == 0 || at == line.size())
            return false;
        // Like Python, QString also trims the no-break spaces of text from a web page.
        m_key = QString::fromUtf8(line.left(at)).trimmed().toLower();
        AwsSection &section = m_sections.back().second;
        const bool repeated = section.contains(m_key);
        section.insert(m_key, QString::fromUtf8(line.mid(at + 1)).trimmed().toUtf8());
        return !repeated;
    }

    std::vector<NamedSection> m_sections;
    QString m_key; //!< whose value may be continued
    qsizetype m_indent = 0;
};

//! A value that begins on the next line is a block of nested settings.
AwsSection withNestedSettings(const AwsSection &section)
{
    AwsSection flat = section;
    for (const auto &[key, value] : section.asKeyValueRange()) {
        if (!value.startsWith('\n'))
            continue;
        flat[key].clear();
        for (const auto &line : value.split('\n')) {
            if (const auto at = line.indexOf('='); at > 0)
                flat.insert(key + u'.' + QString::fromUtf8(line.left(at).trimmed()), line.mid(at + 1).trimmed());
        }
    }
    return flat;
}

} // namespace

AwsFile AwsFile::parse(QByteArrayView text, Kind kind)
{
    AwsFile file;
    IniReader reader;
    for (int number = 1; const auto &line : text.toByteArray().replace('\r', '\n').split('\n')) {
        if (!reader.read(line) && file.badLine == 0)
            file.badLine = number;
        ++number;
    }
    AwsSection inherited;
    for (const auto &[header, values] : reader.sections()) {
        if (header == "DEFAULT")
            inherited.insert(values);
    }
    for (const auto &[header, values] : reader.sections()) {
        const QString name = sectionName(header, kind);
        if (name.isEmpty() || header == "DEFAULT")
            continue;
        AwsSection section = inherited;
        section.insert(values);
        file.sections.insert(name, withNestedSettings(section));
    }
    return file;
}

Result<AwsFile> AwsFile::read(const QString &path, Kind kind)
{
    if (!QFileInfo::exists(path))
        return AwsFile();
    const auto unreadable = [](const FileFault &fault) {
        return fail({.kind = ErrorKind::Auth, .code = u"credentials-file"_s, .serverText = fault.sentence()});
    };
    // /dev/null is the usual way to switch a file off.
    const auto text = userfile::read(
        QFileInfo(path).absoluteFilePath(),
        {.limit = largest, .source = userfile::Source::Any, .mayBeEmpty = true, .mayBeInvalidUtf8 = true});
    if (!text)
        return unreadable(text.error());
    for (qint64 number = 1; const auto &line : text->split('\n')) {
        if (const auto fault = userfile::checkUtf8(withoutComment(line), path, number++))
            return unreadable(*fault);
    }
    AwsFile parsed = parse(*text, kind);
    if (parsed.badLine > 0)
        return fail({.kind = ErrorKind::Auth,
                     .code = u"credentials-file-syntax"_s,
                     .serverText = path + u':' + QString::number(parsed.badLine)});
    return parsed;
}

} // namespace dlo::sqs
