// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/profilestore.h"
#include "support/system.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QLockFile>
#include <QSignalSpy>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class ProfileStoreTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void comesBack();
    void noSecretIsWritten();
    void temporaryOnesAreNotWritten();
    void replaceAndRemove();
    void damagedIsLeftAlone_data();
    void damagedIsLeftAlone();
    void encodings();
    void faultyEntriesAreNamedAndKept_data();
    void faultyEntriesAreNamedAndKept();
    void anUnquotedAccountStillBinds();
    void aBrokenLinkIsNotAnEmptyList();
    void addRefusesATakenName();
    void unknownMembersStay();
    void unknownEnvironmentIsProduction();
    void unclearReadOnlyIsLocked();
    void cannotBeSaved();
    void twoWindows();
    void lockedByAnother();

private:
    static ConnectionProfile sample(const QString &id);
    QByteArray content() const;
    void write(const QByteArray &bytes) const;
    std::unique_ptr<QTemporaryDir> m_dir;
    QString m_file;
};

void ProfileStoreTest::init()
{
    m_dir = std::make_unique<QTemporaryDir>();
    m_file = m_dir->filePath(u"connections.json"_s);
}

ConnectionProfile ProfileStoreTest::sample(const QString &id)
{
    ConnectionProfile profile;
    profile.id = id;
    profile.name = u"payments ü"_s;
    profile.url = QUrl(u"https://broker.example:6632/queen"_s);
    profile.credentialKind = CredentialKind::UserLogin;
    profile.user = u"me"_s;
    profile.caFile = u"/ca.pem"_s;
    profile.clientCertificateFile = u"/cert.pem"_s;
    profile.clientKeyFile = u"/key.pem"_s;
    profile.environment = Environment::Production;
    profile.readOnly = true;
    profile.samplePace = 45;
    return profile;
}

QByteArray ProfileStoreTest::content() const
{
    QFile file(m_file);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void ProfileStoreTest::write(const QByteArray &bytes) const
{
    QFile file(m_file);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(file.write(bytes), bytes.size());
}

void ProfileStoreTest::comesBack()
{
    {
        ProfileStore store(m_file);
        QVERIFY(store.load()); // a missing file is an empty list
        QSignalSpy changed(&store, &ProfileStore::changed);
        QVERIFY(store.put(sample(u"1"_s)));
        QVERIFY(store.put(sample(u"2"_s)));
        QCOMPARE(changed.count(), 2);
    }
    ProfileStore store(m_file);
    QVERIFY(store.load());
    QCOMPARE(store.profiles().size(), size_t(2));
    QCOMPARE(*store.find(u"1"_s), sample(u"1"_s));
    QCOMPARE(*store.find(u"2"_s), sample(u"2"_s));
    QCOMPARE(store.find(u"3"_s), nullptr);
}

void ProfileStoreTest::noSecretIsWritten()
{
    ProfileStore store(m_file);
    ConnectionProfile profile = sample(u"1"_s);
    profile.url = QUrl(u"https://me:KnownPassword@broker.example/?token=KnownToken#KnownFragment"_s);
    QVERIFY(store.put(profile));
    QVERIFY(!content().contains("Known"));
    QCOMPARE(store.find(u"1"_s)->url, QUrl(u"https://broker.example/"_s));
}

void ProfileStoreTest::temporaryOnesAreNotWritten()
{
    ProfileStore store(m_file);
    ConnectionProfile practice = sample(u"practice"_s);
    practice.temporary = true;
    QVERIFY(store.put(practice));
    QVERIFY(!QFile::exists(m_file));
    QVERIFY(store.put(sample(u"1"_s)));
    QVERIFY(!content().contains("practice"));
    QVERIFY(store.load());
    QCOMPARE(store.profiles().size(), size_t(2)); // reading the file again does not take it away
    QVERIFY(store.remove(u"practice"_s));
    QCOMPARE(store.profiles().size(), size_t(1));
}

void ProfileStoreTest::replaceAndRemove()
{
    ProfileStore store(m_file);
    QVERIFY(store.put(sample(u"1"_s)));
    ConnectionProfile changed = sample(u"1"_s);
    changed.name = u"other"_s;
    QVERIFY(store.put(changed));
    QCOMPARE(store.profiles().size(), size_t(1));
    QCOMPARE(store.find(u"1"_s)->name, u"other"_s);
    QCOMPARE(store.remove(u"2"_s).error().kind, ErrorKind::NotFound);
    QVERIFY(store.remove(u"1"_s));
    QVERIFY(store.profiles().empty());
    QCOMPARE(store.put({}).error().kind, ErrorKind::Rejected);
}

void ProfileStoreTest::damagedIsLeftAlone_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<QString>("says");
    QTest::newRow("comma") << "{\"connections\": [],\r\n \"version\": 1,}"_ba << u"line 2, column 14.*comma"_s;
    QTest::newRow("Latin-1") << "{\n\"\xf6\": 1}"_ba << u"line 2, column 2.*UTF-8"_s;
    QTest::newRow("half") << "{\"version\":1,\"connections\":[{\"id\":\"1\""_ba << u"line 1"_s;
    QTest::newRow("empty") << QByteArray() << u"empty"_s;
    QTest::newRow("another thing") << "[1,2,3]"_ba << u"line 1, column 1.*object"_s;
    QTest::newRow("no list") << "{\n\"connections\": {}}"_ba << u"line 2, column 16.*array"_s;
}

