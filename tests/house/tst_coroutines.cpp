// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

//! The full expressions of a source in the project's format. A lambda's body is not part of the expression around it.
QStringList expressionsOf(QString source)
{
    static const QRegularExpression commentOrLiteral(
        u"(?s)//[^\\n]*|/\\*.*?\\*/|R\"(\\w*)\\(.*?\\)\\1\"|\"(?:\\\\.|[^\"\\\\\\n])*\"|'(?:\\\\.|[^'\\\\\\n])'"_s);
    static const QRegularExpression control(uR"(^\s*(else\s+)?(if|while|for|switch)\b)"_s);
    source.remove(commentOrLiteral);

    QStringList expressions;
    QStringList open{QString()}; // one for each enclosing block
    QList<bool> isBlock; // one for each enclosing brace
    const auto end = [&] { expressions += std::exchange(open.last(), {}); };
    for (qsizetype i = 0; i < source.size(); ++i) {
        const QChar c = source.at(i);
        const bool isBeforeSpace = i + 1 < source.size() && source.at(i + 1).isSpace();
        if (c == u'{') {
            const QString before = open.last().trimmed();
            const bool isList = before.endsWith(u'=') || before.endsWith(u',') || before.endsWith("return"_L1);
            isBlock += i > 0 && source.at(i - 1).isSpace() && isBeforeSpace && !isList;
            if (isBlock.last())
                open += QString();
        } else if (c == u'}' && !isBlock.isEmpty() && isBlock.takeLast()) {
            end();
            open.removeLast();
            if (isBeforeSpace)
                end();
        } else if (c == u';') {
            end();
        } else {
            QString &text = open.last() += c;
            if (c != u')')
                continue;
            const qsizetype depth = text.count(u'(') - text.count(u')');
            if (depth < 0 || (depth == 0 && text.contains(control)))
                end();
        }
    }
    return expressions;
}

QStringList conditionalAwaits(const QString &source)
{
    static const QRegularExpression conditional(uR"(\s(&&|\|\||\?)\s)"_s);
    return expressionsOf(source).filter(u"co_await"_s).filter(conditional);
}

} // namespace

class CoroutinesTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void conditionalAwaitsAreRecognised_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<int>("count");
        QTest::newRow("right operand") << u"if (a && !co_await f())\n    g();"_s << 1;
        QTest::newRow("left operand") << u"while (co_await f()\n    || g().isEmpty()) {\n}"_s << 1;
        QTest::newRow("argument") << u"co_await f(p ? p->name() : QString());"_s << 1;
        QTest::newRow("initialiser list") << u"co_await f(1, {\n    .a = b || c});"_s << 1;
        QTest::newRow("capture") << u"co_await f([a = b ? c : d] { g(); });"_s << 1;
        QTest::newRow("after a lambda") << u"co_await f([] { g(); }, a && b);"_s << 1;
        QTest::newRow("in a lambda") << u"f([]() -> Task<> { co_await g(a || b); });"_s << 1;
        QTest::newRow("lambda's body") << u"co_await f([] { return a && b; });"_s << 0;
        QTest::newRow("controlled statement") << u"if (a && b(c))\n    co_await f();"_s << 0;
        QTest::newRow("init-statement") << u"if (auto a = co_await f(); a && b)\n    g();"_s << 0;
        QTest::newRow("reference") << u"auto &&a = co_await f();"_s << 0;
        QTest::newRow("text") << u"co_await f(\"a && b\"); /* c ? d */"_s << 0;
    }

    void conditionalAwaitsAreRecognised()
    {
        QFETCH(QString, source);
        QFETCH(int, count);
        QCOMPARE(conditionalAwaits(source).size(), count);
    }

    //! In an expression that awaits, GCC 16 evaluates the temporaries and awaits of operands that it must skip.
    void noExpressionBothAwaitsAndBranches()
    {
        int coroutineFiles = 0;
        QStringList found;
        for (const auto &top : {u"/app"_s, u"/models"_s, u"/views"_s, u"/tests"_s}) {
            QDirIterator it(QStringLiteral(DLO_SOURCE_DIR) + top, {u"*.h"_s, u"*.cpp"_s}, QDir::Files,
                            QDirIterator::Subdirectories);
            while (it.hasNext()) {
                QFile file(it.next());
                QVERIFY(file.open(QIODevice::ReadOnly));
                const QString source = QString::fromUtf8(file.readAll());
                if (!source.contains("co_await"_L1))
                    continue;
                ++coroutineFiles;
                for (const QString &expression : conditionalAwaits(source))
                    found += it.fileName() + u": "_s + expression.simplified();
            }
        }
        QVERIFY(coroutineFiles > 100);
        QVERIFY2(found.isEmpty(), qPrintable(u"Move the condition to a statement of its own:\n"_s + found.join(u'\n')));
    }
};

QTEST_GUILESS_MAIN(CoroutinesTest)
#include "tst_coroutines.moc"
