// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertwebhook.h"
#include "lockablekeychain.h"
#include "support/await.h"
#include "triage/watch/webhooksecrets.h"
#include "support/system.h"

#include <QDir>
#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace std::chrono_literals;

namespace {

const auto firstUrl = "https://hooks.example/services/first-secret"_ba;

QByteArray contentsOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QByteArray fixture(int version)
{
    return contentsOf(QStringLiteral(DLO_TEST_DATA "/alerts/version-%1.json").arg(version));
}

struct Setup
{
    explicit Setup(const QByteArray &bytes)
    {
        QFile file(path);
        if (file.open(QIODevice::WriteOnly))
            file.write(bytes);
        file.close();
        loaded = rules.load().has_value();
        secrets.setFirstRetry(1ms);
    }
    [[nodiscard]] QByteArray urlOf(const QString &rule) const
    {
        return secrets.target(rules.find(rule)->webhook).value_or(WebhookTarget()).url.reveal().toByteArray();
    }
    [[nodiscard]] QString problem() const { return secrets.problem().value_or(Error()).code; }

    QTemporaryDir dir;
    QString path = dir.filePath(u"alerts.json"_s);
    test::LockableKeychain keychain;
    AlertRuleStore rules{path};
    WebhookSecrets secrets{rules, keychain};
    bool loaded = false;
};

} // namespace

class TestWebhookSecrets : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void version1IsMigrated()
    {
        Setup setup(fixture(1));
        QVERIFY(setup.loaded);
        QTRY_VERIFY(!contentsOf(setup.path).contains("-secret"));
        QVERIFY(contentsOf(setup.path).contains("\"version\": 2"));
        QVERIFY(test::isPrivate(setup.path));
        QCOMPARE(setup.keychain.entries.size(), 2);

        AlertRuleStore reopened(setup.path);
        QVERIFY(reopened.load());
        const AlertRule rule = *reopened.find(u"on"_s);
        QVERIFY(rule.webhook.enabled && !reopened.find(u"off"_s)->webhook.enabled);
        QCOMPARE(rule.webhook.format, WebhookFormat::Json);
        QCOMPARE(rule.webhook.host, u"hooks.example"_s);
        QCOMPARE(rule.onOutage, OutageActions::Desktop);
        const WebhookSecrets restarted(reopened, setup.keychain);
        QTRY_COMPARE(restarted.target(rule.webhook).value_or(WebhookTarget()).url.reveal().toByteArray(), firstUrl);
    }

    void urlStaysUntilItIsReadBack_data()
    {
        QTest::addColumn<bool>("locked");
        QTest::newRow("locked") << true;
        QTest::newRow("stores something else") << false;
    }
    void urlStaysUntilItIsReadBack()
    {
        QFETCH(const bool, locked);
        Setup setup(fixture(1));
        setup.keychain.isLocked = locked;
        setup.keychain.truncates = !locked;
        QTRY_COMPARE(setup.problem(), u"webhook-not-migrated"_s);
        QCOMPARE(contentsOf(setup.path), fixture(1));
        QVERIFY(setup.keychain.entries.isEmpty());
        QCOMPARE(setup.urlOf(u"on"_s), firstUrl);

        AlertRule renamed = *setup.rules.find(u"on"_s);
        renamed.name = u"Renamed"_s;
        QVERIFY(test::await(setup.secrets.put(renamed)));
        QVERIFY(contentsOf(setup.path).contains("\"version\": 2") && contentsOf(setup.path).contains(firstUrl));

        setup.keychain.isLocked = setup.keychain.truncates = false;
        QTRY_COMPARE(setup.problem(), QString());
        QVERIFY(!contentsOf(setup.path).contains("-secret"));
        // A form that was opened before the migration still has the URL.
        QVERIFY(test::await(setup.secrets.put(renamed)));
        QVERIFY(!contentsOf(setup.path).contains("-secret"));
        QCOMPARE(setup.urlOf(u"on"_s), firstUrl);
    }

    void backupKeepsOnlyUrlsThatExistNowhereElse()
    {
        Setup setup(fixture(1).replace("\"name\": \"Off\"", "\"name\": \"\""));
        QVERIFY(!setup.loaded);
        QTRY_COMPARE(setup.keychain.entries.size(), 1);
        QByteArray everything;
        for (const auto &file : QDir(setup.dir.path()).entryInfoList(QDir::Files))
            everything += contentsOf(file.filePath());
        QVERIFY(!everything.contains("first-secret"));
        QVERIFY(everything.contains("second-secret"));
    }

    void version2Opens()
    {
        Setup setup(fixture(2));
        QVERIFY(setup.loaded);
        setup.keychain.entries = {{u"webhook-1"_s, "{\"url\":\"" + firstUrl + "\"}"}, {u"webhook-2"_s, "{}"_ba}};
        QTRY_COMPARE(setup.urlOf(u"on"_s), firstUrl);
        QCOMPARE(setup.rules.find(u"on"_s)->webhook.format, WebhookFormat::Slack);
        QCOMPARE(setup.rules.find(u"on"_s)->onOutage, OutageActions::All);
        QCOMPARE(setup.keychain.entries.keys(), QStringList{u"webhook-1"_s});
    }

    void missingEntryIsReported()
    {
        const Setup setup(fixture(2));
        QTRY_COMPARE(setup.problem(), u"webhook-unreadable"_s);
    }

    void newTargetNeedsTheKeychainAndReplacesTheOld()
    {
        Setup setup(fixture(1));
        QTRY_COMPARE(setup.keychain.entries.size(), 2);
        const auto before = contentsOf(setup.path);
        AlertRule rule = *setup.rules.find(u"on"_s);
        const auto url = "https://other.example/?sig=third-secret"_ba;
        rule.webhook.unsaved = std::make_shared<const WebhookTarget>(WebhookTarget{.url = Secret(url)});
        setup.keychain.isLocked = true;
        QCOMPARE(test::await(setup.secrets.put(rule)).error_or(Error()).code, u"webhook-not-saved"_s);
        QCOMPARE(contentsOf(setup.path), before);
        setup.keychain.isLocked = false;
        QVERIFY(test::await(setup.secrets.put(rule)));
        QCOMPARE(setup.urlOf(u"on"_s), url);
        QVERIFY(!contentsOf(setup.path).contains("-secret"));
        QTRY_VERIFY(!setup.keychain.entries.contains(rule.webhook.secretId));
        QCOMPARE(setup.keychain.entries.size(), 2);
    }

    void deletingARuleDeletesItsSecretEvenAfterARestart()
    {
        Setup setup(fixture(1));
        QTRY_COMPARE(setup.keychain.entries.size(), 2);
        setup.keychain.isLocked = true;
        setup.secrets.setFirstRetry(1h);
        QSignalSpy synced(&setup.secrets, &WebhookSecrets::synced);
        QVERIFY(setup.rules.remove(u"on"_s));
        QTRY_VERIFY(!synced.isEmpty());
        setup.keychain.isLocked = false;
        AlertRuleStore reopened(setup.path);
        QVERIFY(reopened.load());
        const WebhookSecrets restarted(reopened, setup.keychain);
        QTRY_COMPARE(setup.keychain.entries.size(), 1);
        QVERIFY(setup.keychain.entries.cbegin()->contains("second-secret"));
        QVERIFY(!contentsOf(setup.path).contains("unusedSecrets"));
    }
};

QTEST_GUILESS_MAIN(TestWebhookSecrets)
#include "tst_webhooksecrets.moc"
