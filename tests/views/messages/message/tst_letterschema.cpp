// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letterfixture.h"

#include "session/schemastore.h"
#include "views/editor/text/problems.h"
#include "views/editor/payload/schemaview.h"
#include "views/connections/queuesettings/queuedialog.h"
#include "views/connections/queuesettings/schemasection.h"

#include <QComboBox>
#include <QFileDialog>
#include <QListWidget>
#include <QSignalSpy>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestLetterSchema : public test::LetterFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup();
    void saysWhetherItMatches();
    void goesThere();
    void isMarkedInTheEditor();
    void bytesAreNotChecked();
    void whileTyping();
    void otherQueuesHaveTheirOwn();
    void badSchemaFiles();
    void badSchemaThatWasKept();
    void learnsAndReplaces();
    void learnsFromAFile();
    void learnsFromWhatWasAccepted();
    void nothingIsLearnedFromWhatWasEncrypted();
    void anEnvelopeIsNotChecked();
    void aSlowPatternStopsNothing();
    void savesAndDetaches();
    void nothingIsStoredWithoutSaving();

private:
    void openWithSchemas();
    [[nodiscard]] QString write(const QString &name, const QByteArray &bytes) const;
    QString state() { return find<QLabel>(u"schemaState"_s)->text(); }
    QString noted() { return settings()->findChild<QLabel *>(u"schemaNote"_s)->text(); }
    QString pending() { return settings()->findChild<QLabel *>(u"schemaAttached"_s)->text(); }
    SchemaView *view() { return find<SchemaView>(u"schemaView"_s); }
    void showAs(const QString &name)
    {
        auto *chooser = find<QComboBox>(u"payloadView"_s);
        chooser->setCurrentText(name);
        Q_EMIT chooser->activated(chooser->currentIndex());
    }
    //! Opens them unless they are open.
    QDialog *settings()
    {
        if (!m_settings || !m_settings->isVisible()) {
            m_settings = new QueueDialog({}, {}, *m_session, m_pane.get());
            m_settings->addSection(
                new SchemaSection(u"orders"_s, m_pane->schemaView().sample(), *m_schemas, *m_session));
            m_settings->open();
        }
        return m_settings;
    }
    QPushButton *button(const QString &name) { return settings()->findChild<QPushButton *>(name); }
    void chooseFile(const QString &name, const QString &path)
    {
        button(name)->click();
        auto *files = settings()->findChild<QFileDialog *>(u"schemaFileDialog"_s);
        QVERIFY(files && files->isVisible());
        Q_EMIT files->fileSelected(path);
        delete files;
    }
    void save()
    {
        QTRY_VERIFY(pending().contains(u"Saving"_s));
        button(u"queueConfirm"_s)->click();
        QTRY_VERIFY(!m_settings);
    }
    QByteArray attached()
    {
        QFile file(m_schemas->fileOf(u"one"_s, u"orders"_s));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    std::unique_ptr<SchemaStore> m_schemas;
    QPointer<QueueDialog> m_settings;
};

void TestLetterSchema::cleanup()
{
    end();
    m_schemas.reset();
}

void TestLetterSchema::openWithSchemas()
{
    open();
    m_schemas = std::make_unique<SchemaStore>(m_dir->filePath(u"schemas"_s));
    m_pane->schemaView().setStore(m_schemas.get());
    show(1);
}

QString TestLetterSchema::write(const QString &name, const QByteArray &bytes) const
{
    QFile file(m_dir->filePath(name));
    [&] { QVERIFY(file.open(QIODevice::WriteOnly)); }();
    file.write(bytes);
    return file.fileName();
}

