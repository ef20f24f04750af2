// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/serve.h"

#include "practice/ezgh/ezghhandlers.h"
#include "practice/ezgh/practiceezgh.h"
#include "practice/gate.h"
#include "practice/practicebroker.h"
#include "practice/profiles.h"
#include "base/platform/interruption.h"

#include <QCoreApplication>
#include <QTextStream>

using namespace Qt::StringLiterals;

namespace dlo::practice {

namespace {

QString credentials(const Options &options)
{
    const bool rust = isRust(options.profile);
    if (options.proxy && rust) {
        return u"API keys   qk_practice_admin, qk_practice_read, qk_practice_produce, qk_practice_consume\n"
               "login      %1 / %2, or %3 / %2 (read-only)\n"_s.arg(
                   QLatin1StringView(Gate::user), QLatin1StringView(Gate::password), QLatin1StringView(Gate::viewer));
    }
    if (options.proxy) {
        return u"login      %1 / %2, or %3 / %2 (read-only)\n"_s.arg(
            QLatin1StringView(Gate::user), QLatin1StringView(Gate::password), QLatin1StringView(Gate::viewer));
    }
    if (options.auth) {
        const QString last = rust ? u", practice-write-only"_s : QString();
        return u"tokens     practice-admin, practice-read-write, practice-read-only%1; practice-expired is rejected\n"_s
            .arg(last);
    }
    return u"tokens     not required\n"_s;
}

QString curlLine(const Options &options, const QString &url)
{
    QString header;
    if (options.proxy)
        header = isRust(options.profile) ? u" -H 'Authorization: Bearer qk_practice_read'"_s
                                         : u" -H 'Authorization: Bearer %1'"_s.arg(QLatin1StringView(Gate::session));
    else if (options.auth)
        header = u" -H 'Authorization: Bearer practice-read-only'"_s;
    return u"curl -s%1 '%2/api/v1/dlq?limit=1'"_s.arg(header, url);
}

QString ezghCredentials()
{
    return u"keys       %1; %2 is read-only; %3 is rejected\n"_s.arg(
        QLatin1StringView(ezghKey), QLatin1StringView(ezghReadKey), QLatin1StringView(ezghExpiredKey));
}

QString ezghCurlLine(const Options &options, const QString &url)
{
    const auto path = options.service == Service::EzghDocumented ? "/queues/ID/messages"_L1 : "/queues"_L1;
    return u"curl -s -H 'Authorization: Bearer %1' '%2%3'"_s.arg(QLatin1StringView(ezghReadKey), url, path);
}

template <typename PracticeServer>
int serveBroker(QCoreApplication &application, const Options &options)
{
    PracticeServer broker(options);
    if (!broker.start()) {
        QTextStream(stderr) << QCoreApplication::translate(
                                   "PracticeBroker",
                                   "Cannot start the practice broker: port %1 is in use. Choose another port.")
                                   .arg(options.port)
                            << '\n';
        return 1;
    }
    const platform::Interruption interruption(platform::Interruption::Of::Server);
    QObject::connect(&interruption, &platform::Interruption::requested, &application, &QCoreApplication::quit);
    QTextStream out(stdout);
    out << serveText(options, broker.url().toString());
    if constexpr (std::is_same_v<PracticeServer, PracticeEzgh>) {
        if (options.service == Service::EzghDocumented) { // there is no other way to learn the ids
            broker.with([&out](const EzghWorld &world) {
                for (const auto &[id, queue] : world.queues())
                    out << "queue      " << id << "  " << queue.name << '\n';
            });
        }
    }
    out.flush();
    return QCoreApplication::exec();
}

} // namespace

QString serveText(const Options &options, const QString &url)
{
    const bool queen = options.service == Service::Queen;
    return u"practice broker (%1) at %2\n%3DLQ depth  %4\ntry        %5\n"_s.arg(
        profileName(options), url, queen ? credentials(options) : ezghCredentials(), QString::number(options.letters),
        queen ? curlLine(options, url) : ezghCurlLine(options, url));
}

int serve(QCoreApplication &application, const Options &options)
{
    if (options.service == Service::Queen)
        return serveBroker<PracticeBroker>(application, options);
    return serveBroker<PracticeEzgh>(application, options);
}

} // namespace dlo::practice
