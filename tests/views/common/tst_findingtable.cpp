// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/brokerregistry.h"
#include "brokers/descriptor.h"
#include "brokers/findingtypes.h"
#include "core/enumcodes.h"
#include "views/text/preflightsentences.h"

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The table in docs/reference/findings.md. With DLO_UPDATE_DOCS=1, this writes it.
class FindingTableTest : public QObject
{
    Q_OBJECT

    static QString pathOf(const QString &file) { return QStringLiteral(DLO_TEST_DATA "/../../") + file; }

    static QString read(const QString &path)
    {
        QFile file(path);
        return file.open(QFile::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

    static QString cell(const char *text)
    {
        static const QRegularExpression plural(uR"(\((e?s)\))"_s);
        static const QRegularExpression argument(u"%[12]"_s);
        return QString::fromUtf8(text).replace("%Ln"_L1, "N"_L1).replace(plural, uR"(\1)"_s).replace(argument, u"…"_s);
    }

    static QString row(const FindingType &type, const QString &broker)
    {
        const QString level = type.level == FindingLevel::Note ? u"Note"_s
            : type.mayBeNote                                   ? u"Harm or note"_s
                                                               : u"Harm"_s;
        QString remedy = cell(type.remedy);
        if (const QString option = cell(type.option).remove(u'`'); !option.isEmpty())
            remedy += u" `%1`"_s.arg(option).replace(" and "_L1, "`, `"_L1);
        return u"| `%1` | %2 | %3 | `%4` | %5 | %6 |"_s.arg(
            cell(type.code), level, broker, type.array == FindingArray::Effects ? "effects"_L1 : "notes"_L1,
            cell(type.text), remedy);
    }

    static QString table()
    {
        QStringList rows;
        for (const FindingType *type : finding::all)
            rows += row(*type, {});
        for (const BrokerDescriptor *broker : brokerDescriptors()) {
            for (const FindingType *type : broker->findingTypes())
                rows += row(*type, broker->name());
        }
        // The preview names these by their codes; other refusals are in the broker's or the header rules' own words.
        for (qsizetype at = 0; at < enumCodes<VerdictCode>().size(); ++at) {
            const LetterRefusal refusal{VerdictCode(at)};
            const QString text
                = refusal.code == VerdictCode::BrokerRule ? QString() : sentences::ofRefusal(refusal, {});
            if (!text.isEmpty() && text != codeName(refusal))
                rows += u"| `%1` | Refusal |  |  | %2 |  |"_s.arg(codeName(refusal), text);
        }
        rows.sort();
        return u"| Code | Level | Broker | Array | Text | Remedy |\n|---|---|---|---|---|---|\n"_s + rows.join(u'\n')
            + u'\n';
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

    void theManualHasEveryCode()
    {
        const QString path = pathOf(u"docs/reference/findings.md"_s);
        const QString page = read(path);
        const QString wanted = page.left(page.indexOf("| Code |"_L1)) + table();
        if (QFile file(path); qEnvironmentVariableIsSet("DLO_UPDATE_DOCS") && file.open(QFile::WriteOnly))
            file.write(wanted.toUtf8());
        QVERIFY2(read(path) == wanted, "Run: DLO_UPDATE_DOCS=1 ./dev test -R tst_findingtable");
    }
};

QTEST_GUILESS_MAIN(FindingTableTest)
#include "tst_findingtable.moc"
