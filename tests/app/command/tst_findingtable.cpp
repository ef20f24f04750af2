// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/brokerregistry.h"
#include "brokers/findingtypes.h"
#include "command/help/helptext.h"
#include "command/help/programpage.h"

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The declarations of the findings, and their list in `help findings`.
class FindingTableTest : public QObject
{
    Q_OBJECT

    static QString pathOf(const QString &file) { return QStringLiteral(DLO_TEST_DATA "/../../") + file; }

    static QString read(const QString &path)
    {
        QFile file(path);
        return file.open(QFile::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

private Q_SLOTS:
    void everyDeclarationIsListed()
    {
        qsizetype declared = 0;
        for (QDirIterator it(pathOf(u"models"_s), {u"*.h"_s, u"*.cpp"_s}, QDir::Files, QDirIterator::Subdirectories);
             it.hasNext();) {
            // Those with the code of the refusal sent-before only display it.
            static const QRegularExpression declaration(
                uR"(constexpr FindingType \w+\{\s*+(?!\.code = (Overrides::sentBefore|"sent-before")))"_s);
            declared += read(it.next()).count(declaration);
        }
        QCOMPARE(std::ssize(findingTypes()), declared);
    }

    void eachCodeIsDeclaredOnceAndEachHarmHasARemedy()
    {
        QSet<QByteArray> codes;
        for (const FindingType *type : findingTypes()) {
            QVERIFY2(type->text && !codes.contains(type->code), type->code);
            QVERIFY2(type->level == FindingLevel::Note || type->remedy != nullptr, type->code);
            codes.insert(type->code);
        }
    }

    void namesAreNotTakenForPlaceholders()
    {
        const Finding missing(finding::groupMissing, 2, {u"%2 %Ln"_s, u"%1"_s});
        QVERIFY2(
            missing.text().startsWith(u"Consumer group “%2 %Ln”, in which 2 messages failed, no longer reads “%1”."),
            qPrintable(missing.text()));
    }

    void theHelpHasEveryCode()
    {
        QVERIFY(helptext::ofProgram(helptext::Detail::Short).contains("help findings"_L1));
        const auto topic = std::ranges::find(helpTopics(), u"findings"_s, &HelpTopic::name);
        QVERIFY(topic != helpTopics().end());
        const QString help = helptext::ofTopic(*topic).simplified();
        static const QRegularExpression argument(u"%[12]"_s);
        for (const FindingType *type : findingTypes()) {
            const QString level = type->level == FindingLevel::Note ? u"Note"_s : u"Harm"_s;
            QVERIFY2(help.contains(u" %1 %2"_s.arg(QLatin1StringView(type->code), level)), type->code);
            for (const char *text : {type->text, type->remedy, type->option}) {
                const QString shown = QString::fromUtf8(text).replace("%Ln"_L1, "N"_L1).replace(argument, u"…"_s);
                QVERIFY2(help.contains(shown.simplified()), type->code);
            }
        }
        for (const auto row : {" all-groups Harm or note: "_L1, " other-messages Harm: "_L1,
                               " timestamp-expired Note (Kafka): "_L1, " already-handled Refusal: This message"_L1})
            QVERIFY2(help.contains(row), row.data());
    }
};

QTEST_GUILESS_MAIN(FindingTableTest)
#include "tst_findingtable.moc"
