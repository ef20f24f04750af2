// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenunlisted.h"

#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenstored.h"
#include "base/json/jsoncheck.h"

using namespace Qt::StringLiterals;

namespace dlo::queen {

// GCC 16 crashes on a coroutine that uses this type if it is in the unnamed namespace.
struct UnlistedPage
{
    qsizetype rows = 0;
    QMap<QString, QString> transactionIds = {}; //!< by message ID
};

namespace {

Result<UnlistedPage> readUnlisted(const QByteArray &body, Generation /*generation*/)
{
    constexpr int levelsInDlqList = 3;
    const auto list = JsonList::read(body, "messages");
    if (!list)
        return fail(list.error());
    UnlistedPage page{.rows = std::ssize(list->rows)};
    for (const JsonValue &message : list->rows) {
        JsonMembers members(message);
        const auto *data = members.find("data");
        const auto id = members.text("transactionId");
        // An encrypted payload is decrypted after the page has been parsed.
        if (id && data && members.text("status") == u"dead_letter" && members.flag("isEncrypted") == false
            && (data->isNull() || exceedsParser(data->raw(), levelsInDlqList)))
            page.transactionIds.insert(members.text("id").value_or(*id), *id);
    }
    return page;
}

} // namespace

bool exceedsParser(QByteArrayView json, int enclosingLevels)
{
    constexpr int mostLevels = 127;
    const auto report = jsoncheck::check(json, mostLevels - enclosingLevels);
    return report.fault == jsoncheck::Fault::TooDeep
        || (report.fault == jsoncheck::Fault::None && (report.loneSurrogate >= 0 || firstOverflow(json) >= 0));
}

QCoro::Task<QStringList> identifyUnlisted(QPointer<QueenLink> link, QString queue, qsizetype count,
                                          QSet<QString> listedAsNull)
{
    constexpr qsizetype pageRows = 1000;
    constexpr qsizetype mostRows = 20'000;
    QMap<QString, QString> found;
    for (qsizetype offset = 0; offset < mostRows && found.size() < count && QueenLink::isOpen(link);
         offset += pageRows) {
        const Query query{{"queue", queue},
                          {"status", u"dead_letter"_s},
                          {"from", u"1970-01-01T00:00:00Z"_s},
                          {"limit", QString::number(pageRows)},
                          {"offset", QString::number(offset)}};
        const HttpRequest request{.url = link->paths().route("/api/v1/messages", query)};
        const auto page = (co_await link->get(std::nullopt, request, &readUnlisted)).value_or(UnlistedPage());
        found.insert(page.transactionIds);
        found.removeIf([&](QMap<QString, QString>::iterator each) { return listedAsNull.contains(each.value()); });
        if (page.rows < pageRows)
            break;
    }
    co_return found.size() == count ? found.values() : QStringList();
}

} // namespace dlo::queen
