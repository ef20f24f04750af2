// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/ezgh/practiceezgh.h"

#include "practice/ezgh/ezghseeding.h"
#include "practice/ezgh/ezghserver.h"

#include <QThread>

using namespace Qt::StringLiterals;

namespace dlo::practice {

class PracticeEzgh::Private
{
public:
    Private(const Options &options, EzghWorld::Clock clock)
        : shared(options, clock ? std::move(clock) : [] { return nowUs() / 1000; })
    {
        thread.setObjectName("practice EZGH broker");
    }

    EzghShared shared;
    QThread thread;
    quint16 port = 0;
};

PracticeEzgh::PracticeEzgh(const Options &options, EzghWorld::Clock clock, QObject *parent)
    : QObject(parent)
    , d(std::make_unique<Private>(options, std::move(clock)))
{
    seedEzgh(d->shared.world, options.letters, options.payloadBytes);
}

PracticeEzgh::~PracticeEzgh()
{
    d->thread.quit();
    d->thread.wait();
}

bool PracticeEzgh::start()
{
    if (d->port == 0)
        d->port = (new EzghServer(&d->shared))->startIn(d->thread, d->shared.options.port);
    return d->port != 0;
}

QUrl PracticeEzgh::url() const
{
    return QUrl(u"http://127.0.0.1:%1%2"_s.arg(d->port).arg(QLatin1StringView(ezghBase)), QUrl::StrictMode);
}

void PracticeEzgh::arm(Fault fault, int times, int delayMs, const QByteArray &verb)
{
    const std::lock_guard lock(d->shared.mutex);
    d->shared.faults.arm({.fault = fault, .times = times, .delayMs = delayMs, .verb = verb});
}

void PracticeEzgh::clearFaults()
{
    const std::lock_guard lock(d->shared.mutex);
    d->shared.faults.clear();
}

int PracticeEzgh::requests() const
{
    const std::lock_guard lock(d->shared.mutex);
    return d->shared.requests;
}

void PracticeEzgh::with(const std::function<void(EzghWorld &)> &look)
{
    const std::lock_guard lock(d->shared.mutex);
    d->shared.world.advance();
    look(d->shared.world);
}

} // namespace dlo::practice
