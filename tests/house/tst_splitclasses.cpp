// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QDirIterator>
#include <QFile>
#include <QMap>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

//! Classes that were spread over several files before this check existed. Remove entries; never add one.
QStringList knownSplitClasses()
{
    return {
        u"app/practice/State"_s,
        u"models/messages/list/HeadersModel"_s,
        u"models/messages/list/LetterTableModel"_s,
    };
}

//! The classes whose member functions \a source defines. A definition starts in the first column.
QSet<QString> classesDefinedIn(const QString &source)
{
    static const QRegularExpression member(
        u"(?m)^(?:[\\w\\[][^=(\\n]*[ *&])?((?:[A-Z]\\w*::)+)(?:~?\\w+|operator[^(\\s]+)\\("_s);
    QSet<QString> names;
    for (const auto &match : member.globalMatch(source))
        names.insert(match.captured(1).chopped(2));
    return names;
}

} // namespace

class SplitClassesTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void definitionsAreRecognised()
    {
        const auto source = u"A::A(int x)\nB::~B()\nconst Q::List<int> &C::get() const\nvoid D::Inner::run()\n"
                            "    E::call();\nconst auto x = F::make();\nG::Kind kindOf(int)\n// H::name()\n"_s;
        QCOMPARE(classesDefinedIn(source), (QSet{u"A"_s, u"B"_s, u"C"_s, u"D::Inner"_s}));
    }

    void eachClassHasOneSourceFile()
    {
        const QDir root(QStringLiteral(DLO_SOURCE_DIR));
        QMap<QString, QStringList> files;
        for (const auto &top : {u"app"_s, u"models"_s, u"views"_s}) {
            for (QDirIterator it(root.filePath(top), {u"*.cpp"_s}, QDir::Files, QDirIterator::Subdirectories);
                 it.hasNext();) {
                QFile file(it.next());
                QVERIFY(file.open(QIODevice::ReadOnly));
                for (const QString &name : classesDefinedIn(QString::fromUtf8(file.readAll())))
                    files[root.relativeFilePath(it.fileInfo().path()) + u'/' + name] += it.fileName();
            }
        }
        QCOMPARE_GT(files.size(), 200);
        QStringList known = knownSplitClasses();
        QStringList problems;
        for (const auto &[name, where] : files.asKeyValueRange()) {
            if (where.size() > 1 && !known.removeOne(name))
                problems.append(name + u" is spread over "_s + where.join(u' '));
        }
        for (const QString &name : std::as_const(known))
            problems.append(name + u" is no longer split: remove it from the list"_s);
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
    }
};

QTEST_GUILESS_MAIN(SplitClassesTest)
#include "tst_splitclasses.moc"
