// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/scale.h"

#include "models/payload/fix/changes.h"

#include "triage/repair/editreadings.h"
#include "triage/repair/guardeddiff.h"
#include "payload/fix/fixsummary.h"
#include "base/json/jsonindex.h"
#include "models/payload/document/jsongenerator.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using test::requoted;

namespace {

std::expected<Change, NoFix> patchBetween(const QByteArray &original, const QByteArray &edited)
{
    return guardedDiff(JsonIndex::of(original).value(), JsonIndex::of(edited).value())
        .transform([](const QByteArray &patch) { return test::made<step::Patch>(patch).value(); });
}

std::vector<FixOperation> summariseFix(const Change &fix)
{
    return summarisePatch(std::get<step::Patch>(fix.specification().steps.front()));
}

std::expected<Change, NoFix> fixFor(const QByteArray &original, const QByteArray &edited)
{
    return patchBetween(requoted(original), requoted(edited));
}

QString summaryText(const Change &fix)
{
    constexpr std::array signs{u'~', u'+', u'-', u'>', u'=', u'*', u'x'};
    QStringList lines;
    for (const FixOperation &step : summariseFix(fix)) {
        QStringList parts{QChar(signs[size_t(step.kind)]) + step.path, step.oldValue, step.newValue, step.newPath};
        parts.removeAll(QString());
        lines << parts.join(u' ');
    }
    return lines.join(u"; ").replace(u'"', u'\'');
}

//! Replaces, renames, inserts or removes one child of a random container.
QByteArray withRandomEdit(const QByteArray &text, test::JsonGenerator &random, int serial)
{
    using Token = JsonIndex::Token;
    const JsonIndex index = JsonIndex::of(text).value();
    std::vector<std::pair<Token, Token>> children;
    for (Token token = 0; token < index.count(); ++token) {
        if (index.isContainer(token)) {
            index.forEach(token, [&](Token name, Token value) {
                children.emplace_back(name, value);
                return true;
            });
        }
    }
    if (children.empty())
        return text;
    const auto [name, value] = children[size_t(random.below(int(children.size())))];
    const auto with = [&](qsizetype from, qsizetype to, const QByteArray &part) {
        return QByteArray(text).replace(from, to - from, part);
    };
    const QByteArray newName = "\"n~/" + QByteArray::number(serial) + '"';
    const QByteArray newValue
        = random.below(3) == 0 ? random.document(test::JsonGenerator::Spacing::Minified) : random.number();
    const Token next = index.last(value) + 1;
    const int edit = random.below(4);
    if (edit == 0 && name != value)
        return with(index.begin(name), index.end(name), newName);
    if (edit == 1) {
        const QByteArray member = name == value ? newValue : QByteArray(newName + ':' + newValue);
        return with(index.begin(name), index.begin(name), member + ',');
    }
    if (edit == 2 && index.kind(next) == JsonTokenKind::Comma)
        return with(index.begin(name), index.end(next), {});
    return with(index.begin(value), index.end(next - 1), newValue);
}

} // namespace

class GuardedDiffTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void repeatsTheEdit_data();
    void repeatsTheEdit();
    void onOtherMessages_data();
    void onOtherMessages();
    void reasons_data();
    void reasons();
    void reorderingIsLeftOut();
    void summaryCutsLongValues();
    void summaryIsOnlyForGuardedPatches();
    void randomEditsAreReproduced();
    void randomValueEditsKeepEveryOtherByte();
};

