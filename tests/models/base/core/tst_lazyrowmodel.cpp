// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/lazyrowmodel.h"

#include <QAbstractItemModelTester>
#include <QCoroSignal>
#include <QRandomGenerator>
#include <QTest>

using namespace dlo;

//! Each row is its key times a factor. A read waits for answered().
class ProductModel final : public LazyRowModel<qint64>
{
    Q_OBJECT
public:
    ProductModel()
        : LazyRowModel(nullptr)
    { }
    using LazyRowModel::dropRows;
    using LazyRowModel::markOutdated;
    using LazyRowModel::setKeys;

    int columnCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : 1; }
    QVariant data(const QModelIndex &index, int role) const override
    {
        return role == Qt::DisplayRole && index.isValid() ? QVariant(keys().at(index.row())) : QVariant();
    }

    qint64 factor = 1;
    qsizetype keysRead = 0;

Q_SIGNALS:
    void answered();

private:
    QCoro::Task<std::vector<qint64>> read(QList<qint64> wanted) override
    {
        keysRead += wanted.size();
        std::vector<qint64> rows;
        for (const qint64 key : std::as_const(wanted))
            rows.push_back(key * factor);
        co_await qCoro(this, &ProductModel::answered);
        co_return rows;
    }
};

class LazyRowModelTest : public QObject
{
    Q_OBJECT

    static qint64 valueAfterAnswer(ProductModel &model)
    {
        Q_EMIT model.answered();
        return model.rowAt(0) ? *model.rowAt(0) : 0;
    }

private Q_SLOTS:
    void anyChangeOfKeysIsAnnounced()
    {
        QRandomGenerator random(86);
        ProductModel model;
        const QAbstractItemModelTester tester(&model);
        for (int round = 0; round < 600; ++round) {
            const bool keepsOrder = round < 300;
            QList<qint64> keys;
            for (qint64 key = 1; key <= 12; ++key) {
                if (random.bounded(3) > 0)
                    keys += key;
            }
            if (!keepsOrder)
                std::shuffle(keys.begin(), keys.end(), random);
            QList<std::pair<qint64, QPersistentModelIndex>> before;
            for (int row = 0; row < model.rowCount(); ++row)
                before.emplace_back(model.keys().at(row), model.index(row, 0));
            model.setKeys(keys);
            QCOMPARE(model.keys(), keys);
            for (const auto &[key, index] : std::as_const(before)) {
                QVERIFY(!index.isValid() || index.data() == key);
                QVERIFY(!keepsOrder || index.isValid() == keys.contains(key));
            }
        }
    }

    void onlyRequestedRowsAreRead()
    {
        ProductModel model;
        model.setKeys({7, 8, 9});
        QTRY_COMPARE(valueAfterAnswer(model), 7);
        QCOMPARE(model.keysRead, 1);
        model.factor = 2;
        model.markOutdated();
        QCOMPARE(*model.rowAt(0), 7);
        QTRY_COMPARE(valueAfterAnswer(model), 14);
    }

    void aReadFromBeforeADropIsNeverShown()
    {
        ProductModel model;
        model.setKeys({7});
        QVERIFY(!model.rowAt(0));
        QTRY_COMPARE(model.keysRead, 1);
        model.factor = 2;
        model.dropRows();
        QList<qint64> shown;
        connect(&model, &ProductModel::dataChanged, this, [&] { shown += model.rowAt(0) ? *model.rowAt(0) : 0; });
        QTRY_COMPARE(valueAfterAnswer(model), 14);
        QVERIFY(!shown.contains(7));
    }
};

QTEST_GUILESS_MAIN(LazyRowModelTest)
#include "tst_lazyrowmodel.moc"
