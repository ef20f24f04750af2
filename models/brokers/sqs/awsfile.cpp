// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awsfile.h"

#include <QFile>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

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

QByteArray unquoted(const QByteArray &name)
{
    const bool quoted
        = name.size() >= 2 && (name.front() == '"' || name.front() == '\'') && name.back() == name.front();
    return quoted ? name.mid(1, name.size() - 2) : name;
}

//! Null: the section is none that this kind of file has.
QString sectionName(const QByteArray &inside, AwsFile::Kind kind)
{
    const QByteArray text = inside.trimmed();
    if (kind == AwsFile::Kind::Credentials)
        return QString::fromUtf8(unquoted(text));
    if (text == "default")
        return u"default"_s;
    const auto blank = text.indexOf(' ') >= 0 ? text.indexOf(' ') : text.indexOf('\t');
    const QByteArray type = text.left(blank);
    QString name = blank < 0 ? QString() : QString::fromUtf8(unquoted(text.mid(blank).trimmed()));
    if (name.isEmpty())
        return {};
    if (type == "profile")
        return name;
    return type == "sso-session" || type == "services" ? QString::fromLatin1(type) + u' ' + name : QString();
}

} // namespace

AwsFile AwsFile::parse(QByteArrayView text, Kind kind)
{
    AwsFile file;
    QString section;
    QString outer;
    QByteArray all = text.toByteArray();
    if (all.startsWith("\xEF\xBB\xBF"))
        all.remove(0, 3);
    for (const auto &raw : all.split('\n')) {
        const bool indented = raw.startsWith(' ') || raw.startsWith('\t');
        const QByteArray line = withoutComment(raw).trimmed();
        if (line.isEmpty())
            continue;
        if (line.startsWith('[') && !indented) {
            section = line.endsWith(']') ? sectionName(line.mid(1, line.size() - 2), kind) : QString();
            outer.clear();
            if (!section.isNull())
                file.sections[section]; // there, although perhaps empty
            continue;
        }
        const auto equals = line.indexOf('=');
        if (equals <= 0 || section.isNull())
            continue;
        const QString key = QString::fromUtf8(line.left(equals).trimmed()).toLower();
        const QByteArray value = line.mid(equals + 1).trimmed();
        if (indented && !outer.isEmpty()) {
            file.sections[section].insert(outer + u'.' + key, value);
            continue;
        }
        outer = value.isEmpty() ? key : QString();
        file.sections[section].insert(key, value);
    }
    return file;
}

Result<AwsFile> AwsFile::read(const QString &path, Kind kind)
{
    QFile file(path);
    if (path.isEmpty() || !file.exists())
        return AwsFile();
    const Error unreadable{.kind = ErrorKind::Auth, .code = u"credentials-file"_s, .serverText = path};
    if (file.size() > largest || !file.open(QIODevice::ReadOnly))
        return fail(unreadable);
    const QByteArray text = file.read(largest + 1);
    if (text.size() > largest || file.error() != QFileDevice::NoError)
        return fail(unreadable);
    return parse(text, kind);
}

} // namespace dlo::sqs
