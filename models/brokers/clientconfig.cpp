// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/clientconfig.h"

#include "brokers/descriptor.h"
#include "base/core/userfile.h"

namespace dlo {

ClientConfigResult loadClientConfig(const BrokerDescriptor &broker, const QString &file)
{
    constexpr qint64 mostBytes = qint64(256) * 1024;
    const auto text
        = userfile::read(file, {.limit = mostBytes, .source = userfile::Source::Any, .mayBeInvalidUtf8 = true});
    if (!text)
        return std::unexpected(text.error().sentence());
    return broker.readClientConfig(*text, QFileInfo(file).absoluteDir()).transform_error([&file](const QString &cause) {
        return FileFault{.file = file, .detail = cause}.sentence();
    });
}

} // namespace dlo
