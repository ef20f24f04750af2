// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthcsv.h"

#include "messages/exchange/csvrow.h"
#include "messages/exchange/letterswriter.h"

using namespace Qt::StringLiterals;

namespace dlo::depthcsv {

File::File(const QString &name)
    : m_file(name, FileAccess::Folder)
{ }

Result<void> File::open()
{
    if (!m_file.open(QIODevice::WriteOnly))
        return fail(notWritten(m_file.errorString()));
    CsvRow row;
    for (const auto &name :
         {u"queue"_s, u"consumer group"_s, u"from"_s, u"until"_s, u"least"_s, u"most"_s, u"last"_s, u"arrived"_s,
          u"departed"_s, u"redriven"_s, u"samples"_s, u"oldest failure"_s, u"after a gap"_s, u"source"_s})
        row.text(name);
    return m_file.write(row.bytes()) < 0 ? fail(notWritten(m_file.errorString())) : Result<void>();
}

bool File::add(const DepthKey &key, const KeptPoint &kept)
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
    ++m_rows;
    return m_file.write(row.bytes()) >= 0;
}

Result<qint64> File::finish()
{
    if (m_file.error() != QFileDevice::NoError || !m_file.commit())
        return fail(notWritten(m_file.errorString()));
    return m_rows;
}

} // namespace dlo::depthcsv
