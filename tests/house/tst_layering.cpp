// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QHash>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

struct Include
{
    QString file; //!< from the project's folder
    QString what;
    bool angled;
};

//! A folder may include itself and the folders before it, unless exceptions() has a rule for it.
const QStringList &layers()
{
    static const QStringList folders
        = u"models/base models/brokers models/payload models/messages models/journal models/monitoring models/redrive "
          "models/session models/triage views/common views/editor views/overview views/review views/messages "
          "views/redrive views/connections views/search views/window app"_s.split(u' ');
    return folders;
}

QStringList layersUpTo(const QString &folder)
{
    return layers().first(layers().indexOf(folder) + 1);
}

//! Folders that may include less than their layer may, besides themselves.
const QHash<QString, QStringList> &exceptions()
{
    static const QHash<QString, QStringList> table{
        {u"models/base/platform"_s, {}},
        {u"models/redrive"_s, layersUpTo(u"models/journal"_s)},
        {u"views/common/text"_s, {u"models"_s}},
        {u"views/overview"_s, layersUpTo(u"views/common"_s)},
        {u"views/review"_s, layersUpTo(u"views/editor"_s)},
        // It must not share our beliefs about a broker through our client's code.
        {u"app/practice"_s, {u"models/base"_s, u"models/payload/decode"_s, u"models/payload/document"_s}},
        {u"app/command"_s, {u"views/common/text"_s, u"models"_s}},
    };
    return table;
}

//! Empty if the file is in no layer.
QStringList allowedFor(const QString &file)
{
    for (const auto &[folder, others] : exceptions().asKeyValueRange()) {
        if (file.startsWith(folder + u'/'))
            return others + QStringList{folder};
    }
    for (const QString &folder : layers()) {
        if (file.startsWith(folder + u'/'))
            return layersUpTo(folder);
    }
    return {};
}

QStringList sources()
{
    QStringList result;
    const QDir root(QStringLiteral(DLO_SOURCE_DIR));
    for (const auto &top : {u"app"_s, u"models"_s, u"views"_s}) {
        QDirIterator it(root.filePath(top), {u"*.h"_s, u"*.cpp"_s}, QDir::Files, QDirIterator::Subdirectories);
        while (it.hasNext())
            result << root.relativeFilePath(it.next());
    }
    result.sort();
    return result;
}

QByteArray contents(const QString &file)
{
    QFile in(QStringLiteral(DLO_SOURCE_DIR) + u'/' + file);
    return in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
}

std::vector<Include> includes()
{
    static const QRegularExpression line(u"^\\s*#\\s*include\\s*([<\"])([^>\"]+)[>\"]"_s,
                                         QRegularExpression::MultilineOption);
    std::vector<Include> result;
    for (const auto &file : sources()) {
        for (auto it = line.globalMatch(QString::fromUtf8(contents(file))); it.hasNext();) {
            const auto match = it.next();
            result.push_back({file, match.captured(2), match.captured(1) == u"<"_s});
        }
    }
    return result;
}

//! Where one of our own includes leads, from the project's folder; empty when it is not ours.
QString target(const Include &include)
{
    const QDir root(QStringLiteral(DLO_SOURCE_DIR));
    for (const auto &base : {u"models/"_s, u"app/"_s, u""_s, QFileInfo(include.file).path() + u'/'}) {
        if (root.exists(base + include.what))
            return QDir::cleanPath(base + include.what);
    }
    return {};
}

} // namespace

//! The direction of dependencies, and what belongs to which layer.
class TestLayering : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void includesFollowTheDirection()
    {
        int seen = 0;
        for (const auto &include : includes()) {
            const auto to = include.angled ? QString() : target(include);
            if (to.isEmpty())
                continue;
            ++seen;
            const auto may = allowedFor(include.file);
            const bool fine
                = std::ranges::any_of(may, [&](const QString &prefix) { return to.startsWith(prefix + u'/'); });
            QVERIFY2(fine, qPrintable(u"%1 may not include %2"_s.arg(include.file, to)));
        }
        QVERIFY(seen > 20);
    }

    void modelsKnowNoWidget()
    {
        const auto names = QDir(QStringLiteral(DLO_WIDGETS_FOLDER)).entryList(QDir::Files);
        const QSet<QString> widgets(names.begin(), names.end());
        QVERIFY(widgets.contains(u"QWidget"_s));
        for (const auto &include : includes()) {
            if (include.angled && include.file.startsWith(u"models/"_s))
                QVERIFY2(!widgets.contains(QFileInfo(include.what).fileName()),
                         qPrintable(include.file + u" includes "_s + include.what));
        }
    }

    void onlyHttpClientSeesTheNetwork()
    {
        static const QStringList network{u"QNetworkAccessManager"_s, u"QNetworkReply"_s};
        for (const auto &include : includes()) {
            if (include.angled && network.contains(include.what))
                QVERIFY2(include.file.startsWith(u"models/base/core/"_s),
                         qPrintable(include.file + u" includes "_s + include.what));
        }
    }

    void viewsKnowNoBrokerAndNoHttp()
    {
        for (const auto &include : includes()) {
            if (!include.file.startsWith(u"views/"_s) || include.angled)
                continue;
            const auto to = target(include);
            QVERIFY2(!to.startsWith(u"models/brokers/queen/"_s) && to != u"models/base/core/httpclient.h"_s,
                     qPrintable(include.file + u" includes "_s + to));
        }
    }

    void filesStateTheirLicence()
    {
        for (const auto &file : sources()) {
            const auto text = contents(file);
            QVERIFY2(text.startsWith("// SPDX-FileCopyrightText: "), qPrintable(file));
            QVERIFY2(text.contains("// SPDX-License-Identifier: GPL-3.0-or-later\n"), qPrintable(file));
        }
    }

    void onlyOnePlaceDetectsEncodings()
    {
        QStringList callers;
        for (const auto &file : sources()) {
            if (!file.startsWith(u"tests/"_s) && contents(file).replace("suggest()", "").contains("decoder::suggest("))
                callers << file;
        }
        QCOMPARE(callers, {u"models/payload/fields/encodingdetection.cpp"_s});
    }

    void noPayloadMeetsQJson()
    {
        // These store the consumers' counters or the paths of fields, or compare single values. They parse no payload.
        const QStringList withoutPayloads{
            u"models/brokers/queen/queenfilter.h"_s,        u"models/brokers/progress/progressreader.h"_s,
            u"models/brokers/queen/queengroupprogress.h"_s, u"models/brokers/kafka/commithistory.cpp"_s,
            u"models/brokers/kafka/commitprogress.h"_s,     u"models/brokers/rabbitmq/progressstate.h"_s,
            u"models/payload/fields/namefields.cpp"_s,      u"models/brokers/queen/queenfiling.h"_s};
        const QRegularExpression exactFolders(
            u"^(views|models/(brokers|payload|messages/(?!diagnosis/)\\w+|redrive(?!/verification/)))/"_s);
        for (const auto &include : includes()) {
            const bool exact = exactFolders.match(include.file).hasMatch();
            if (exact && !withoutPayloads.contains(include.file))
                QVERIFY2(!include.what.startsWith(u"QJson"_s),
                         qPrintable(include.file + u" includes "_s + include.what));
        }
    }
};

QTEST_GUILESS_MAIN(TestLayering)
#include "tst_layering.moc"