void ProfileStoreTest::damagedIsLeftAlone()
{
    QFETCH(QByteArray, bytes);
    QFETCH(QString, says);
    write(bytes);
    ProfileStore store(m_file);
    const Error error = store.load().error_or(Error());
    QCOMPARE(error.code, u"profiles-unreadable"_s);
    QVERIFY(error.serverText.contains(m_file));
    QVERIFY2(error.serverText.contains(QRegularExpression(says)), qPrintable(error.serverText));
    QVERIFY(!store.put(sample(u"1"_s)));
    QCOMPARE(content(), bytes);
    QCOMPARE(QDir(m_dir->path()).entryList(QDir::Files), QStringList{u"connections.json"_s});
    write("{\"connections\": []}");
    QVERIFY(store.put(sample(u"1"_s))); // repaired, without a restart
}

void ProfileStoreTest::encodings()
{
    const QString text
        = u"{\"connections\": [\r\n{\"id\": \"1\", \"name\": \"Größe\", \"url\": \"127.0.0.1:1\"}]}\r\n"_s;
    for (const auto encoding : {QStringConverter::Utf8, QStringConverter::Utf16LE, QStringConverter::Utf16BE}) {
        write(QStringEncoder(encoding, QStringConverter::Flag::WriteBom)(text));
        ProfileStore store(m_file);
        QVERIFY(store.load());
        QVERIFY(store.faults().empty());
        QCOMPARE(store.profiles().at(0).name, u"Größe"_s);
        QCOMPARE(store.profiles().at(0).url, QUrl(u"http://127.0.0.1:1"_s));
    }
}

void ProfileStoreTest::faultyEntriesAreNamedAndKept_data()
{
    QTest::addColumn<QByteArray>("members");
    QTest::addColumn<QString>("says");
    QTest::addColumn<bool>("hidesProtection");
    QTest::newRow("no id") << "'url':'http://b'"_ba << u"needs an “id”"_s << true;
    QTest::newRow("development") << "'environment':'development'"_ba << u"needs an “id”"_s << false;
    QTest::newRow("id twice") << "'id':'1','url':'http://b'"_ba << u"same “id”"_s << true;
    QTest::newRow("kind") << "'id':'2','kind':'rabbit','url':'amqp://b'"_ba << u"rabbitmq"_s << true;
    QTest::newRow("scheme") << "'id':'2','url':'ftp://b'"_ba << u"“url” must"_s << true;
    QTest::newRow("no URL") << "'id':'2','url':'http://[b'"_ba << u"“url” must"_s << true;
    QTest::newRow("credential") << "'id':'2','url':'http://b','credential':'password'"_ba << u"user-login"_s << false;
    QTest::newRow("option") << "'id':'2','url':'http://b','options':{'x':true}"_ba << u"“x” must"_s << false;
}

void ProfileStoreTest::faultyEntriesAreNamedAndKept()
{
    QFETCH(QByteArray, members);
    QFETCH(QString, says);
    QFETCH(bool, hidesProtection);
    write(QByteArray("{'connections':[{'id':'1','url':'http://a'},\n  {'name':'mine'," + members + "}]}")
              .replace('\'', '"'));
    const auto entry = [this] { return QJsonDocument::fromJson(content())["connections"_L1][1].toObject(); };
    const QJsonObject before = entry();
    ProfileStore store(m_file);
    QVERIFY(store.load());
    QCOMPARE(store.faults().size(), size_t(1));
    const ProfileStore::Fault fault = store.faults().front();
    for (const QString &part : {says, u"line 2, column 3"_s, u"“mine”"_s})
        QVERIFY2(fault.sentence.contains(part), qPrintable(fault.sentence));
    QCOMPARE(fault.hidesProtection, hidesProtection);
    QVERIFY(store.put(sample(u"3"_s)));
    for (const QString &name : before.keys())
        QCOMPARE(entry().value(name), before.value(name));
}

void ProfileStoreTest::anUnquotedAccountStillBinds()
{
    write(QByteArray("{'connections':[{'id':'1','url':'http://a','options':{'account':123456789012}}]}")
              .replace('\'', '"'));
    ProfileStore store(m_file);
    QVERIFY(store.load());
    QCOMPARE(store.profiles().size(), size_t(1));
    QCOMPARE(store.profiles().front().options.value(u"account"_s), u"invalid"_s);
}

