// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/userfile.h"
#include "support/savedforms.h"

#include <QBuffer>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

//! Gives one byte at a time, so that pieces end inside marks, characters and CRLF.
class Trickle : public QBuffer
{
protected:
    qint64 readData(char *data, qint64 most) override { return QBuffer::readData(data, std::min<qint64>(most, 1)); }
};

QString outcomeOf(const std::expected<QByteArray, FileFault> &read)
{
    return read ? u"read"_s : read.error().code() + u' ' + read.error().sentence();
}

} // namespace

class TestUserFile : public QObject
{
    Q_OBJECT

    //! An inner byte order mark, a lone CR and an escaped one are content.
    const QByteArray m_text = u"{\"a\":\"Größe 日本 \U0001F600 \uFEFF\\r\\n\"}\n\n x\ry\nlast"_s.toUtf8();

private Q_SLOTS:
    void everyFormGivesTheCleanText_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        for (const auto &form : test::savedForms(m_text))
            QTest::newRow(form.name.constData()) << form.bytes;
        QTest::newRow("two marks") << "\xFF\xFE"_ba.append(test::fromPowerShell(m_text));
    }
    void everyFormGivesTheCleanText()
    {
        QFETCH(const QByteArray, bytes);
        QCOMPARE(userfile::decode(bytes, {.limit = m_text.size()}).value_or("refused"), m_text);
        QCOMPARE(userfile::decode(bytes, {.limit = m_text.size() - 1}).error().cause, FileFault::Cause::TooLarge);

        Trickle device;
        device.setData(bytes);
        QVERIFY(device.open(QIODevice::ReadOnly | QIODevice::Unbuffered));
        userfile::TextReader reader(device);
        QByteArray text;
        for (auto piece = reader.next(); !piece.isEmpty(); piece = reader.next())
            text += piece;
        QCOMPARE(text, m_text);
        QVERIFY(!reader.fault());
    }

    void faultsHaveTheirPosition_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("said");
        const auto row = [](const char *name, const QByteArray &bytes, const char *said) {
            QTest::newRow(name) << bytes << QString::fromUtf8(said);
        };
        const QByteArray wide = test::fromPowerShell(u"a\n\U0001F600b"_s.toUtf8());
        const char *brokenWide = "file-encoding \"f\", line 2, column 3: The file begins as UTF-16";
        row("Windows-1252", "a\r\n\xC3\xA4 caf\xE9 x",
            "file-encoding \"f\", line 2, column 6: The text is not valid UTF-8");
        row("cut character", "ab\xE6\x97", "file-encoding \"f\", line 1, column 3: The text is not valid UTF-8");
        row("odd byte", wide + 'c', brokenWide);
        row("cut pair", wide + "\x3D\xD8", brokenWide);
        row("half a pair", wide + "\x3D\xD8x\0"_ba, brokenWide);
        row("other half", wide + "\x00\xDEx\0"_ba, brokenWide);
        row("beyond Unicode", "a\0\0\0\0\0\x11\0"_ba,
            "file-encoding \"f\", line 1, column 2: The file begins as UTF-32");
        row("nothing", "", "file-empty \"f\": The file is empty.");
        row("a mark", "\xFF\xFE", "file-empty");
        row("white space", "\xEF\xBB\xBF \r\n", "file-empty");
        row("large", QByteArray(1025, 'x'), "file-too-large \"f\": The input is larger than the limit of 1 KiB.");
    }
    void faultsHaveTheirPosition()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, said);
        QCOMPARE(outcomeOf(userfile::decode(bytes, {.limit = 1024}, u"f"_s)).left(said.size()), said);
    }

    //! Qt's decoder takes any bytes for Windows-1252.
    void onlyWesternTextIsWindows1252()
    {
        const auto read = [](const QByteArray &bytes) {
            return userfile::decode(bytes, {.limit = 99, .isFromSpreadsheet = true}).value_or("refused");
        };
        QCOMPARE(read("M\xFCller;5 \x80;\x84\x8Akoda\x93"), u"Müller;5 €;„Škoda“"_s.toUtf8());
        QCOMPARE(read("\xCF\xF0\xE8\xE2\xE5\xF2"), "refused"); // Windows-1251
        QCOMPARE(read("M\x81ller"), "refused"); // Excel's "CSV (MS-DOS)"
        QCOMPARE(read("M\xC3\xBCller \xE4"), "refused"); // UTF-8 with one other byte
    }

    void kindsOfFiles()
    {
        const QTemporaryDir folder;
        const auto causeOf = [](const QString &file) { return userfile::read(file, {.limit = 9}).error().cause; };
        QCOMPARE(causeOf(folder.path()), FileFault::Cause::Folder);
        QCOMPARE(causeOf(folder.filePath(u"none"_s)), FileFault::Cause::Missing);
        QCOMPARE(causeOf({}), FileFault::Cause::Missing);
#ifdef Q_OS_UNIX
        const QString pipe = folder.filePath(u"pipe"_s);
        QCOMPARE(::mkfifo(QFile::encodeName(pipe).constData(), 0600), 0);
        QCOMPARE(causeOf(pipe), FileFault::Cause::NotRegular); // without waiting for a writer

        const userfile::Options any{.limit = 1 << 20, .source = userfile::Source::Any, .mayBeEmpty = true};
        QCOMPARE(outcomeOf(userfile::read(u"/dev/null"_s, any)), u"read"_s);
        QCOMPARE(userfile::read(u"/dev/zero"_s, any).error().cause, FileFault::Cause::TooLarge);
        QCOMPARE(userfile::readBytes(u"/dev/zero"_s, any).error().cause, FileFault::Cause::TooLarge);
#endif
    }

    void sentences()
    {
        QCOMPARE(FileFault::at(u"-"_s, "a\n\xC3\xA4x", 4, u"Why."_s).sentence(),
                 u"Standard input, line 2, column 2: Why."_s);
        QCOMPARE(FileFault::at({}, "ab", 9, u"Why."_s).sentence(), u"Line 1, column 3: Why."_s);
        QCOMPARE(FileFault::at({}, "\nab", 0, u"Why."_s).sentence(), u"Line 1, column 1: Why."_s);
        QCOMPARE(FileFault::at(u"%1"_s, "ab", -1, u"%2"_s).sentence(), u"\"%1\": %2"_s);
    }
};

QTEST_GUILESS_MAIN(TestUserFile)
#include "tst_userfile.moc"
