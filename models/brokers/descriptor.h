// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"
#include "brokers/brokerregistry.h"
#include "brokers/clientconfig.h"
#include "brokers/restore.h"
#include "brokers/urlinput.h"

#include <QCoreApplication>

#include <optional>
#include <vector>

namespace dlo {

struct LetterKey;

struct AddressFormat
{
    //! Without a scheme, a loopback host gets the first unencrypted one and any other host the first encrypted one.
    QList<UrlScheme> schemes = {};
    QString label = {}; //!< with a mnemonic and a colon, like every label here
    QString example = {};
    QString prompt = {}; //!< shown while there is no address
};

struct CredentialType
{
    CredentialKind kind = CredentialKind::None;
    QString name = {};
    QString secretLabel = {};
    QByteArray secretVariable = {}; //!< the environment variable that commands read
    QString userLabel = {};
    QByteArray userVariable = {};
    QString userPrompt = {}; //!< shown while there is no user
    bool needsClientCertificate = false;
};

//! An entry of BrokerEndpoint::options, and its row in the connection form.
struct BrokerOption
{
    enum class Type : std::uint8_t
    {
        Text,
        Flag, //!< "yes" or "no"
        Queues, //!< queuesOption
        Account, //!< accountOption, which can only be cleared; the placeholder may label the box that does so
        Settings, //!< "name = value" lines, each an entry under its own name
        Note, //!< only the label
        Choice, //!< one of \c choices
        RegistryPassword, //!< Credential::registryPassword, which is no entry of the options
    };

    QString key = {};
    Type type = Type::Text;
    QString label = {};
    QString help = {};
    QString placeholder = {};
    QString defaultValue = {}; //!< of Text, Flag and Choice; not stored, so the client must assume it too
    std::optional<CredentialKind> onlyWith = {}; //!< hidden with any other credential
    //! What is wrong with a value that is not empty, or with one line of Settings. Empty: nothing.
    QString (*validate)(const QString &value) = nullptr;
    QStringList choices = {};
    std::pair<QString, QString> onlyIf = {}; //!< hidden unless the option with this key has this value
    bool advanced = false; //!< on a tab of its own
    bool imported = false; //!< Text that has a row only if it is set, and that each ClientConfig replaces
};

//! A column of the message list that is shown unless the user chose otherwise.
struct ListColumn
{
    enum Field : std::uint8_t
    {
        FailedAt,
        Error,
        Queue,
        Group,
        Partition,
        Retries,
        TransactionId,
        EnqueuedAt,
        Size,
        MessageId
    };
    Field field = FailedAt;
    int mainCharacters = 0; //!< only if so many are left for the column that stretches; 0: always
};

struct Vocabulary
{
    QString partition = {}; //!< what the broker calls a partition
    QString partitionLabel = {};
    QString membersHelp = {}; //!< what it counts as the members of a consumer group
    QString expiryNote = {}; //!< what expiry times assume, where the broker does not report them
};

/*! Everything that the program knows of a kind of broker before it connects. Code outside the broker's folder asks the
    descriptor or the Capabilities, and never tests a name. The defaults suit a broker that speaks HTTP.

    Stateless; any thread. Text is translated at each call. */
class BrokerDescriptor
{
    Q_DECLARE_TR_FUNCTIONS(BrokerDescriptor)
public:
    virtual ~BrokerDescriptor() = default;

    [[nodiscard]] virtual QString id() const = 0; //!< BrokerEndpoint::kind. Stored, so it must never change.
    [[nodiscard]] virtual QString name() const = 0;
    //! \a endpoint has an address that accepts() allows. Makes no request.
    [[nodiscard]] virtual Result<std::unique_ptr<Broker>> create(const BrokerEndpoint &endpoint) const = 0;
    //! create() needs BrokerEndpoint::marks, so even a command that only reads has to open the journal.
    [[nodiscard]] virtual bool needsHandledMarks() const { return false; }
    //! As Capabilities::settlementOf() is MarkHandled, but without a connection. The default key stands for any letter.
    [[nodiscard]] virtual bool isSettledByMark(const LetterKey & /*letter*/) const { return needsHandledMarks(); }
    [[nodiscard]] virtual RestoreMethod restoreMethod(const LetterKey & /*letter*/) const
    {
        return RestoreMethod::None;
    }
    //! Reading may need a RescueLog, so even a command that only reads has to open the journal.
    [[nodiscard]] virtual bool needsRescueLog() const { return false; }
    //! A crash of the broker can bring back messages whose deletes it has accepted.
    [[nodiscard]] virtual bool mayForgetDeletes() const { return false; }
    [[nodiscard]] virtual bool needsReadConsent() const { return false; } //!< see Capabilities::reading

