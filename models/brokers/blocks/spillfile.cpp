// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/blocks/spillfile.h"

#include "base/platform/files.h"

#include <QDir>

#include <utility>

namespace dlo {

SpillFile::SpillFile(QString folder)
    : m_folder(std::move(folder))
{ }

SpillFile::~SpillFile() = default;

Slice::Page SpillFile::add(const QByteArray &bytes)
{
    const std::scoped_lock writing(m_writing);
    QString failure;
    auto page = write(bytes, failure);
    const std::scoped_lock lock(m_mutex);
    m_failure = failure;
    m_size += page ? bytes.size() : 0;
    return page;
}

Slice::Page SpillFile::write(const QByteArray &bytes, QString &failure)
{
    if (!m_file) {
        QDir().mkpath(m_folder);
        auto created = platform::createScratchFile(m_folder);
        if (!created) {
            failure = created.error();
            return nullptr;
        }
        m_file = *std::move(created);
    }
    const qint64 end = size();
    // Written and flushed before it is mapped: a full disk must fail now, not when the bytes are read.
    const bool written = m_file->seek(end) && m_file->write(bytes) == bytes.size() && m_file->flush();
    const auto mapped
        = written ? platform::mapFile(*m_file, end, bytes.size()) : std::unexpected(m_file->errorString());
    if (!mapped) {
        failure = mapped.error();
        m_file->resize(end);
        return nullptr;
    }
    return {new QByteArray(QByteArray::fromRawData(mapped->get(), bytes.size())),
            [view = *mapped](const QByteArray *page) { delete page; }};
}

qint64 SpillFile::size() const
{
    const std::scoped_lock lock(m_mutex);
    return m_size;
}

QString SpillFile::failure() const
{
    const std::scoped_lock lock(m_mutex);
    return m_failure;
}

} // namespace dlo
