// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthcsv.h"

#include "base/core/savefile.h"
#include "messages/exchange/csvrow.h"
#include "messages/exchange/letterswriter.h"

using namespace Qt::StringLiterals;

namespace dlo::depthcsv {

namespace {

QByteArray headingRow()
{
    CsvRow row;
    for (const auto &name :
         {u"queue"_s, u"consumer group"_s, u"from"_s, u"until"_s, u"least"_s, u"most"_s, u"last"_s, u"arrived"_s,
          u"departed"_s, u"redriven"_s, u"samples"_s, u"oldest failure"_s, u"after a gap"_s, u"source"_s})
        row.text(name);
    return row.bytes();
}

QByteArray pointRow(const DepthKey &key, const KeptPoint &kept)
{
    const DepthPoint &point = kept.point;
    CsvRow row;
    row.text(key.first);
    row.text(key.second);
    row.time(point.at);
    row.time(point.until);
    for (const qint64 value :
         {point.least, point.most, point.last, point.arrived, point.departed, point.redriven, kept.samples})
        row.number(value);
    row.time(point.oldest);
    row.number(kept.gap > 0 ? 1 : 0);
    constexpr std::array sources{"observed"_L1, "broker"_L1, "rebuilt"_L1};
    row.text(QString(sources.at(size_t(point.origin))));
    return row.bytes();
}

} // namespace

Result<qint64> write(const QString &name, DepthFileReader &reader, EpochMs from, EpochMs to,
                     const std::stop_token &stop)
{
    SaveFile file(name, FileAccess::Folder);
    if (!file.open(QIODevice::WriteOnly) || file.write(headingRow()) < 0)
        return fail(notWritten(file.errorString()));
    qint64 rows = 0;
    const auto read = reader.each(from, to, [&](const DepthKey &key, const KeptPoint &point) {
        ++rows;
        return !stop.stop_requested() && file.write(pointRow(key, point)) >= 0;
    });
    if (!read)
        return fail(read.error());
    if (stop.stop_requested())
        return fail({.kind = ErrorKind::Cancelled, .code = u"cancelled"_s});
    if (file.error() != QFileDevice::NoError || !file.commit())
        return fail(notWritten(file.errorString()));
    return rows;
}

} // namespace dlo::depthcsv