void GuardedDiffTest::repeatsTheEdit_data()
{
    QTest::addColumn<QByteArray>("original");
    QTest::addColumn<QByteArray>("edited");
    QTest::addColumn<QString>("summary");
    const auto row = [](const char *name, const QByteArray &original, const QByteArray &edited, const char *summary) {
        QTest::newRow(name) << original << edited << QString::fromUtf8(summary);
    };
    row("value", "{'id':1, 'version' : 7}", "{'id':1, 'version' : 3}", "~/version 7 3");
    row("nested", "{'a':{'b':[1,{'c':null}]}}", "{'a':{'b':[1,{'c':'x'}]}}", "~/a/b/1/c null 'x'");
    row("type", "{'a':[1]}", "{'a':{'b':1}}", "~/a [1] {'b':1}");
    row("exact numbers", "{'a':12345678901234567890,'p':1.10}", "{'a':12345678901234567891,'p':1.10}",
        "~/a 12345678901234567890 12345678901234567891");
    row("respelled number", "{'a':1.0}", "{'a':1}", "~/a 1.0 1");
    row("escaped pointer", "{'a/b':{'~':1,'':2,'-':3}}", "{'a/b':{'~':4,'':5,'-':6}}",
        "~/a~1b/~0 1 4; ~/a~1b/ 2 5; ~/a~1b/- 3 6");
    row("escaped name", "{'caf\\u00e9\\n':1}", "{'caf\\u00e9\\n':2}", "~/caf\xc3\xa9\n 1 2");
    row("lone surrogate", "{'\\ud800':1,'\\ud801':1}", "{'\\ud800':1,'\\ud801':2}", "~/\ufffd\ufffd\ufffd 1 2");
    row("added last", "{'a':1}", "{'a':1,'b':1.50}", "+/b 1.50");
    row("added between", "{\n  'a': 1,\n  'z': 2\n}", "{\n  'a': 1,\n  'b': 3,\n  'c': 4,\n  'z': 2\n}",
        "+/b 3; +/c 4");
    row("added to empty", "{}", "{'a':null}", "+/a null");
    row("removed", "{'a':1,'b':[2],'c':3}", "{'a':1,'c':3}", "-/b [2]");
    row("renamed", "{'a':1, 'user_id' : [ 2 ],'c':3}", "{'a':1, 'userId' : [ 2 ],'c':3}", ">/user_id /userId");
    row("renamed and changed", "{'a':1,'c':3}", "{'b':2,'c':3}", "-/a 1; +/b 2");
    row("same value elsewhere", "{'debug':true,'c':3}", "{'c':3,'valid':true}", "-/debug true; +/valid true");
    row("ambiguous rename", "{'a':0,'b':0}", "{'x':0,'y':0}", "-/a 0; -/b 0; +/x 0; +/y 0");
    row("several", "{'v':7,'x':1,'o':'k'}", "{'v':3,'n':2,'p':'k'}", "~/v 7 3; -/x 1; >/o /p; +/n 2");
    row("element", "[1,2,3]", "[1,5,3]", "~/1 2 5");
    row("elements removed", "{'a':[1,2,3,4]}", "{'a':[1,3]}", "-/a/3 4; -/a/1 2");
    row("elements inserted", "{'a':[1,4]}", "{'a':[1,2,3,4]}", "=/a [1,4]; +/a/1 2; +/a/2 3");
    row("appended to the root", "[]", "[1]", "= []; +/0 1");
    row("removed and changed", "[{'k':1},{'k':2}]", "[{'k':3}]", "= [{'k':1},{'k':2}]; ~/0/k 1 3; -/1 {'k':2}");
    row("duplicates untouched", "{'d':1,'d':2,'v':7}", "{'d':1,'d':2,'v':3}", "~/v 7 3");
}

void GuardedDiffTest::repeatsTheEdit()
{
    QFETCH(const QByteArray, original);
    QFETCH(const QByteArray, edited);
    QFETCH(const QString, summary);
    const auto fix = fixFor(original, edited);
    QCOMPARE(fix ? -1 : int(fix.error()), -1);
    QCOMPARE(test::outcome(fix->apply(requoted(original))), requoted(edited));
    QCOMPARE(summaryText(*fix), summary);
    QVERIFY(Change::fromJson(fix->toJson()).value() == *fix);
}