void TestLetterSchema::saysWhetherItMatches()
{
    openWithSchemas();
    QVERIFY(state().isEmpty());
    chooseFile(u"schemaAttach"_s, write(u"s.json"_s, R"({"properties":{"version":{"const":7}}})"));
    save();
    QTRY_COMPARE(state(), u"The payload matches the schema."_s);
    chooseFile(u"schemaAttach"_s,
               write(u"t.json"_s, R"({"properties":{"version":{"minimum":8},"orderId":{"type":"string"}}})"));
    save();
    QTRY_COMPARE(state(), u"2 schema violations."_s);
    auto *list = find<QListWidget>(u"schemaPlaces"_s);
    QCOMPARE(list->count(), 2);
    QCOMPARE(list->item(0)->text(), u"/orderId: must be of type \"string\"."_s);
    QCOMPARE(list->item(1)->text(), u"/version: must be at least 8."_s);
    QVERIFY(list->isVisible());
    find<QToolButton>(u"schemaShowList"_s)->click();
    QVERIFY(!list->isVisible());
}

void TestLetterSchema::goesThere()
{
    m_letters[0].payload = Slice::of("{\"a\":\"\xc3\xa9\xf0\x9f\x98\x80\",\"b\":[1,\"two\"]}");
    openWithSchemas();
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, R"({"properties":{"b":{"items":{"type":"integer"}}}})"));
    QTRY_COMPARE(state(), u"1 schema violation."_s);
    QCOMPARE(view()->marks().size(), size_t(1));
    const auto &mark = view()->marks().front();
    QCOMPARE(editor()->typedText().mid(mark.from, mark.to - mark.from), u"\"two\""_s);
    auto *list = find<QListWidget>(u"schemaPlaces"_s);
    list->setCurrentRow(0);
    Q_EMIT list->itemActivated(list->item(0));
    QCOMPARE(qsizetype(editor()->textCursor().position()), mark.from);
}

void TestLetterSchema::isMarkedInTheEditor()
{
    m_letters[0].payload = Slice::of(R"({"b":[1,"two"]})");
    openWithSchemas();
    QVERIFY(editor()->problems()->isEmpty());
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, R"({"properties":{"b":{"items":{"type":"integer"}}}})"));
    QTRY_COMPARE(view()->marks().size(), size_t(1));
    const auto place = int(editor()->typedText().indexOf(u"\"two\""));
    // The diagnosis adds its own marker, before or after this one.
    QVERIFY(editor()->problems()->messageAt(place + 1).split(u'\n').contains(view()->marks().front().message));
    QVERIFY(editor()->problems()->messageAt(0).isEmpty());
    button(u"schemaDetach"_s)->click();
    save();
    QTRY_VERIFY(editor()->problems()->isEmpty());
}

//! The editor is not kept up to date behind the Hex view.
void TestLetterSchema::bytesAreNotChecked()
{
    m_letters[0].payload = Slice::of(R"({"b":"two"})");
    openWithSchemas();
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, R"({"properties":{"b":{"type":"integer"}}})"));
    QTRY_COMPARE(state(), u"1 schema violation."_s);
    showAs(u"Hex"_s);
    QTRY_VERIFY(state().startsWith(u"Not validated against the schema. Switch to the JSON view"));
    QVERIFY(view()->marks().empty());
    showAs(u"JSON"_s);
    QTRY_COMPARE(state(), u"1 schema violation."_s);
}

void TestLetterSchema::whileTyping()
{
    openWithSchemas();
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, R"({"properties":{"version":{"maximum":9}}})"));
    QTRY_COMPARE(state(), u"The payload matches the schema."_s);
    QSignalSpy marks(view()->findChild<QListWidget *>()->model(), &QAbstractItemModel::rowsInserted);
    type(u": 7"_s, Qt::Key_End);
    QTest::keyClicks(editor(), u"0"_s);
    QTRY_COMPARE(state(), u"1 schema violation."_s);
    QCOMPARE(marks.count(), 1);
    QTest::keyClicks(editor(), u"x"_s);
    QTRY_VERIFY(state().contains(u"not JSON"_s));
    QVERIFY(view()->marks().empty());
    m_pane->actions()->revert()->trigger();
    QTRY_COMPARE(state(), u"The payload matches the schema."_s);
}

