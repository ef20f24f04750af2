// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trash/trashkeeper.h"
#include "fullwindow.h"
#include "views/common/colours.h"
#include "views/common/text/sentences.h"
#include "views/common/text/timerange.h"
#include "views/connections/connectionband.h"
#include "views/redrive/history/historycontroller.h"
#include "views/window/preferencesdialog.h"
#include "base/platform/autostart.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QLayout>
#include <QPushButton>
#include <QSpinBox>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestPreferences : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::FullWindow> m_fixture;
    QPointer<QDialog> m_dialog;

    Preferences &preferences() { return *m_fixture->window->findChild<Preferences *>(); }
    TrashKeeper &trash() { return m_fixture->window->findChild<HistoryController *>()->keeper(); }
    platform::Autostart autostart() { return platform::Autostart(m_fixture->dir.filePath(u"config"_s)); }
    QString stored(const char *key) { return m_fixture->settings.value(key).toString(); }
    void choose(const char *box, const QString &text) { m_fixture->find<QComboBox>(box)->setCurrentText(text); }
    void openDialog()
    {
        QTRY_VERIFY(!m_dialog);
        m_dialog = new PreferencesDialog(preferences(), trash(), autostart(), m_fixture->window.get());
        m_dialog->open();
    }
    void save() { m_fixture->find<QPushButton>("preferencesSave")->click(); }

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        qputenv("TZ", "XYZ-2");
    }
    void init()
    {
        m_fixture = std::make_unique<test::FullWindow>();
        m_fixture->show();
    }
    void cleanup()
    {
        m_fixture.reset();
        theme::apply(theme::Choice::System);
        DisplayTime::setZone(DisplayTime::Zone::Local);
    }

    void opensByItsShortcut()
    {
        QTest::keyClick(m_fixture->window.get(), Qt::Key_Comma, Qt::ControlModifier);
        QVERIFY(m_fixture->find<QDialog>("preferencesDialog")->isVisible());
    }

    void theThemeChangesAtOnce()
    {
        const auto *band = m_fixture->window->findChild<ConnectionBand *>(); // sets colours of its own
        const QColor system = QApplication::palette().color(QPalette::Highlight);
        openDialog();
        choose("preferencesTheme", u"Dark"_s);
        QTRY_VERIFY(colours::isDark(m_fixture->window->palette()));
        QVERIFY(colours::isDark(band->palette()));
        QCOMPARE(band->parentWidget()->layout()->contentsMargins(), QMargins());
        save();
        QCOMPARE(stored("appearance/theme"), u"dark"_s);
        openDialog();
        choose("preferencesTheme", u"Light"_s);
        QTRY_VERIFY(!colours::isDark(m_fixture->window->palette()));
        m_dialog->reject();
        QTRY_VERIFY(colours::isDark(m_fixture->window->palette()));
        openDialog();
        choose("preferencesTheme", u"System"_s);
        QTRY_COMPARE(m_fixture->window->palette().color(QPalette::Highlight), system);
    }

    void theTimeZoneChangesAtOnce()
    {
        constexpr EpochMs hour = 3'600'000;
        QVERIFY(sentences::localTime(hour).startsWith(u"1970-01-01 03:00:00"_s));
        openDialog();
        choose("preferencesZone", u"UTC"_s);
        QCOMPARE(sentences::localTime(hour), u"1970-01-01 01:00:00.000 UTC"_s);
        QCOMPARE(sentences::timeRange(hour, 2 * hour, hour), u"01:00 to 02:00"_s);
        QCOMPARE(stored("appearance/timeZone"), u"utc"_s);
        m_dialog->reject();
        QCOMPARE(sentences::timeRange(hour, 2 * hour, hour), u"03:00 to 04:00"_s);
    }

    void theRestIsStoredOnSave()
    {
        m_fixture->settings.setValue("letters/memoryMiB", 512); // as release 0.1.0 stored it
        const auto edit = [this] {
            openDialog();
            QCOMPARE(m_fixture->find<QSpinBox>("preferencesCache")->value(), 512);
            m_fixture->find<QSpinBox>("preferencesCache")->setValue(128);
            choose("preferencesLanguage", u"Deutsch"_s);
            m_fixture->find<QCheckBox>("trashRuleByAge")->setChecked(true);
            m_fixture->find<QSpinBox>("trashRuleDays")->setValue(7);
        };
        edit();
        m_dialog->reject();
        QVERIFY(stored("appearance/language").isEmpty() && !trash().rule().days);
        edit();
        save();
        QCOMPARE(stored("letters/memoryMiB"), u"128"_s);
        QCOMPARE(stored("appearance/language"), u"de"_s);
        QCOMPARE(trash().rule().days.value_or(0), 7);
    }

    void unknownValuesReadAsDefaults()
    {
        for (const char *key : {"appearance/theme", "appearance/language", "appearance/timeZone", "letters/memoryMiB"})
            m_fixture->settings.setValue(key, u"nonsense"_s);
        QCOMPARE(preferences().theme(), theme::Choice::System);
        QCOMPARE(preferences().language(), Preferences::Language::System);
        QCOMPARE(preferences().timeZone(), DisplayTime::Zone::Local);
        QCOMPARE(preferences().cacheMiB(), 2048);
    }

    void startsAtLogin()
    {
        for (const bool on : {true, false}) {
            openDialog();
            auto *box = m_fixture->find<QCheckBox>("preferencesAtLogin");
            QCOMPARE(box->isChecked(), !on);
            QTest::keyClick(box, Qt::Key_Space);
            QCOMPARE(autostart().isOn(), !on); // not before Save
            save();
            QCOMPARE(autostart().isOn(), on);
        }
    }

    void autostartIsNotOfferedInTheBuildTree()
    {
        const platform::Autostart inTree(m_fixture->dir.filePath(u"config"_s),
                                         platform::Autostart::Location::BuildTree);
        const PreferencesDialog dialog(preferences(), trash(), inTree, nullptr);
        QVERIFY(!dialog.findChild<QCheckBox *>(u"preferencesAtLogin"_s)->isEnabled());
        QVERIFY(!inTree.switchOn(u"/usr/bin/dead-letter-office"_s));
        QVERIFY(!QFile::exists(inTree.path()));
    }

    void aFailedAutostartSavesNothing()
    {
        QFile inTheWay(m_fixture->dir.filePath(u"config"_s));
        QVERIFY(inTheWay.open(QIODevice::WriteOnly));
        openDialog();
        m_fixture->find<QCheckBox>("preferencesAtLogin")->setChecked(true);
        choose("preferencesLanguage", u"Deutsch"_s);
        save();
        QVERIFY(m_fixture->find<QWidget>("preferencesBanner")->isVisible());
        QCOMPARE(preferences().language(), Preferences::Language::System);
    }

    //! Last, because a language stays installed.
    void storedChoicesApplyAtStart()
    {
        m_fixture->settings.setValue("appearance/theme", u"dark"_s);
        m_fixture->settings.setValue("appearance/language", u"de"_s);
        m_fixture->settings.setValue("appearance/timeZone", u"utc"_s);
        preferences().applyAtStart();
        m_fixture->restart();
        QVERIFY(colours::isDark(m_fixture->window->palette()));
        QCOMPARE(DisplayTime::zone(), DisplayTime::Zone::Utc);
        QCOMPARE(m_fixture->find<QAction>("actionQuit")->text(), u"&Beenden"_s);
    }
};

QTEST_MAIN(TestPreferences)
#include "tst_preferences.moc"
