// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/blocks/spillfile.h"

#include <QDir>
#include <QTemporaryFile>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

struct SpillFile::Open
{
    QTemporaryFile file;
    std::mutex mutex; //!< pages may be let go of on any thread
};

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
    if (!m_open) {
        auto open = std::make_shared<Open>();
        QDir().mkpath(m_folder);
        open->file.setFileTemplate(m_folder + u"/letters-XXXXXX"_s);
        open->file.setAutoRemove(false);
        // Gone from the folder while it is open: no name is left behind, not even by a kill.
        if (!open->file.open() || !QFile::remove(open->file.fileName())) {
            failure = open->file.errorString();
            return nullptr;
        }
        m_open = std::move(open);
    }
    const auto open = m_open;
    const std::scoped_lock files(open->mutex);
    QFile &file = open->file;
    const auto end = file.size();
    // Written and flushed before it is mapped: a disk without room must tell now, not when the bytes are read.
    const bool written = file.seek(end) && file.write(bytes) == bytes.size() && file.flush();
    uchar *const mapped = written ? file.map(end, bytes.size()) : nullptr;
    if (!mapped) {
        failure = file.errorString();
        file.resize(end);
        return nullptr;
    }
    const auto unmap = [open, mapped](const QByteArray *page) {
        const std::scoped_lock unmapping(open->mutex);
        open->file.unmap(mapped);
        delete page;
    };
    return {new QByteArray(QByteArray::fromRawData(reinterpret_cast<const char *>(mapped), bytes.size())), unmap};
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
