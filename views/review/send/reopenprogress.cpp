// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/reopenprogress.h"

#include "session/session.h"

#include <QCoreApplication>
#include <QProgressDialog>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct ReopenProgress
{
    Q_DECLARE_TR_FUNCTIONS(ReopenProgress)
};

sentences::Message reopenResult(const ReopenReport &report)
{
    QStringList parts{ReopenProgress::tr("%Ln message(s) reopened", nullptr, int(report.reopened))};
    const std::pair<qint64, QString> others[] = {{report.alreadyOpen, ReopenProgress::tr("%1 already open")},
                                                 {report.redriven, ReopenProgress::tr("%1 redriven since")},
                                                 {report.gone, ReopenProgress::tr("%1 no longer in DLQ")},
                                                 {report.failed, ReopenProgress::tr("%1 failed")},
                                                 {report.unknown, ReopenProgress::tr("%1 unknown")},
                                                 {report.notStarted, ReopenProgress::tr("%1 not started")}};
    for (const auto &[count, text] : others) {
        if (count > 0)
            parts.append(text.arg(QLocale().toString(count)));
    }
    auto message = report.error ? sentences::ofError(*report.error) : sentences::Message();
    message.what = (parts.join(u" · "_s) + u". "_s + message.what).trimmed();
    return message;
}

} // namespace

QCoro::Task<std::pair<Banner::Kind, sentences::Message>> reopenWithProgress(QPointer<Session> session, size_t count,
                                                                            std::function<LetterKey(size_t)> keyAt,
                                                                            Reopening which, QWidget *window)
{
    const QPointer progress(new QProgressDialog(ReopenProgress::tr("Reopening messages…"), ReopenProgress::tr("Stop"),
                                                0, int(count), window));
    progress->setMinimumDuration(500);
    const auto proceed = [session, progress](size_t done) {
        if (!session || !progress || progress->wasCanceled())
            return false;
        progress->setValue(int(done));
        return bool(session->policy().mayReopen());
    };
    QSet<QString> queues;
    const auto takeKey = [&](size_t at) {
        LetterKey key = keyAt(at);
        queues.insert(key.queue);
        return key;
    };
    Broker *broker = session ? session->client() : nullptr;
    const ReopenReport report = co_await reopenLetters(broker, count, takeKey, proceed, which);
    delete progress;
    if (session) {
        for (const QString &queue : std::as_const(queues))
            session->counts().invalidate(queue);
        session->listUpdater().noteReopened();
    }
    co_return std::pair(report.isComplete() ? Banner::Kind::Success : Banner::Kind::Warning, reopenResult(report));
}

} // namespace dlo