    [[nodiscard]] virtual AddressFormat addressFormat() const;
    //! Override this and addressText() for an address that is not typed as one URL, such as a list of servers.
    [[nodiscard]] virtual UrlInput parseAddress(const QString &typed) const;
    [[nodiscard]] virtual QString addressText(const QUrl &url) const { return url.toString(); }
    //! Whether \a typed is a valid address in one of this broker's own schemes.
    [[nodiscard]] bool recognises(const QString &typed) const;
    //! Used when none is typed. Empty: it has to be typed.
    [[nodiscard]] virtual QString defaultAddress(const QMap<QString, QString> & /*options*/) const { return {}; }
    //! It has one of the schemes and a host, and no user info, which would end up in titles and logs.
    [[nodiscard]] bool accepts(const QUrl &url) const;
    /*! The address in a broker key. Stored, so it must never change. By default: scheme, host in lower case without a
        final dot, port (the scheme's own if none is given) and path without final slashes. */
    [[nodiscard]] virtual QString addressKey(const QUrl &url) const;
    //! What a broker key adds where \a options select one of several brokers at an address. Stored like addressKey().
    [[nodiscard]] virtual QString scopeKey(const QMap<QString, QString> & /*options*/) const { return {}; }
    //! The part of \a url that selects a separate set of queues within a cluster.
    [[nodiscard]] virtual QString virtualHost(const QUrl & /*url*/) const { return {}; }
    //! Whether two different addresses may lead to the same queues, if no BrokerIdentity says otherwise.
    [[nodiscard]] virtual bool mayBeAliases(const BrokerEndpoint & /*one*/, const BrokerEndpoint & /*other*/) const
    {
        return false;
    }
    //! One address serves many accounts, and the credential decides whose queues are seen.
    [[nodiscard]] virtual bool sharesAddress() const { return false; }
    //! BrokerInfo::credentialSource as far as local files tell, for CredentialKind::Ambient. Empty: none was found.
    [[nodiscard]] virtual QString credentialSource(const QMap<QString, QString> & /*options*/) const { return {}; }

    [[nodiscard]] virtual QList<CredentialKind> credentialKinds() const = 0; //!< the usual one first
    [[nodiscard]] virtual CredentialType credentialType(CredentialKind kind) const;
    //! Of a connection that is not saved, unless the environment has a secret.
    [[nodiscard]] virtual CredentialKind impliedCredential(const QMap<QString, QString> &options) const;
    //! A warning if a credential would travel unencrypted to another computer. Otherwise empty.
    [[nodiscard]] virtual QString exposure(const BrokerEndpoint &endpoint) const;
    [[nodiscard]] virtual bool needsRegistryPassword(const QMap<QString, QString> & /*options*/) const { return false; }
    //! The usual name of the file that configures the broker's own clients. Empty: none can be imported.
    [[nodiscard]] virtual QString clientConfigName() const { return {}; }
    //! Paths in \a bytes are relative to \a folder.
    [[nodiscard]] virtual ClientConfigResult readClientConfig(const QByteArray & /*bytes*/,
                                                              const QDir & /*folder*/) const
    {
        return {};
    }
    [[nodiscard]] virtual std::vector<BrokerOption> options() const { return {}; }
    //! The polling interval that the form proposes for a new connection, in seconds.
    [[nodiscard]] virtual int defaultPollSeconds() const { return 10; }
    //! A depth poll costs one request for each DLQ (Broker::poller()).
    [[nodiscard]] virtual bool pollsEachQueue() const { return false; }

    //! In the order in which they get room. The default suits DLQs whose messages have no error and no consumer group.
    [[nodiscard]] virtual std::vector<ListColumn> listColumns() const;
    [[nodiscard]] virtual Vocabulary vocabulary() const;
    //! The display name of a consumer group that the broker reserves; empty for any other group.
    [[nodiscard]] virtual QString reservedGroupName(const QString & /*group*/) const { return {}; }
    //! The findings that only its ActionPreview reports.
    [[nodiscard]] virtual std::span<const FindingType *const> findingTypes() const { return {}; }

    struct Explanation
    {
        QString what = {};
        QString next = {};
    };
    using Escape = QString (*)(const QString &text);
    //! For the error codes that no other broker uses. Text from \a error must go through \a escape.
    [[nodiscard]] virtual std::optional<Explanation> explain(const Error & /*error*/, Escape /*escape*/) const
    {
        return std::nullopt;
    }

protected:
    [[nodiscard]] static BrokerOption clusterBindingOption(); //!< accountOption
    [[nodiscard]] static QString unencryptedWarning(const QString &scheme, const QString &better);

    template <typename Client>
    static Result<std::unique_ptr<Broker>> withTls(std::unique_ptr<Client> client, const TlsOptions &options)
    {
        if (const auto tls = client->setTls(options); !tls)
            return fail(tls.error());
        return client;
    }
};

} // namespace dlo
