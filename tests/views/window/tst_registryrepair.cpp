// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fullwindow.h"
#include "support/kafkamock.h"
#include "support/registrystub.h"
#include "views/editor/payload/payloadpanel.h"
#include "views/editor/payload/payloadviews.h"

#include <QAbstractButton>
#include <QLabel>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! Records whose schemas are in a registry, through the whole window.
class TestRegistryRepair : public QObject
{
    Q_OBJECT

    std::unique_ptr<KafkaMock> m_kafka;
    std::unique_ptr<RegistryStub> m_registry;
    std::unique_ptr<FullWindow> m_window;
    Session *m_session = nullptr;

    void open(const QByteArrayList &values)
    {
        std::vector<kafka::Record> records;
        for (const QByteArray &value : values)
            records.push_back(
                {.partition = 0,
                 .value = value,
                 .headers = {{"kafka_dlt-original-topic", "pay"}, {"kafka_dlt-exception-message", "bad version"}}});
        m_kafka->produce(u"pay-dlt"_s, records);
        BrokerEndpoint endpoint = m_kafka->endpoint();
        endpoint.options.insert(u"registryUrl"_s, m_registry->url());
        QVERIFY(m_window->profiles.put({.id = u"id"_s,
                                        .name = u"shop"_s,
                                        .kind = endpoint.kind,
                                        .url = endpoint.url,
                                        .options = endpoint.options}));
        m_window->window->showPane(Pane::Messages);
        m_window->workspace.open(u"id"_s, endpoint.credential, false);
        m_session = m_window->workspace.session(u"id"_s);
        QTRY_VERIFY(!m_session->queues().empty());
        m_session->loader().load({.queue = u"pay-dlt"_s});
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QTRY_COMPARE(m_session->letters().rowCount(), values.size());
        select(0);
    }

    void select(int offset)
    {
        for (int row = 0; row < m_session->letters().rowCount(); ++row) {
            if (m_session->letters().entry(row).letter().messageId == u"0:%1"_s.arg(offset))
                m_window->table()->selectRow(row);
        }
    }

    [[nodiscard]] bool says(const QString &text) const
    {
        return std::ranges::any_of(m_window->window->findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }

    void replace(const QString &before, const QString &after)
    {
        QPlainTextEdit *editor = m_window->editor();
        QTRY_VERIFY(!editor->isReadOnly() && editor->toPlainText().contains(before));
        editor->moveCursor(QTextCursor::Start);
        QVERIFY(editor->find(before));
        editor->insertPlainText(after);
    }

    void confirm(const char *action, const char *button)
    {
        QTRY_VERIFY2(m_window->find<QAction>(action)->isEnabled(), action);
        m_window->trigger(action);
        QTRY_VERIFY2(m_window->window->findChild<QAbstractButton *>(QLatin1StringView(button)), button);
        QTRY_VERIFY2(m_window->find<QAbstractButton>(button)->isEnabled(), button);
        m_window->find<QAbstractButton>(button)->click();
    }

    void expectSent(const QByteArrayList &values)
    {
        QTRY_COMPARE(m_session->letters().rowCount(), 0);
        QByteArrayList all;
        for (const auto &record : m_kafka->records(u"pay"_s))
            all.append(record.value.value_or(QByteArray()));
        std::ranges::sort(all);
        QCOMPARE(all, values);
    }

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        m_kafka = std::make_unique<KafkaMock>();
        m_kafka->createTopic(u"pay"_s);
        m_kafka->createTopic(u"pay-dlt"_s);
        m_registry = std::make_unique<RegistryStub>();
        m_window = std::make_unique<FullWindow>();
        m_window->window->resize(1366, 740);
        m_window->window->show();
    }
    void cleanup() { m_window.reset(); }

    void anEditIsCheckedAndSentWithItsSchemaId()
    {
        open(RegistryStub::payloads(7).first(1));
        QTRY_VERIFY(says(u"Schema ID: 1. Format: Avro. Type: shop.Order."_s));
        replace(u"\"v\": 7"_s, u"\"v\": true"_s);
        QTRY_VERIFY(says(u"/v does not fit the schema. Expected: int"_s));
        QVERIFY(!m_window->window->findChild<PayloadPanel *>()->views()->whyNotSendable().isEmpty());
        replace(u"true"_s, u"3"_s);
        QTRY_VERIFY(!says(u"does not fit"_s));
        confirm("actionRepublish", "sendConfirm");
        expectSent(RegistryStub::payloads(3).first(1));
    }

    void aDraftIsAppliedToOtherSchemas()
    {
        open(RegistryStub::payloads(7));
        replace(u"\"v\": 7"_s, u"\"v\": 3"_s);
        select(2);
        QTRY_VERIFY(says(u"Format: Protobuf."_s) && m_window->editor()->toPlainText().contains(u"$unknown"_s));
        select(0);
        QTRY_VERIFY(m_window->editor()->toPlainText().contains(u"\"v\": 3"_s));
        confirm("actionApplyFix", "planConfirm");
        expectSent(RegistryStub::payloads(3));
    }

    void anUnknownIdLeavesTheRawBytes()
    {
        const QByteArray value = QByteArray::fromHex("00000000630e");
        open({value});
        QTRY_VERIFY(says(u"Schema 99 is not in the Schema Registry."_s));
        confirm("actionRepublish", "sendConfirm");
        expectSent({value});
    }
};

QTEST_MAIN(TestRegistryRepair)
#include "tst_registryrepair.moc"
