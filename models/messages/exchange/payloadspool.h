// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QMutex>
#include <QTemporaryFile>

#include <array>
#include <optional>

namespace dlo {

/*! Payloads that do not fit in memory, in a temporary file. They may have been decrypted, so the file is encrypted with
   a key that only this object has. Any thread. */
class PayloadSpool
{
public:
    struct Place
    {
        qint64 offset = -1; //!< -1: not in the spool
        qsizetype size = 0;
    };

    PayloadSpool();

    //! Nothing if the file cannot be written: see errorString().
    [[nodiscard]] std::optional<Place> add(QByteArray payload);
    [[nodiscard]] std::optional<QByteArray> read(Place place);
    [[nodiscard]] QString errorString() const { return m_file.errorString(); }

private:
    [[nodiscard]] bool crypt(QByteArray &bytes, qint64 offset) const;

    std::array<quint32, 8> m_key{};
    QMutex m_mutex;
    QTemporaryFile m_file;
    qint64 m_size = 0;
};

} // namespace dlo