void GuardedDiffTest::onOtherMessages_data()
{
    using Code = Refusal::Code;
    QTest::addColumn<QByteArray>("original");
    QTest::addColumn<QByteArray>("edited");
    QTest::addColumn<QByteArray>("other");
    QTest::addColumn<QByteArray>("outcome");
    QByteArray original;
    QByteArray edited;
    const auto edit = [&](const QByteArray &from, const QByteArray &to) {
        original = from;
        edited = to;
    };
    const auto gives = [&](const QByteArray &other, const QByteArray &outcome) {
        QTest::newRow(QByteArray(edited + " on " + other).constData()) << original << edited << other << outcome;
    };
    const auto refuses = [&](const QByteArray &other, Code code, const QByteArray &pointer) {
        gives(other, test::refused(code) + pointer);
    };
    edit("{'id':1,'version':7}", "{'id':1,'version':3}");
    gives("{ 'version' :7 ,'id':2,'p':1.10,'t':'\\u00e9'}", "{ 'version' :3 ,'id':2,'p':1.10,'t':'\\u00e9'}");
    gives("{'version':7.0}", "{'version':3}");
    refuses("{'version':8}", Code::TestFailed, "/version");
    refuses("{'version':'7'}", Code::TestFailed, "/version");
    refuses("{'version':7.000000000000000000001}", Code::TestFailed, "/version");
    refuses("{'id':2}", Code::PathNotFound, "/version");
    refuses("{'version':7,'version':7}", Code::Ambiguous, "/version");
    refuses("version 7", Code::NotJson, "");
    edit("{'a':1,'z':2}", "{'a':1,'currency':'EUR','z':2}");
    gives("{'z':5}", "{'currency':'EUR','z':5}");
    gives("{'y':5}", "{'y':5,'currency':'EUR'}");
    refuses("{'currency':'USD'}", Code::AlreadyExists, "/currency");
    refuses("{'currency':null}", Code::AlreadyExists, "/currency");
    refuses("{'\\u0063urrency':1}", Code::AlreadyExists, "/currency");
    edit("{'a':{}}", "{'a':{'0':1}}");
    refuses("{'a':[]}", Code::PathNotFound, "/a/0");
    edit("{'a':1,'debug':true}", "{'a':1}");
    gives("{'debug':true,'a':2}", "{'a':2}");
    refuses("{'debug':false}", Code::TestFailed, "/debug");
    edit("{'user_id':1}", "{'userId':1}");
    gives("{'user_id':2.50,'z':1}", "{'userId':2.50,'z':1}");
    refuses("{'user_id':2,'userId':3}", Code::AlreadyExists, "/userId");
    refuses("{'z':1}", Code::PathNotFound, "/user_id");
    edit("{'a':1,'b':2}", "{'a':5,'b':6}");
    refuses("{'a':1,'b':3}", Code::TestFailed, "/b");
    edit("{'t':['a','b']}", "{'t':['a']}");
    gives("{'t':['x','b','y']}", "{'t':['x','y']}");
    refuses("{'t':['b','a']}", Code::TestFailed, "/t/1");
    edit("{'t':['a']}", "{'t':['a','b']}");
    gives("{'id':2,'t':['a']}", "{'id':2,'t':['a','b']}");
    refuses("{'t':['a','b']}", Code::TestFailed, "/t");
    edit("{'t':[{'s':'A','n':1},{'s':'B','n':1}]}", "{'t':[{'s':'B','n':1},{'s':'A','n':1}]}");
    refuses("{'t':[{'s':'A','n':5},{'s':'B','n':1}]}", Code::TestFailed, "/t");
}

void GuardedDiffTest::onOtherMessages()
{
    QFETCH(const QByteArray, original);
    QFETCH(const QByteArray, edited);
    QFETCH(const QByteArray, other);
    QFETCH(const QByteArray, outcome);
    const auto changed = fixFor(original, edited).value().apply(requoted(other));
    const QByteArray pointer = changed ? QByteArray() : changed.error().pointer.toUtf8();
    QCOMPARE(QByteArray(test::outcome(changed) + pointer), requoted(outcome));
}

