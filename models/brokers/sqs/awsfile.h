// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

#include <QByteArrayList>
#include <QMap>
#include <QString>

namespace dlo::sqs {

//! Keys and values of one section. The values of some are secrets, so none is ever shown or put into an error.
using AwsSection = QMap<QString, QByteArray>;

/*! The shared files of AWS tools (brokers-http.md section 2.9). Sections are named as in the config file: "default",
   "profile NAME" is NAME, and "services NAME" stays whole. Nested blocks are "outer.inner".

    Read as botocore reads them, except that a byte order mark, UTF-16 and a comment after a value are accepted. */
struct AwsFile
{
    QMap<QString, AwsSection> sections = {};
    //! The first line, from 1, for which botocore rejects the file: no setting, or a repeated key or section. 0: none.
    int badLine = 0;

    //! Which of the two files it is: in the credentials file a section is the bare name of a profile.
    enum class Kind : std::uint8_t
    {
        Credentials,
        Config
    };
    //! \a text is clean (core/userfile.h). Pure; any thread.
    [[nodiscard]] static AwsFile parse(QByteArrayView text, Kind kind);
    //! A file that is not there is an empty one. Error Auth "credentials-file" (serverText: a
    //! FileFault::sentence()) when it cannot be read; "credentials-file-syntax" (serverText: "PATH:LINE") for a
    //! badLine.
    [[nodiscard]] static Result<AwsFile> read(const QString &path, Kind kind);

    static constexpr qint64 largest = qint64(1024) * 1024;
};

} // namespace dlo::sqs
