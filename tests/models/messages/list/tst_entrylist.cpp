// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/entrylist.h"

#include "support/fakebroker.h"
#include "support/scale.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {

std::vector<LetterEntry> someEntries(int count)
{
    std::vector<DeadLetter> letters;
    letters.reserve(size_t(count));
    for (int number = 0; number < count; ++number)
        letters.push_back(test::sampleLetter(number));
    return LetterEntry::ofAll(std::move(letters));
}

bool isSame(const EntryList &list, const std::vector<LetterEntry> &expected)
{
    return list.size() == expected.size() && list.empty() == expected.empty() && std::ranges::equal(list, expected)
        && list.end() - list.begin() == std::ptrdiff_t(expected.size());
}

} // namespace

//! Against a plain vector, over the borders of the pieces.
class EntryListTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_entries = someEntries(20'000); }

    void whatIsDoneToItAtRandom_data()
    {
        QTest::addColumn<quint32>("seed");
        for (quint32 seed = 1; seed <= test::scaled(2U, 6U); ++seed)
            QTest::addRow("%u", seed) << seed;
    }

    void whatIsDoneToItAtRandom()
    {
        QFETCH(const quint32, seed);
        QRandomGenerator random(seed);
        std::vector<LetterEntry> expected(m_entries.begin(), m_entries.begin() + random.bounded(20'000));
        EntryList list(expected);
        QVERIFY(isSame(list, expected));
        // Copies from any time stay what they were.
        std::vector<std::pair<EntryList, std::vector<LetterEntry>>> copies;
        for (int step = 0; step < 40; ++step) {
            if (random.bounded(3) == 0)
                copies.emplace_back(list, expected);
            change(list, expected, random);
            QVERIFY2(isSame(list, expected), qPrintable(QString::number(step)));
        }
        for (const auto &[copy, then] : copies)
            QVERIFY(isSame(copy, then));
    }

    void aCopySharesItsPieces()
    {
        EntryList list(m_entries);
        const EntryList copy = list;
        QCOMPARE(&copy[0], &list[0]);
        list.push_back(m_entries[3]);
        list.set(9000, m_entries[5]);
        QCOMPARE(&copy[0], &list[0]); // only the pieces that changed are its own
        QVERIFY(&copy[9000] != &list[9000]);
        QVERIFY(copy[9000] == m_entries[9000]);
        QCOMPARE(copy.size(), m_entries.size());
    }

private:
    void change(EntryList &list, std::vector<LetterEntry> &expected, QRandomGenerator &random) const
    {
        const auto any = [&] { return m_entries[random.bounded(quint32(m_entries.size()))]; };
        const auto place = expected.empty() ? 0 : random.bounded(quint32(expected.size()));
        switch (expected.empty() ? 0 : random.bounded(4)) {
        case 0:
            for (quint32 more = random.bounded(9000U); more > 0; --more) {
                expected.push_back(any());
                list.push_back(expected.back());
            }
            break;
        case 1:
            expected[place] = any();
            list.set(place, expected[place]);
            break;
        case 2:
            expected.erase(expected.begin() + place);
            list.erase({qsizetype(place)});
            break;
        default: {
            std::vector<qsizetype> gone;
            const int share = random.bounded(1, 101);
            for (qsizetype at = 0; at < std::ssize(expected); ++at) {
                if (random.bounded(100) < share)
                    gone.push_back(at);
            }
            qsizetype at = 0;
            std::erase_if(expected, [&](const LetterEntry &) { return std::ranges::binary_search(gone, at++); });
            list.erase(gone);
        }
        }
    }

    std::vector<LetterEntry> m_entries;
};

QTEST_GUILESS_MAIN(EntryListTest)
#include "tst_entrylist.moc"