void TestLetterSchema::otherQueuesHaveTheirOwn()
{
    m_letters[1].address.queue = u"emails"_s;
    openWithSchemas();
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, "false"));
    QTRY_COMPARE(state(), u"1 schema violation."_s);
    show(2);
    QVERIFY(state().isEmpty());
    QVERIFY(view()->marks().empty());
    QVERIFY(find<QListWidget>(u"schemaPlaces"_s)->isHidden());
    show(3);
    QTRY_COMPARE(state(), u"1 schema violation."_s);
}

void TestLetterSchema::badSchemaFiles()
{
    openWithSchemas();
    const auto attach = [&](const QByteArray &bytes, const QString &words) {
        chooseFile(u"schemaAttach"_s, write(u"s.json"_s, bytes));
        QTRY_VERIFY2(noted().contains(words), qPrintable(noted()));
        QCOMPARE(pending(), u"No schema is attached."_s);
    };
    attach("{", u"line 1, column 2"_s);
    attach(R"({"orderId":1})", u"checks nothing"_s);
    attach(R"({"$ref":"https://example.org/x.json"})",
           u"refers to https://example.org/x.json, but external references are not fetched"_s);
    attach(R"({"properties":{"a":{"type":"strin"}}})", u"/properties/a/type"_s);
    attach(R"({"pattern":"("})", u"not a valid regular expression"_s);
    attach(QByteArray(2'000'000, ' '), u"1 MiB"_s);
    chooseFile(u"schemaAttach"_s, m_dir->filePath(u"none.json"_s));
    QTRY_VERIFY(noted().contains(u"none.json"_s));
}

void TestLetterSchema::badSchemaThatWasKept()
{
    openWithSchemas();
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, "{")); // by hand, or by another version
    QTRY_VERIFY2(state().contains(u"is not valid JSON"_s), qPrintable(state()));
    QVERIFY(button(u"schemaDetach"_s)->isEnabled());
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, R"({"orderId":1})"));
    QTRY_VERIFY2(state().contains(u"checks nothing"_s), qPrintable(state()));
}

void TestLetterSchema::learnsAndReplaces()
{
    openWithSchemas();
    button(u"schemaLearnThis"_s)->click();
    QTRY_VERIFY(pending().contains(u"Schema inferred from 1 payload"_s));
    QVERIFY(button(u"queueConfirm"_s)->isDefault());
    save();
    QTRY_COMPARE(state(), u"The payload matches the schema."_s);
    QVERIFY(attached().contains("\"orderId\""));
    chooseFile(u"schemaLearnFile"_s, write(u"samples.json"_s, R"([{"other":1},{"other":2}])"));
    QTRY_VERIFY(pending().contains(u"discards the current schema"_s));
    QVERIFY(!button(u"queueConfirm"_s)->isDefault());
    QVERIFY(attached().contains("\"orderId\""));
    save();
    QVERIFY(attached().contains("\"other\""));
}

void TestLetterSchema::learnsFromAFile()
{
    openWithSchemas();
    const QString huge = write(u"huge.jsonl"_s, "{\"a\":1}\n");
    QVERIFY(QFile::resize(huge, qint64(1) << 30)); // sparse
    chooseFile(u"schemaLearnFile"_s, huge);
    QTRY_VERIFY2(noted().contains(u"limit of 64 MiB"_s), qPrintable(noted()));
    chooseFile(u"schemaLearnFile"_s, write(u"bad.jsonl"_s, "{\"a\":1}\n{\n"));
    QTRY_VERIFY2(noted().contains(u"line 2, column 2"_s), qPrintable(noted()));
    chooseFile(u"schemaLearnFile"_s,
               write(u"samples.jsonl"_s, "\xef\xbb\xbf{\"orderId\":1,\"version\":7}\r\n\r\n{\"orderId\":2}\n"));
    QTRY_VERIFY(pending().contains(u"Schema inferred from 2 payloads"_s));
    save();
    QTRY_COMPARE(state(), u"The payload matches the schema."_s);
}