void ProfileStoreTest::aBrokenLinkIsNotAnEmptyList()
{
    DLO_SKIP_ON_WINDOWS("QFile::link() makes a shortcut");
    QVERIFY(QFile::link(m_dir->filePath(u"unmounted/connections.json"_s), m_file));
    QCOMPARE(ProfileStore(m_file).load().error_or(Error()).kind, ErrorKind::Unavailable);
}

void ProfileStoreTest::addRefusesATakenName()
{
    ProfileStore command(m_file);
    QVERIFY(command.load());
    QVERIFY(ProfileStore(m_file).put(sample(u"1"_s))); // a window, in the meantime
    ConnectionProfile added = sample(u"2"_s);
    QCOMPARE(command.add(added).error_or(Error()).code, u"name-taken"_s);
    added.name = u"1"_s; // --connection would find the other by its ID
    QCOMPARE(command.add(added).error_or(Error()).code, u"name-taken"_s);
    added.name = u"free"_s;
    QVERIFY(command.add(added));
    ProfileStore again(m_file);
    QVERIFY(again.load());
    QCOMPARE(again.profiles(), (std::vector{sample(u"1"_s), added}));
}

void ProfileStoreTest::unknownMembersStay()
{
    write(
        R"({"version":7,"theme":"dark","connections":[{"id":"1","name":"a","kind":"queen","url":"http://b/","colour":"red"}]})");
    ProfileStore store(m_file);
    QVERIFY(store.load());
    ConnectionProfile profile = *store.find(u"1"_s);
    profile.name = u"other"_s;
    QVERIFY(store.put(profile));
    for (const char *member : {"\"theme\": \"dark\"", "\"colour\": \"red\"", "\"version\": 7", "\"name\": \"other\""})
        QVERIFY2(content().contains(member), member);
}

void ProfileStoreTest::unknownEnvironmentIsProduction()
{
    write(
        R"({"version":1,"connections":[{"id":"1","environment":"canary"},{"name":"no id"},{"id":"1","name":"again"}]})");
    ProfileStore store(m_file);
    QVERIFY(store.load());
    QCOMPARE(store.profiles().size(), size_t(1));
    QCOMPARE(store.profiles().front().environment, Environment::Production);
}

void ProfileStoreTest::unclearReadOnlyIsLocked()
{
    write(R"({"connections":[{"id":"text","readOnly":"true"},{"id":"number","readOnly":1},)"
          R"({"id":"false","readOnly":false},{"id":"absent"}]})");
    ProfileStore store(m_file);
    QVERIFY(store.load());
    QVERIFY(store.find(u"text"_s)->readOnly);
    QVERIFY(store.find(u"number"_s)->readOnly);
    QVERIFY(!store.find(u"false"_s)->readOnly);
    QVERIFY(!store.find(u"absent"_s)->readOnly);
}

void ProfileStoreTest::cannotBeSaved()
{
    QFile inTheWay(m_dir->filePath(u"file"_s));
    QVERIFY(inTheWay.open(QIODevice::WriteOnly));
    ProfileStore store(m_dir->filePath(u"file/connections.json"_s));
    const auto saved = store.put(sample(u"1"_s));
    QVERIFY(!saved);
    QCOMPARE(saved.error().code, u"profiles-not-saved"_s);
    QVERIFY(store.profiles().empty()); // what is shown is what is kept
}

void ProfileStoreTest::twoWindows()
{
    ProfileStore mine(m_file);
    QVERIFY(mine.put(sample(u"1"_s)));
    QVERIFY(mine.put(sample(u"2"_s)));
    ProfileStore other(m_file);
    QVERIFY(other.load());
    ConnectionProfile changed = sample(u"1"_s);
    changed.name = u"changed there"_s;
    QVERIFY(other.put(changed));
    QVERIFY(other.put(sample(u"3"_s)));
    QVERIFY(other.remove(u"2"_s));
    QVERIFY(mine.put(sample(u"4"_s))); // knows nothing of that yet
    ProfileStore again(m_file);
    QVERIFY(again.load());
    QCOMPARE(again.profiles().size(), size_t(3));
    QCOMPARE(*again.find(u"1"_s), changed);
    QVERIFY(again.find(u"3"_s) && again.find(u"4"_s) && !again.find(u"2"_s));
    QCOMPARE(mine.profiles(), again.profiles());
}

void ProfileStoreTest::lockedByAnother()
{
    ProfileStore store(m_file);
    QVERIFY(store.put(sample(u"1"_s)));
    const QByteArray before = content();
    QLockFile lock(m_file + ".lock"_L1);
    QVERIFY(lock.lock());
    const Error error = store.put(sample(u"2"_s)).error();
    QCOMPARE(error.code, u"profiles-not-saved"_s);
    QVERIFY(error.serverText.contains("held by another process"_L1));
    QCOMPARE(store.profiles().size(), size_t(1));
    QCOMPARE(content(), before);
}

QTEST_GUILESS_MAIN(ProfileStoreTest)
#include "tst_profilestore.moc"
