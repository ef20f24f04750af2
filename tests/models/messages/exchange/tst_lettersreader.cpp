// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/letterswriter.h"

#include "lettersamples.h"
#include "support/scale.h"

#include <QBuffer>
#include <QTest>

#include <algorithm>
#include <cstring>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

//! Fails after so many bytes, and gives what it has in small pieces.
class FailingDevice final : public QIODevice
{
public:
    FailingDevice(QByteArray content, qint64 good)
        : m_content(std::move(content))
        , m_good(good)
    { }

protected:
    qint64 readData(char *data, qint64 most) override
    {
        const auto left = qMin(m_good, qint64(m_content.size())) - m_done;
        if (left == 0 && m_good < m_content.size()) {
            setErrorString(u"the disk is gone"_s);
            return -1;
        }
        const auto size = std::min({most, left, qint64(7)});
        memcpy(data, m_content.constData() + m_done, size_t(size));
        m_done += size;
        return size;
    }
    qint64 writeData(const char *, qint64 size) override
    {
        if (m_done >= m_good) {
            setErrorString(u"No space left on device"_s);
            return -1;
        }
        const auto taken = std::min({size, m_good - m_done, qint64(11)});
        m_done += taken;
        return taken;
    }

private:
    QByteArray m_content;
    qint64 m_good;
    qint64 m_done = 0;
};

std::vector<DeadLetter> three()
{
    return {test::fullLetter(), test::letterWith("\xff"), test::letterWith("{\"last\":true}")};
}

} // namespace

//! Export files as they are written and streamed. tst_lettersimport has the other formats.
class TestLettersReader : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aWholeFileInSmallPieces()
    {
        const auto file = test::fileOf(three());
        FailingDevice device(file, file.size());
        device.open(QIODevice::ReadOnly | QIODevice::Unbuffered);
        const auto reading = test::readAll(device);
        QVERIFY(reading.ending.isWhole() && !reading.fault);
        QCOMPARE(reading.head, test::sampleHead());
        QCOMPARE(reading.letters.size(), 3U);
        for (size_t i = 0; i < 3; ++i) {
            QCOMPARE(test::difference(reading.letters[i].letter, three()[i]), QString());
            QCOMPARE(reading.letters[i].line, qint64(i) + 2);
        }
    }

    void aCutFileIsNeverWhole()
    {
        const auto file = test::fileOf(three());
        for (qsizetype size = 0; size < file.size() - 1; size += 7) {
            const auto reading = test::readAll(file.first(size));
            QVERIFY2(reading.fault || reading.ending.cut, qPrintable(QString::number(size)));
            for (size_t i = 0; i < reading.letters.size(); ++i)
                QCOMPARE(test::difference(reading.letters[i].letter, three()[i]), QString());
        }
    }

    void goesOnAfterABadLine()
    {
        auto lines = test::fileOf(three()).split('\n');
        lines[1].replace("\"retries\":", "\"retries\":\"x\",\"old\":");
        lines[2].chop(1);
        const auto reading = test::readAll(lines.join('\n'));
        QCOMPARE(reading.letters.size(), 1U);
        QCOMPARE(reading.problems.size(), 2U);
        QCOMPARE(reading.problems[0].column,
                 QString::fromUtf8(lines[1]).toUcs4().size()
                     - QString::fromUtf8(lines[1].sliced(lines[1].indexOf("\"retries\""))).toUcs4().size() + 1);
        QCOMPARE(reading.problems[0].reason(), u"The field “retries” has an invalid value."_s);
        QCOMPARE(reading.problems[1].line, 3);
        QVERIFY(reading.ending.changed);
    }

    void aRecordPastTheLimitEndsTheReading()
    {
        QByteArray file = "{}\n\"" + QByteArray(qsizetype(8) * 1024 * 1024, 'x');
        QBuffer buffer(&file);
        buffer.open(QIODevice::ReadOnly);
        const auto reading = test::readAll(buffer, 2048);
        QVERIFY(reading.fault);
        QCOMPARE(reading.fault->where.sentence(), u"Line 2: The line is longer than the limit of 2 KiB."_s);
        QVERIFY(!buffer.atEnd());
    }

    void aDeviceThatFails()
    {
        const auto file = test::fileOf(three());
        for (const qint64 good : {qint64(0), qint64(20), qint64(file.size() / 2)}) {
            FailingDevice device(file, good);
            device.open(QIODevice::ReadOnly | QIODevice::Unbuffered);
            const auto reading = test::readAll(device);
            QVERIFY(reading.fault);
            QCOMPARE(reading.fault->code, u"file-not-read"_s);
            QVERIFY(reading.fault->where.reason().contains(u"the disk is gone"_s));
        }
    }

    void aFullDisk()
    {
        const auto file = test::fileOf(three());
        for (qint64 good = 0; good < file.size(); good += 37) {
            FailingDevice device({}, good);
            device.open(QIODevice::WriteOnly | QIODevice::Unbuffered);
            LettersWriter writer(device);
            auto done = writer.begin(test::sampleHead());
            for (const auto &letter : three())
                done = done ? writer.add(letter) : done;
            done = done ? writer.end() : done;
            QVERIFY(!done);
            QCOMPARE(done.error().code, u"file-not-written"_s);
            QCOMPARE(done.error().serverText, u"No space left on device"_s);
            QVERIFY(writer.bytes() <= good);
        }
    }

    void whatNoReaderTakesIsNotWritten()
    {
        QBuffer buffer;
        buffer.open(QIODevice::ReadWrite);
        LettersWriter writer(buffer, 2000);
        QVERIFY(writer.begin(test::sampleHead()));
        QCOMPARE(writer.add(test::letterWith(QByteArray(3000, 'x'))).error().code, u"letter-too-large"_s);
        QCOMPARE(writer.add(test::letterWith(QByteArray(400, '\x01'))).error().kind, ErrorKind::TooLarge);
        QVERIFY(writer.add(test::letterWith("small")));
        QVERIFY(writer.end());
        QCOMPARE(writer.letters(), 1);
        buffer.seek(0);
        const auto reading = test::readAll(buffer, 2000);
        QVERIFY(reading.ending.isWhole());
        QCOMPARE(reading.letters.size(), 1U);
    }

    void aVeryLargeLetter()
    {
        QByteArray payload(qsizetype(test::scaled(5, 50)) * 1024 * 1024, Qt::Uninitialized);
        for (qsizetype i = 0; i < payload.size(); ++i)
            payload[i] = i % 97 == 0 ? '"' : char('a' + i % 26);
        const auto reading = test::readAll(test::fileOf({test::letterWith(payload), test::letterWith("small")}));
        QVERIFY(reading.ending.isWhole());
        QCOMPARE(reading.letters.size(), 2U);
        QVERIFY(reading.letters[0].letter.payload.view() == payload);
    }
};

QTEST_GUILESS_MAIN(TestLettersReader)
#include "tst_lettersreader.moc"
