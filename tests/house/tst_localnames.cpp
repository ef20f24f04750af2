// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QDirIterator>
#include <QFile>
#include <QMap>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

//! The functions of the unnamed namespaces of a source, each behind the namespace of the file.
QSet<QString> localFunctions(const QString &source)
{
    static const QRegularExpression named(uR"((?m)^namespace (\S+) \{)"_s);
    static const QRegularExpression unnamed(uR"((?ms)^namespace \{$(.*?)^\} // namespace$)"_s);
    static const QRegularExpression function(uR"((?m)^[\w\[][^=(\n]*[ *&](\w+)\()"_s);
    const QString space = named.match(source).captured(1);
    QSet<QString> names;
    for (const auto &block : unnamed.globalMatch(source)) {
        for (const auto &match : function.globalMatch(block.captured(1)))
            names.insert(space + u"::"_s + match.captured(1));
    }
    return names;
}

//! The nearest folder with a build file. The sources for two systems are never compiled together.
QString libraryOf(QDir folder)
{
    while (folder.dirName() != "windows"_L1 && !folder.exists(u"CMakeLists.txt"_s))
        folder.cdUp();
    return folder.path();
}

} // namespace

class LocalNamesTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    //! Files of a library are compiled as one. Two constants or types of one name stop the compiler; two functions
    //! become overloads, and a call may go to the neighbour's without a word.
    void noTwoFilesOfALibraryHaveTheSameFunction()
    {
        QMap<QString, QStringList> files;
        for (const auto &top : {u"/app"_s, u"/models"_s, u"/views"_s}) {
            QDirIterator it(QStringLiteral(DLO_SOURCE_DIR) + top, {u"*.cpp"_s}, QDir::Files,
                            QDirIterator::Subdirectories);
            while (it.hasNext()) {
                QFile file(it.next());
                QVERIFY(file.open(QIODevice::ReadOnly));
                for (const auto &name : localFunctions(QString::fromUtf8(file.readAll())))
                    files[libraryOf(it.fileInfo().dir()) + u' ' + name] += it.fileName();
            }
        }
        QVERIFY(files.size() > 500);
        for (const auto &[name, where] : files.asKeyValueRange())
            QVERIFY2(where.size() == 1, qPrintable(name + u": "_s + where.join(u' ')));
    }
};

QTEST_GUILESS_MAIN(LocalNamesTest)
#include "tst_localnames.moc"