void TestLetterSchema::learnsFromWhatWasAccepted()
{
    openWithSchemas();
    button(u"schemaLearnAccepted"_s)->click();
    QTRY_VERIFY2(noted().contains(u"has no payloads"_s), qPrintable(noted()));
    m_letters[2].protection = Protection::DecryptedByBroker; // not kept by the journal
    const auto send = [&](int number, const QByteArray &payload) {
        const auto &letter = m_letters[size_t(number - 1)];
        QSignalSpy ended(&m_session->redriver(), &Redriver::finished);
        m_session->redriver().execute(RedriveRequest::republish(letter, payload, {u"orders"_s, u"1"_s}, false));
        QTRY_COMPARE(ended.count(), 1);
    };
    send(2, R"({"accepted":true})");
    send(3, R"({"secret":true})");
    button(u"schemaLearnAccepted"_s)->click();
    QTRY_VERIFY2(pending().contains(u"Schema inferred from 1 payload"_s), qPrintable(noted()));
    save();
    QVERIFY(attached().contains("\"accepted\""));
    QVERIFY(!attached().contains("secret"));
}

void TestLetterSchema::nothingIsLearnedFromWhatWasEncrypted()
{
    m_letters[0].protection = Protection::DecryptedByBroker;
    openWithSchemas();
    QVERIFY(!button(u"schemaLearnThis"_s)->isEnabled());
    settings()->reject();
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, R"({"required":["x"]})")); // but it is checked
    QTRY_COMPARE(state(), u"1 schema violation."_s);
    QCOMPARE(attached(), QByteArray(R"({"required":["x"]})"));
    show(2);
    QVERIFY(button(u"schemaLearnThis"_s)->isEnabled());
}

void TestLetterSchema::anEnvelopeIsNotChecked()
{
    m_letters[0].payload = Slice::of(R"({"encrypted":"aGVsbG8=","iv":"AAAA","authTag":"BBBB"})");
    m_letters[0].protection = Protection::Envelope;
    openWithSchemas();
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, "false"));
    QTRY_VERIFY2(state().contains(u"is encrypted"_s), qPrintable(state()));
    QVERIFY(view()->marks().empty());
}

void TestLetterSchema::aSlowPatternStopsNothing()
{
    m_letters[0].payload = Slice::of('"' + QByteArray(60, 'a') + "!\"");
    openWithSchemas();
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, R"({"pattern":"^(a+)+$"})"));
    QTRY_VERIFY2(state().contains(u"exceeds the work limit"_s), qPrintable(state()));
}

void TestLetterSchema::savesAndDetaches()
{
    openWithSchemas();
    QVERIFY(!button(u"schemaSave"_s)->isEnabled());
    QVERIFY(!button(u"schemaDetach"_s)->isEnabled());
    settings()->reject();
    const QByteArray text("{ \"minProperties\" : 1.0 }\n");
    QVERIFY(m_schemas->attach(u"one"_s, u"orders"_s, text));
    QTRY_COMPARE(state(), u"The payload matches the schema."_s);
    chooseFile(u"schemaSave"_s, m_dir->filePath(u"mine.json"_s));
    QTRY_COMPARE(noted(), u"Schema saved."_s);
    QFile mine(m_dir->filePath(u"mine.json"_s));
    QVERIFY(mine.open(QIODevice::ReadOnly));
    QCOMPARE(mine.readAll(), text);
    chooseFile(u"schemaSave"_s, m_dir->filePath(u"nowhere/mine.json"_s));
    QTRY_VERIFY(noted().contains(u"Could not save"_s));
    button(u"schemaDetach"_s)->click();
    save();
    QVERIFY(state().isEmpty());
    QVERIFY(!m_schemas->has(u"one"_s, u"orders"_s));
    QVERIFY(!button(u"schemaSave"_s)->isEnabled());
}

void TestLetterSchema::nothingIsStoredWithoutSaving()
{
    openWithSchemas();
    chooseFile(u"schemaAttach"_s, write(u"s.json"_s, R"({"required":["x"]})"));
    QTRY_VERIFY(pending().contains(u"Saving attaches it"_s));
    settings()->reject();
    QVERIFY(!m_schemas->has(u"one"_s, u"orders"_s));
}

QTEST_MAIN(TestLetterSchema)
#include "tst_letterschema.moc"
