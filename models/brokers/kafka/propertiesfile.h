// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <optional>
#include <vector>

// The file formats of Kafka's clients. Pure; any thread.
namespace dlo::kafka {

struct Property
{
    QString key = {};
    QString value = {};
    QString rawValue = {}; //!< with its backslashes, as librdkafka's tools read it
    QString path = {}; //!< \c rawValue if that has single backslashes as separators, else \c value
    int line = 0;
};

//! As java.util.Properties reads them, in order. A line ends with LF or with CR.
[[nodiscard]] std::vector<Property> parseProperties(QString text);

struct JaasEntry
{
    QString module = {};
    std::vector<std::pair<QString, QString>> options = {};
};

//! A value of sasl.jaas.config, with one login module. Empty: it is malformed.
[[nodiscard]] std::optional<JaasEntry> parseJaas(const QString &text);

} // namespace dlo::kafka