void GuardedDiffTest::reasons_data()
{
    QTest::addColumn<QByteArray>("original");
    QTest::addColumn<QByteArray>("edited");
    QTest::addColumn<int>("reason");
    const auto row = [](const char *name, const QByteArray &original, const QByteArray &edited, NoFix reason) {
        QTest::newRow(name) << original << edited << int(reason);
    };
    const auto nested
        = [](const QByteArray &inner) -> QByteArray { return QByteArray(5'000, '[') + inner + QByteArray(5'000, ']'); };
    const auto many = [](const QByteArray &element) -> QByteArray { return '[' + element.repeated(6'000) + "0]"; };
    row("unchanged", "{'a':1}", "{'a':1}", NoFix::Unchanged);
    row("white space", "{'a':1}", "{ 'a': 1 }\r\n", NoFix::FormattingOnly);
    row("white space around a scalar", "1", " 1", NoFix::FormattingOnly);
    row("order", "{'a':1,'b':2}", "{'b':2,'a':1}", NoFix::FormattingOnly);
    row("text", "version=7", "version=3", NoFix::OriginalNotJson);
    row("empty", "", "{}", NoFix::OriginalNotJson);
    row("broken", "{'a':1}", "{'a':}", NoFix::EditedNotJson);
    row("scalar", "7", "3", NoFix::WholeValue);
    row("other type", "{'a':1}", "[{'a':2}]", NoFix::WholeValue);
    row("duplicate changed", "{'a':1,'a':2}", "{'a':1,'a':3}", NoFix::DuplicateName);
    row("duplicate removed", "{'a':1,'a':2}", "{'a':1}", NoFix::DuplicateName);
    row("duplicate added", "{'a':1}", "{'a':1,'\\u0061':2}", NoFix::DuplicateName);
    row("duplicate in a guard", "{'x':{'a':1,'a':2}}", "{'x':null}", NoFix::DuplicateName);
    row("deep", nested("1"), nested("2"), NoFix::TooLarge);
    row("many operations", many("1,"), many("2,"), NoFix::TooLarge);
}

void GuardedDiffTest::reasons()
{
    QFETCH(const QByteArray, original);
    QFETCH(const QByteArray, edited);
    QFETCH(const int, reason);
    const auto fix = readEdit({.original = requoted(original), .edited = requoted(edited)});
    QCOMPARE(fix ? -1 : int(fix.error().reason), reason);
}

void GuardedDiffTest::reorderingIsLeftOut()
{
    const auto fix = fixFor("{'a':1,'v':7}", "{\n  'v': 3,\n  'a': 1\n}");
    QCOMPARE(summaryText(fix.value()), u"~/v 7 3"_s);
    QCOMPARE(test::outcome(fix->apply(requoted("{'a':1,'v':7}"))), requoted("{'a':1,'v':3}"));
}

void GuardedDiffTest::summaryCutsLongValues()
{
    const QByteArray faces = QByteArray("\xf0\x9f\x98\x80").repeated(300);
    for (const QByteArray &text : {faces, QByteArray('x' + faces)}) {
        const QString shown = summariseFix(fixFor("{'a':'" + text + "'}", "{'a':1}").value()).at(0).oldValue;
        QVERIFY(shown.size() <= FixOperation::longestValue);
        QVERIFY(shown.endsWith(QChar(0x2026)));
        QVERIFY(shown.isValidUtf16());
    }
}

void GuardedDiffTest::summaryIsOnlyForGuardedPatches()
{
    for (const char *patch : {"[{'op':'replace','path':'/a','value':1}]", "[{'op':'add','path':'/a','value':1}]",
                              "[{'op':'test','path':'/b','value':1},{'op':'replace','path':'/a','value':2}]",
                              "[{'op':'create','path':'/b','value':1},{'op':'move','from':'/a','path':'/c'}]"})
        QVERIFY2(summariseFix(test::made<step::Patch>(requoted(patch)).value()).empty(), patch);
}

void GuardedDiffTest::randomEditsAreReproduced()
{
    constexpr int documents = test::JsonGenerator::documents / 4;
    test::JsonGenerator random(18);
    int derived = 0;
    for (int round = 0; round < documents; ++round) {
        const QByteArray original = random.document(test::JsonGenerator::Spacing(random.below(5)));
        QByteArray edited = original;
        for (int serial = random.below(4); serial >= 0; --serial)
            edited = withRandomEdit(edited, random, serial);
        const QByteArray context = original + "\n" + edited;
        const auto fixes = readEdit({.original = original, .edited = edited});
        auto fix = fixes ? std::expected<Change, NoFix>(fixes->front()) : std::unexpected(fixes.error().reason);
        if (!fix && fix.error() == NoFix::IndividualValue) // as most random numbers are
            fix = patchBetween(original, edited).and_then([&](const Change &patch) -> std::expected<Change, NoFix> {
                if (test::outcome(patch.apply(original)) == test::refused(Refusal::Code::Ambiguous))
                    return std::unexpected(NoFix::DuplicateName);
                return patch;
            });
        if (!fix) {
            const bool isSame = jsontext::minify(original).value() == jsontext::minify(edited).value();
            QVERIFY2(isSame || fix.error() == NoFix::DuplicateName, context.constData());
            continue;
        }
        ++derived;
        const QByteArray result = Change::fromJson(fix->toJson()).value().apply(original).value().bytes;
        if (jsontext::minify(result).value() == jsontext::minify(edited).value())
            continue;
        // Elements that were compared by position can differ in the order and spelling of their names.
        const QByteArray equalsEdit = requoted("[{'op':'test','path':'','value':") + edited + "}]";
        QVERIFY2(test::patched(equalsEdit, result), context.constData());
    }
    QCOMPARE_GT(derived, documents / 2);
}

void GuardedDiffTest::randomValueEditsKeepEveryOtherByte()
{
    constexpr int documents = test::JsonGenerator::documents / 4;
    test::JsonGenerator random(19);
    int derived = 0;
    for (int round = 0; round < documents; ++round) {
        const QByteArray original = random.document();
        const JsonIndex index = JsonIndex::of(original).value();
        QByteArray edited = original;
        for (auto token = index.count() - 1; token > 0; --token) {
            if (index.beginsValue(token) && !index.isContainer(token) && random.below(3) == 0)
                edited.replace(index.begin(token), index.token(token).size(), QByteArray::number(token) + ".250e-7");
        }
        const auto fix = patchBetween(original, edited);
        if (!fix) {
            QVERIFY2(original == edited || fix.error() == NoFix::DuplicateName, edited.constData());
            continue;
        }
        ++derived;
        QCOMPARE(test::outcome(fix->apply(original)), edited);
        QVERIFY2(!fix->apply(edited), edited.constData()); // a fixed message is not fixed twice
    }
    QCOMPARE_GT(derived, documents / 3);
}

QTEST_GUILESS_MAIN(GuardedDiffTest)
#include "tst_guardeddiff.moc"
