// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenclient.h"
#include "contract/cases.h"
#include "support/queentenant.h"

#include <QTest>

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::contract;
using namespace Qt::StringLiterals;

namespace {

class LiveQueenHarness final : public Harness
{
public:
    LiveQueenHarness()
    {
        queue = u"contract"_s;
        destination = {queue, u"p1"_s};
        broker = std::make_unique<queen::QueenClient>(m_tenant.endpoint(), queen::PageSize{.rows = 4, .overlap = 1});
    }

    void addDeadLetter(const QByteArray &payload) override
    {
        m_tenant.addDeadLetter(queue, u"p1"_s, u"dead-%1"_s.arg(++m_added), payload, {u"billing"_s}, u"failed"_s);
    }
    QByteArrayList deadPayloads() override { return m_tenant.listedPayloads(queue); }
    std::vector<Stored> arrived() override
    {
        std::vector<Stored> messages;
        for (const auto &message : m_tenant.arrived(queue))
            messages.push_back({.payload = message.payload, .headers = message.headers});
        return messages;
    }

private:
    QueenTenant m_tenant;
    int m_added = 0;
};

} // namespace

//! The broker contract against the real Queen.
class TestQueenLiveContract : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void contract_data()
    {
        addRows({{"queen", [] { return std::make_unique<LiveQueenHarness>(); }}});
    }
    void contract() { runRow(); }
};

QTEST_GUILESS_MAIN(TestQueenLiveContract)
#include "tst_queenlivecontract.moc"
