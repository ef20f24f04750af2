// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/awspartitions.h"
#include "brokers/sqs/awsprofiles.h"

namespace dlo::sqs {

/*! The AWS settings of one connection: the environment first, then the selected profile, as in botocore. A snapshot of
   the files at construction. If they cannot be read, source() says why and the rest uses the environment alone. */
class AwsSettings
{
public:
    //! \a chosenProfile is the connection's, and acts like the AWS CLI's --profile. Empty: the environment selects.
    AwsSettings(AwsEnvironment environment, QString chosenProfile);

    //! The chosen one, AWS_DEFAULT_PROFILE, AWS_PROFILE or "default".
    [[nodiscard]] QString profile() const;
    //! Empty: not set.
    [[nodiscard]] QString region() const;
    //! Path of a PEM file. Empty: not set.
    [[nodiscard]] QString caBundle() const;
    //! The configured endpoint URL, else AWS's for \a region. The settings can add to \a variant.
    [[nodiscard]] QUrl endpoint(AwsService service, const QString &region, EndpointVariant variant = {}) const;
    /*! The first source in botocore's credential chain that is configured. Errors of AwsProfiles, and Auth
       "environment-incomplete" (a key ID without its secret). */
    [[nodiscard]] Result<AwsSource> source() const;

private:
    [[nodiscard]] QString namedProfile() const;
    [[nodiscard]] QString setting(const QString &variable, const QString &key) const;
    [[nodiscard]] bool flag(const QString &variable, const QString &key) const;
    [[nodiscard]] Result<AwsSource> sourceOutsideProfiles() const;

    AwsEnvironment m_environment;
    QString m_chosenProfile;
    Result<AwsProfiles> m_profiles;
};

} // namespace dlo::sqs
