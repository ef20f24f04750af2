// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/stackframe.h"

#include <QStringList>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::stackframe {

namespace {

bool isLibraryPackage(QStringView name)
{
    static const auto packages
        = QStringView(
              u"java. org.springframework. jdk. javax. jakarta. sun. com.sun. kotlin. kotlinx. scala. groovy. akka. "
              u"org.apache. org.hibernate. org.postgresql. org.eclipse. org.jboss. org.glassfish. org.jooq. "
              u"org.mybatis. "
              u"org.mariadb. org.h2. org.bson. org.redisson. org.elasticsearch. org.codehaus. org.aspectj. org.slf4j. "
              u"org.json. org.sqlite. io.netty. io.grpc. io.micrometer. io.quarkus. io.smallrye. io.vertx. "
              u"io.micronaut. "
              u"io.lettuce. io.r2dbc. io.opentelemetry. io.confluent. io.awspring. io.github.resilience4j. "
              u"io.reactivex. "
              u"io.ktor. reactor. feign. okhttp3. okio. retrofit2. redis. oracle. com.mysql. com.zaxxer. "
              u"com.fasterxml. "
              u"tools.jackson. com.google. com.amazonaws. software.amazon. com.azure. com.microsoft. com.mongodb. "
              u"com.rabbitmq. com.stripe. com.datastax. net.bytebuddy. lambdainternal. "
              u"System. Microsoft. Npgsql. MassTransit. GreenPipes. NServiceBus. Rebus. Newtonsoft. Polly. Amazon. "
              u"Azure. "
              u"Confluent. RabbitMQ. MongoDB. Dapper. StackExchange. Grpc. Wolverine. Paramore. EasyNetQ. MediatR. "
              u"Refit. "
              u"MySql Oracle. Castle. lambda_method")
              .split(u' ');
    return std::ranges::any_of(packages,
                               [name](QStringView each) { return name[0] == each[0] && name.startsWith(each); });
}

bool isLibraryFile(QStringView file)
{
    static constexpr std::array folders{"node_modules"_L1,  "-packages"_L1,      "/lib/python"_L1, "\\Lib\\"_L1,
                                        "/var/runtime/"_L1, "/vendor/"_L1,       "/gems/"_L1,      "/lib/ruby/"_L1,
                                        "/pkg/mod/"_L1,     "/usr/local/go/"_L1, "/usr/lib/go"_L1, "@v"_L1};
    return file.startsWith(u'<') || file.startsWith(u"node:") || file.startsWith(u"internal/")
        || std::ranges::any_of(folders, [file](QLatin1StringView each) { return file.contains(each); });
}

QStringView afterLast(QStringView text, QChar separator)
{
    return text.sliced(text.lastIndexOf(separator) + 1);
}

//! Without folders, extension and position.
QString moduleOf(QStringView file)
{
    const QStringView name = afterLast(afterLast(file, u'/'), u'\\');
    return name.left(name.indexOf(u'.')).toString();
}

//! "a.b.Orders$1.lambda$save$0" and "A.Orders.<Save>d__3.MoveNext" give "Orders.save" and "Orders.Save".
QString classAndMethod(QStringView name)
{
    if (const qsizetype open = name.indexOf(u".<"); open > 0 && !name.endsWith(u'>')) {
        const QStringView method = afterLast(name, u'<');
        return QStringLiteral("%1.%2").arg(afterLast(afterLast(name.first(open), u'.'), u'+'),
                                           method.left(method.indexOf(u'>')));
    }
    name = name.left(name.indexOf(u'['));
    QStringView method = afterLast(name, u'.');
    QStringView owner = afterLast(name.first(std::max<qsizetype>(name.size() - method.size() - 1, 0)), u'.');
    owner = owner.left(owner.indexOf(u'$'));
    for (const QStringView generated : {QStringView(u"lambda$"), QStringView(u"$anonfun$")}) {
        if (method.startsWith(generated))
            method = method.sliced(generated.size());
    }
    return QStringLiteral("%1.%2").arg(owner, method.left(method.indexOf(u'$', 1)));
}

//! "async Object.save (/app/worker.js:6:20)" or "/app/worker.js:6:20"
QString ofNode(QStringView frame)
{
    for (const QStringView word : {QStringView(u"async "), QStringView(u"new "), QStringView(u"Object.")}) {
        if (frame.startsWith(word))
            frame = frame.sliced(word.size());
    }
    const qsizetype open = frame.indexOf(u" (");
    const QStringView file = open < 0 ? frame : frame.sliced(open + 2);
    if (isLibraryFile(file) || !file.contains(u':'))
        return {};
    const QStringView name = frame.left(frame.indexOf(u' '));
    return open < 0 || name.contains(u'<') ? moduleOf(file) : name.toString();
}

} // namespace

QString ofAtLine(QStringView frame)
{
    const qsizetype open = frame.indexOf(u'(');
    if (open <= 0 || frame[open - 1] == u' ')
        return ofNode(frame);
    const QStringView name = afterLast(frame.first(open), u'/'); // behind a Java module
    if (!name.contains(u'.') || isLibraryPackage(name) || name.contains(u"$$") || name.contains(u"$Proxy"))
        return {};
    return classAndMethod(name);
}

QString ofPython(QStringView frame)
{
    const QStringView rest = frame.sliced(frame.indexOf(u'"') + 1);
    const QStringView file = rest.left(rest.indexOf(u'"'));
    const QStringView name = afterLast(rest, u' ');
    if (isLibraryFile(file) || !rest.contains(u", in "))
        return {};
    if (name.startsWith(u'<')) // a lambda or a comprehension belongs to its caller
        return name == u"<module>" ? moduleOf(file) : QString();
    return QStringLiteral("%1.%2").arg(moduleOf(file), name);
}

QString ofGo(QStringView call, QStringView file)
{
    if (isLibraryFile(file.trimmed()) || call.startsWith(u"runtime") || call.startsWith(u"created by "))
        return {};
    const QStringView name = afterLast(call.endsWith(u')') ? call.left(call.lastIndexOf(u'(')) : call, u'/');
    return name.left(name.indexOf(u".func")).toString().remove(u"(*"_s).remove(u')').remove(u"[...]"_s);
}

QString ofScript(QStringView function, QStringView file)
{
    if (isLibraryFile(file))
        return {};
    const QStringView name = afterLast(afterLast(function, u' '), u'\\'); // "block (2 levels) in save"
    return name.startsWith(u'<') || name.contains(u'{') ? moduleOf(file) : name.toString();
}

} // namespace dlo::stackframe
