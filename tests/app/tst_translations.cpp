// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QFile>
#include <QLocale>
#include <QRegularExpression>
#include <QTest>
#include <QTranslator>
#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

namespace {

struct Entry
{
    QString source;
    QStringList forms; //!< the translation, or its singular and plural
    bool plural = false;
    bool finished = false;
};

QList<Entry> readCatalogue(const QString &language)
{
    QFile file(QStringLiteral(DLO_TEST_DATA "/../../translations/dead-letter-office_%1.ts").arg(language));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    QList<Entry> entries;
    QXmlStreamReader xml(&file);
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement)
            continue;
        const bool isTranslation = xml.name() == u"translation";
        if (xml.name() == u"message")
            entries.emplaceBack().plural = xml.attributes().value("numerus") == u"yes";
        else if (xml.name() == u"source")
            entries.last().source = xml.readElementText();
        else if (isTranslation)
            entries.last().finished = !xml.attributes().hasAttribute("type");
        if (xml.name() == u"numerusform" || (isTranslation && !entries.last().plural))
            entries.last().forms.append(xml.readElementText());
    }
    return xml.hasError() ? QList<Entry>() : entries;
}

QSet<QString> placeholders(const QString &text)
{
    static const QRegularExpression placeholder(u"%L?([1-9][0-9]?|n)"_s);
    QSet<QString> found;
    for (const QRegularExpressionMatch &match : placeholder.globalMatch(text))
        found.insert(match.captured(1));
    return found;
}

} // namespace

//! The catalogues are complete, use the glossary's terms, and are where the program looks for them.
class TestTranslations : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void german()
    {
        QTranslator translator;
        QVERIFY(translator.load(QLocale(QLocale::German), u"dead-letter-office"_s, u"_"_s, u":/i18n"_s));
        const QString text = translator.translate("dlo::ConnectionBand", "Not connected");
        QVERIFY(!text.isEmpty());
        QVERIFY(text != "Not connected"_L1);
    }

    void noneForAnotherLanguage()
    {
        QTranslator translator;
        QVERIFY(!translator.load(QLocale(QLocale::Finnish), u"dead-letter-office"_s, u"_"_s, u":/i18n"_s));
    }

    void everyEntryIsComplete_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("English plurals") << u"en"_s;
        QTest::newRow("German") << u"de"_s;
    }

    void everyEntryIsComplete()
    {
        QFETCH(QString, language);
        const QRegularExpression bracketedPlural(u"\\w\\((s|es|n|e|en)\\)"_s);
        const QList<Entry> entries = readCatalogue(language);
        QCOMPARE_GT(entries.size(), 100);
        for (const Entry &entry : entries) {
            const QByteArray source = entry.source.toUtf8();
            QVERIFY2(entry.finished && entry.forms.size() == (entry.plural ? 2 : 1), source.constData());
            QVERIFY2(entry.plural || !entry.source.contains(bracketedPlural), source.constData());
            const QSet<QString> wanted = placeholders(entry.source);
            for (const QString &form : entry.forms)
                QVERIFY2(!form.isEmpty() && !form.contains(bracketedPlural), source.constData());
            QVERIFY2(placeholders(entry.forms.last()) == wanted, source.constData());
            const QSet<QString> count{u"n"_s}; // a singular need not show it
            QVERIFY2(placeholders(entry.forms.first()) - count == wanted - count, source.constData());
        }
    }

    void noSourceTextUsesARetiredTerm()
    {
        const QRegularExpression retired(u"\\b((?<!dead.|ASCII.)letters?|died|put back|go on)\\b"_s,
                                         QRegularExpression::CaseInsensitiveOption);
        QVERIFY(u"Go on with the next letter"_s.count(retired) == 2 && !u"Dead-letter queue"_s.contains(retired));
        const QList<Entry> entries = readCatalogue(u"de"_s);
        QCOMPARE_GT(entries.size(), 1000);
        for (const Entry &entry : entries)
            QVERIFY2(!QString(entry.source).remove(u'&').contains(retired), qPrintable(entry.source));
    }
};

QTEST_GUILESS_MAIN(TestTranslations)
#include "tst_translations.moc"
