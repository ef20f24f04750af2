// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queueanswers.h"
#include "windowfixture.h"

#include <QAction>
#include <QListWidget>
#include <QPushButton>
#include <QTabWidget>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The Answers tab of the queue settings.
class TestAnswersTab : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void clearingAnAnswerRemovesOnlyThatOne()
    {
        test::WindowFixture fixture;
        fixture.window->show();
        const QString id = fixture.addProfile(u"shop"_s);
        Session *session = fixture.openQueue(id, test::sampleLetters(1));
        const QueueAnswers::Answer mail{u"orders"_s, Question::ToleratesRepeats, u"mail"_s};
        QueueAnswers answers;
        answers.add(mail);
        answers.add({u"orders"_s, Question::IndependentEvents});
        answers.add({u"emails"_s, Question::AcceptsPlainText});
        fixture.workspace.decisions().setAnswers(session->decisionScope(), answers);

        fixture.find<QAction>("actionQueueSettings")->trigger();
        auto *tabs = fixture.find<QTabWidget>("queueTabs");
        auto *list = fixture.find<QListWidget>("queueAnswers");
        for (int tab = 0; tab < tabs->count() && !list->isVisible(); ++tab)
            tabs->setCurrentIndex(tab);
        QCOMPARE(tabs->tabText(tabs->currentIndex()), u"Answers"_s);
        QCOMPARE(list->count(), 2); // not those of another queue
        const auto ofMail = list->findItems(u"mail"_s, Qt::MatchContains);
        QCOMPARE(ofMail.size(), 1);
        ofMail.front()->setCheckState(Qt::Unchecked);
        fixture.find<QPushButton>("queueConfirm")->click();

        answers.remove(mail);
        QTRY_VERIFY(test::loadedStore(fixture.dir.path())->answers({{id}}) == answers);
    }
};

QTEST_MAIN(TestAnswersTab)
#include "tst_answerstab.moc"
#include "support/loadedstore.h"
