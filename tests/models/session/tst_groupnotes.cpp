// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/groupnotes.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThread>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestGroupNotes : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;

    QString file() const { return m_dir->filePath(u"data/notes.json"_s); }
    static GroupNoteId id(const QByteArray &key, const QString &connection = u"c"_s)
    {
        return {.connection = connection, .by = u"signature"_s, .key = key};
    }
    static GroupNotesFile::Notes of(const Result<GroupNotesFile::Notes> &outcome)
    {
        [&] { QVERIFY2(outcome, outcome ? "" : qPrintable(outcome.error().serverText)); }();
        return outcome.value_or(GroupNotesFile::Notes());
    }
    void writeFile(const QByteArray &bytes)
    {
        QVERIFY(QDir().mkpath(m_dir->filePath(u"data"_s)));
        QFile out(file());
        QVERIFY(out.open(QIODevice::WriteOnly));
        QCOMPARE(out.write(bytes), bytes.size());
    }
    QByteArray contents() const
    {
        QFile in(file());
        return in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
    }

private Q_SLOTS:
    void init() { m_dir = std::make_unique<QTemporaryDir>(); }

    void keepsAndRemoves()
    {
        const GroupNotesFile notes(file());
        QVERIFY(of(notes.read()).isEmpty());
        const QByteArray odd = "s\0\xff%/\"\n\xe2\x82\xac"_ba;
        of(notes.put(id("a"), {.text = u"one 💥 \"x\"\nline"_s}));
        of(notes.put(id(odd), {.text = u"odd"_s}));
        of(notes.put(id("a", u"other"_s), {.text = u"not the same"_s}));
        auto read = of(GroupNotesFile(file()).read());
        QCOMPARE(read.size(), 3);
        QCOMPARE(read.value(id("a")).text, u"one 💥 \"x\"\nline"_s);
        QCOMPARE(read.value(id(odd)).text, u"odd"_s);
        of(notes.put(id("a"), {.text = u"two"_s}));
        read = of(notes.put(id(odd), {}));
        QCOMPARE(read.size(), 2);
        QCOMPARE(read.value(id("a")).text, u"two"_s);
    }

    void writersLoseNothingOfEachOther()
    {
        constexpr int each = 25;
        std::vector<std::unique_ptr<QThread>> writers;
        for (int writer = 0; writer < 4; ++writer) {
            writers.emplace_back(QThread::create([this, writer] {
                const GroupNotesFile notes(file());
                for (int i = 0; i < each; ++i) {
                    const QByteArray key = QByteArray::number(writer) + "-" + QByteArray::number(i);
                    // On a slow disk a writer may not get the lock in time, which it reports.
                    const QDeadlineTimer deadline(test::tryTimeout());
                    while (!notes.put(id(key), {.text = QString::fromLatin1(key)}))
                        QVERIFY(!deadline.hasExpired());
                }
            }));
            writers.back()->start();
        }
        for (const auto &writer : writers)
            QVERIFY(writer->wait());
        const auto notes = of(GroupNotesFile(file()).read());
        QCOMPARE(notes.size(), 4 * each);
        for (const auto &[noteId, note] : notes.asKeyValueRange())
            QCOMPARE(note.text, QString::fromLatin1(noteId.key));
    }

    void twoWindowsSeeEachOther()
    {
        GroupNotes one(file());
        GroupNotes other(file());
        one.set(id("a"), {.text = u"of one"_s}, true);
        QCOMPARE(one.notes(u"c"_s, u"signature"_s).ofQueue(u"q"_s).value("a").text, u"of one"_s); // at once
        other.set(id("b"), {.text = u"of other"_s}, true);
        QTRY_COMPARE(of(GroupNotesFile(file()).read()).size(), 2);
        one.load();
        other.load();
        for (const GroupNotes *notes : {&one, &other}) {
            QTRY_COMPARE(notes->notes(u"c"_s, u"signature"_s).ofQueue(u"q"_s).size(), 2);
            QVERIFY(notes->notes(u"c"_s, u"queue"_s).isEmpty());
            QVERIFY(notes->notes(u"d"_s, u"signature"_s).isEmpty());
        }
        other.set(id("a"), {}, true);
        QVERIFY(!other.notes(u"c"_s, u"signature"_s).ofQueue(u"q"_s).contains("a"));
        QTRY_COMPARE(of(GroupNotesFile(file()).read()).size(), 1);
    }

    void seesWhatACommandHasWritten()
    {
        GroupNotes notes(file());
        of(GroupNotesFile(file()).put(id("a"), {.text = u"of a command"_s}));
        notes.reloadIfModified();
        QTRY_COMPARE(notes.notes(u"c"_s, u"signature"_s).ofQueue(u"q"_s).value("a").text, u"of a command"_s);
    }

    void isWrittenBeforeTheEnd()
    {
        {
            GroupNotes notes(file());
            for (int i = 0; i < 20; ++i)
                notes.set(id(QByteArray::number(i)), {.text = u"x"_s}, true);
        }
        QCOMPARE(of(GroupNotesFile(file()).read()).size(), 20);
    }

    void keepsNothingOfAConnectionThatIsForgotten()
    {
        {
            GroupNotes notes(file());
            notes.set(id("a"), {.text = u"x"_s}, false);
            QCOMPARE(notes.notes(u"c"_s, u"signature"_s).ofQueue(u"q"_s).value("a").text, u"x"_s);
        }
        QVERIFY(!QFile::exists(file()));
    }

    void leavesADamagedFileAlone_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("cut short") << R"({"version":1,"notes":[{"key")"_ba;
        QTest::newRow("something else") << "[1,2]"_ba;
        QTest::newRow("empty") << ""_ba;
        QTest::newRow("notes are none") << R"({"notes":7})"_ba;
        QTest::newRow("queue notes are none") << R"({"notes":[],"queueNotes":7})"_ba;
    }
    void leavesADamagedFileAlone()
    {
        QFETCH(QByteArray, bytes);
        writeFile(bytes);
        GroupNotes notes(file());
        QSignalSpy failed(&notes, &GroupNotes::failed);
        notes.set(id("a"), {.text = u"x"_s}, true);
        QTRY_COMPARE(failed.size(), 1);
        const auto error = failed.first().first().value<Error>();
        QCOMPARE(error.code, u"notes-unreadable"_s);
        QVERIFY(error.serverText.contains(bytes.isEmpty() ? file() : u"line 1, column"_s));
        QCOMPARE(contents(), bytes);
        QCOMPARE(notes.notes(u"c"_s, u"signature"_s).ofQueue(u"q"_s).value("a").text, u"x"_s);
    }

    void leavesWhatANewerVersionWrote()
    {
        writeFile(R"({"version":9,"more":1,"notes":[{"connection":"c","by":"signature","key":"a","note":"x","stars":5},
                     {"what":"else"}]})");
        const GroupNotesFile notes(file());
        of(notes.put(id("a"), {.text = u"y"_s}));
        const QJsonObject document = QJsonDocument::fromJson(contents()).object();
        QCOMPARE(document["version"_L1].toInt(), 9);
        QCOMPARE(document["more"_L1].toInt(), 1);
        const QJsonArray entries = document["notes"_L1].toArray();
        QCOMPARE(entries.size(), 2);
        QCOMPARE(entries[0].toObject()["what"_L1].toString(), u"else"_s);
        QCOMPARE(entries[1].toObject()["stars"_L1].toInt(), 5);
        QCOMPARE(entries[1].toObject()["note"_L1].toString(), u"y"_s);
    }

    void tellsThatItCannotBeWrittenAndTriesAgain()
    {
        // Where the folder should be there is a file: nothing can be written, whoever runs this.
        QFile inTheWay(m_dir->filePath(u"data"_s));
        QVERIFY(inTheWay.open(QIODevice::WriteOnly));
        inTheWay.close();
        GroupNotes notes(file());
        QSignalSpy failed(&notes, &GroupNotes::failed);
        notes.set(id("a"), {.text = u"x"_s}, true);
        QTRY_COMPARE(failed.size(), 1);
        QCOMPARE(failed.first().first().value<Error>().code, u"notes-not-saved"_s);
        QCOMPARE(notes.notes(u"c"_s, u"signature"_s).ofQueue(u"q"_s).value("a").text, u"x"_s);
        QVERIFY(inTheWay.remove());
        notes.set(id("b"), {.text = u"y"_s}, true);
        QTRY_COMPARE(of(GroupNotesFile(file()).read()).size(), 2);
    }

    void addsToAFileOfTheLastRelease()
    {
        writeFile(
            R"({"notes":[{"by":"signature","connection":"c","key":"tversion %3Cn%3E","note":"old"}],"version":1})");
        const GroupNotesFile notes(file());
        QCOMPARE(of(notes.read()).value(id("tversion <n>")), CauseNote{.text = u"old"_s});
        const CauseNote withoutText{.status = CauseStatus::FixReady, .owner = u"Ana"_s, .ticket = u"PAY-7"_s};
        of(notes.put(id("b"), withoutText));
        const GroupNotesFile::Notes expected{{id("tversion <n>"), {.text = u"old"_s}}, {id("b"), withoutText}};
        QCOMPARE(of(notes.read()), expected);
        QCOMPARE(QJsonDocument::fromJson(contents())["version"_L1].toInt(), 1); // that release can still read it
    }

    void removingAnUntiedNoteKeepsTheTiedOnes()
    {
        GroupNotes notes(file());
        const auto shown = [&notes] { return notes.notes(u"c"_s, u"signature"_s); };
        notes.set(id("a"), {.text = u"old"_s}, false);
        notes.set({u"c"_s, u"signature"_s, "a", u"imported"_s}, {.text = u"old"_s, .isUntied = true}, false);
        notes.set({u"c"_s, u"signature"_s, "a", u"tied"_s}, {.text = u"old"_s}, false);
        const NoteEdit edit{.notes = {{u"edited"_s, {.text = u"new"_s}}}, .removesUntied = true};
        for (const auto &[changed, note] : shown().changesFor(id("a"), edit, {}))
            notes.set(changed, note, false);
        const NotesByQueue expected{
            {u"edited"_s, {.text = u"new"_s}}, {u"imported"_s, {}}, {u"other"_s, {}}, {u"tied"_s, {.text = u"old"_s}}};
        QCOMPARE(shown().ofCause("a", {expected.keyBegin(), expected.keyEnd()}), expected);
    }

    void storedNamesNeverChange()
    {
        QStringList names;
        for (const CauseStatus status : causeStatuses) {
            names.append(storedName(status));
            const CauseNote note{.text = u"a"_s, .status = status, .owner = u"b"_s, .ticket = u"c"_s};
            QCOMPARE(CauseNote::fromJson(note.toJson()), note);
        }
        QCOMPARE(names.join(u' '), u"none investigating fix-ready resolved wont-fix"_s);
        QVERIFY(CauseNote().toJson().isEmpty());
    }

    void keepsAStatusFromANewerRelease()
    {
        QJsonObject object{{u"status"_s, u"parked"_s}, {u"owner"_s, 7}};
        QVERIFY(CauseNote::fromJson(object).isEmpty());
        CauseNote{.text = u"x"_s}.writeTo(object);
        QCOMPARE(object, (QJsonObject{{u"status"_s, u"parked"_s}, {u"note"_s, u"x"_s}}));
        CauseNote{.status = CauseStatus::Resolved}.writeTo(object);
        QCOMPARE(object, (QJsonObject{{u"status"_s, u"resolved"_s}}));
        CauseNote().writeTo(object);
        QVERIFY(object.isEmpty());
    }

    void onlyAWebAddressIsALink()
    {
        for (const QString &ticket : {u"https://jira.example.com/browse/PAY-7?a=b#c"_s, u"HTTP://tickets:8080/7"_s})
            QVERIFY2(CauseNote{.ticket = ticket}.ticketUrl(), qPrintable(ticket));
        for (const QString &ticket :
             {QString(), u"PAY-7"_s, u"file:///tmp/a"_s, u"javascript:void(0)"_s, u"dlo://a/b"_s, u"https:"_s,
              u"//example.com"_s, u"https://jira.example.com@other.example/"_s, u"https://example.com/a b"_s})
            QVERIFY2(!CauseNote{.ticket = ticket}.ticketUrl(), qPrintable(ticket));
    }

    void cutsALongNote()
    {
        const GroupNotesFile notes(file());
        of(notes.put(id("a"), {.text = u"x"_s.repeated(5000)}));
        QCOMPARE(of(notes.read()).value(id("a")).text.size(), CauseNote::longestText);
    }
};

QTEST_GUILESS_MAIN(TestGroupNotes)
#include "tst_groupnotes.moc"
