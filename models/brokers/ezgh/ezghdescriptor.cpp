// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghdescriptor.h"

#include "brokers/endpointoptions.h"
#include "brokers/ezgh/ezghclient.h"
#include "brokers/ezgh/ezghpreview.h"
#include "brokers/signin/signinoptions.h"
#include "brokers/typedcredential.h"
#include "base/core/errorcode.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

class EzghDescriptor final : public BrokerDescriptor
{
    Q_DECLARE_TR_FUNCTIONS(EzghDescriptor)
public:
    QString id() const override { return u"ezgh"_s; }
    QString name() const override { return u"EZGH Cloud"_s; }
    [[nodiscard]] bool needsReadConsent() const override { return true; }
    bool sharesAddress() const override { return true; }
    std::span<const FindingType *const> findingTypes() const override { return findings::all; }
    RestoreMethod restoreMethod(const LetterKey & /*letter*/) const override { return RestoreMethod::Publish; }
    QList<CredentialKind> credentialKinds() const override { return {CredentialKind::ApiKey}; }

    AddressFormat addressFormat() const override
    {
        AddressFormat format = BrokerDescriptor::addressFormat();
        format.example = u"https://queues-api.ezghcloud.com/v1/…"_s;
        return format;
    }

    Result<std::unique_ptr<Broker>> create(const BrokerEndpoint &endpoint) const override
    {
        const auto routes = EzghRoutes::from(endpoint.options);
        if (!routes)
            return fail(routes.error());
        if (endpoint.credential.kind == CredentialKind::Ambient) {
            if (const auto key = typedCredential(CredentialKind::ApiKey, {}, qgetenv("EZGH_API_KEY")); !key)
                return fail({.kind = ErrorKind::Rejected,
                             .code = ErrorCode::BadToken,
                             .serverText = u"EZGH_API_KEY: "_s + key.error()});
        }
        return withTls(std::make_unique<EzghClient>(endpoint, *routes), endpoint.tls);
    }

    std::vector<BrokerOption> options() const override
    {
        using enum BrokerOption::Type;
        return signin::withHttpSettings(
            {{.key = u"urlNote"_s,
              .type = Note,
              .label = tr("Use this URL with your organization and project IDs: %1")
                           .arg("https://queues-api.ezghcloud.com/v1/organizations/ORG/projects/PROJECT"_L1)},
             {.key = queuesOption,
              .type = Queues,
              .label = tr("Queue &IDs:"),
              .help = tr("IDs of DLQs and their source queues, separated by spaces or commas"),
              .placeholder = tr("Only needed if queues cannot be listed")},
             {.type = Note, .label = tr("These operations are not documented. Enable only those that you know work.")},
             {u"confirmed.receive"_s, Flag, tr("Receive &messages")},
             {u"confirmed.delete"_s, Flag, tr("Delete messa&ges")},
             {u"confirmed.purge"_s, Flag, tr("Purge &queues")},
             {.key = u"overrides"_s,
              .type = Settings,
              .label = tr("Overrides:"),
              .placeholder
              = tr("Route and field overrides, one per line, such as route.purge = POST /queues/{queue}/purge"),
              .validate = validateOverride}});
    }

    std::optional<Explanation> explain(const Error &error, Escape /*escape*/) const override
    {
        if (error.code == "no-queue-counts"_L1)
            return Explanation{tr("Queue depths are unavailable because this server does not list its queues."), {}};
        if (error.code == "no-queue-list"_L1)
            return Explanation{tr("The server at this address has no endpoint for listing queues."),
                               tr("Check the URL, or edit the connection and enter the queue IDs.")};
        if (error.code == ErrorCode::NotReached)
            return Explanation{
                tr("The message could not be received: others in its queue or FIFO message group are ahead "
                   "of it. Nothing was deleted."),
                tr("Handle the older messages first.")};
        return std::nullopt;
    }

private:
    static QString validateOverride(const QString &line)
    {
        static const QRegularExpression form(
            u"^(route|parameter|field|confirmed)\\.[A-Za-z]+\\s*=\\s*([A-Z]+ )?\\S+$"_s);
        if (form.match(line).hasMatch())
            return {};
        return tr("Invalid override “%1”. Use route.NAME = PATH or field.NAME = NAME.").arg(line.left(60));
    }
};

} // namespace

const BrokerDescriptor &descriptor()
{
    static const EzghDescriptor instance;
    return instance;
}

} // namespace dlo::ezgh
