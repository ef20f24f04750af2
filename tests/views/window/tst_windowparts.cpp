// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/connectionband.h"
#include "views/connections/connectiondialog.h"
#include "views/connections/credentialdialog.h"
#include "views/common/icons.h"
#include "views/common/plaintextdelegate.h"
#include "brokers/descriptor.h"
#include "views/window/windowstyle.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QDirIterator>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTest>
#include <QDialogButtonBox>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestWindowParts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void url_data()
    {
        using Problem = UrlInput::Problem;
        QTest::addColumn<QString>("typed");
        QTest::addColumn<int>("problem");
        QTest::addColumn<QString>("url");
        QTest::newRow("empty") << u"  "_s << int(Problem::Empty) << QString();
        QTest::newRow("plain") << u"https://broker.example:6632"_s << int(Problem::None)
                               << u"https://broker.example:6632"_s;
        QTest::newRow("slash") << u" https://broker.example/ "_s << int(Problem::None) << u"https://broker.example"_s;
        QTest::newRow("prefix") << u"https://gate.example/queen/"_s << int(Problem::None)
                                << u"https://gate.example/queen"_s;
        QTest::newRow("no scheme") << u"broker.example:6632"_s << int(Problem::None)
                                   << u"https://broker.example:6632"_s;
        QTest::newRow("no scheme, loopback") << u"localhost:6632"_s << int(Problem::None) << u"http://localhost:6632"_s;
        QTest::newRow("ipv6") << u"http://[::1]:6632"_s << int(Problem::None) << u"http://[::1]:6632"_s;
        QTest::newRow("ftp") << u"ftp://broker.example"_s << int(Problem::WrongScheme) << u"ftp://broker.example"_s;
        QTest::newRow("file") << u"file:///etc/passwd"_s << int(Problem::WrongScheme) << u"file:///etc/passwd"_s;
        QTest::newRow("no host") << u"http:///x"_s << int(Problem::NoHost) << u"http:///x"_s;
        QTest::newRow("query") << u"http://a.example/?x=1"_s << int(Problem::HasQuery) << QString();
        QTest::newRow("nonsense") << u"http://a b"_s << int(Problem::NotAnUrl) << QString();
    }

    void url()
    {
        QFETCH(QString, typed);
        QFETCH(int, problem);
        QFETCH(QString, url);
        const UrlInput input = defaultDescriptor().parseAddress(typed);
        QCOMPARE(int(input.problem), problem);
        if (!url.isEmpty())
            QCOMPARE(input.url.toString(), url);
    }

    void userInfoIsTakenOut()
    {
        const UrlInput input = defaultDescriptor().parseAddress(u"https://ann:s%40cret@broker.example:6632"_s);
        QVERIFY(input.hadUserInfo());
        QCOMPARE(input.user, u"ann"_s);
        QCOMPARE(input.password.reveal().toByteArray(), "s@cret");
        QCOMPARE(input.url.toString(), u"https://broker.example:6632"_s);
    }

    void exposedCredential()
    {
        const auto exposes = [](const QUrl &url, CredentialKind kind) {
            return UrlInput{.url = url}.exposesCredential(kind, defaultDescriptor().addressFormat().schemes);
        };
        QVERIFY(exposes(QUrl(u"http://broker.example"_s), CredentialKind::Token));
        QVERIFY(!exposes(QUrl(u"http://broker.example"_s), CredentialKind::None));
        QVERIFY(!exposes(QUrl(u"https://broker.example"_s), CredentialKind::Token));
        QVERIFY(!exposes(QUrl(u"http://127.0.0.1:1"_s), CredentialKind::Token));
        QVERIFY(!exposes(QUrl(u"http://localhost"_s), CredentialKind::UserLogin));
    }

    void cellsAreOneLineOfPlainText()
    {
        const PlainTextDelegate delegate;
        QCOMPARE(delegate.displayText(u"<b>a</b>   b"_s, QLocale::c()), u"<b>a</b> b"_s);
        QCOMPARE(delegate.displayText(u"a\nb\u202Ec"_s, QLocale::c()), u"a⟨U+000A⟩b⟨U+202E⟩c"_s);
        QVERIFY(delegate.displayText(QString(5'000'000, u'x'), QLocale::c()).size() <= 1000);
    }

    void iconsFollowThePalette()
    {
        int icons = 0;
        const QPalette before = QGuiApplication::palette();
        QDirIterator files(u":/icons"_s, {u"*.svg"_s}, QDir::Files);
        while (files.hasNext()) {
            const QString name = QFileInfo(files.next()).completeBaseName();
            if (name.contains(u'.'))
                continue; // the program's own icon has its own colours
            ++icons;
            const QIcon icon = lineIcon(name);
            QVERIFY2(!icon.isNull(), qPrintable(name));
            for (const QColor &ink : {QColor(Qt::red), QColor(Qt::blue)}) {
                QPalette palette = before;
                palette.setColor(QPalette::WindowText, ink);
                QGuiApplication::setPalette(palette);
                const QImage image = icon.pixmap(QSize(24, 24)).toImage();
                bool inked = false;
                for (int y = 0; y < image.height(); ++y) {
                    for (int x = 0; x < image.width(); ++x)
                        inked = inked
                            || (image.pixelColor(x, y).alpha() > 200 && image.pixelColor(x, y).rgb() == ink.rgb());
                }
                QVERIFY2(inked, qPrintable(name));
            }
        }
        QGuiApplication::setPalette(before);
        QVERIFY(icons > 30);
        QVERIFY(lineIcon(u"no-such-icon"_s).isNull());
    }

    void bandFollowsThePalette()
    {
        const QPalette before = QApplication::palette();
        QAction action(u"x"_s);
        ConnectionBand band(&action, &action, &action);
        band.show();
        QVERIFY(QTest::qWaitForWindowExposed(&band));
        QApplication::setPalette(QPalette(QColor(0x35, 0x38, 0x3d), QColor(0x2b, 0x2d, 0x31)));
        const auto restore = qScopeGuard([&before] { QApplication::setPalette(before); });
        QTRY_COMPARE(band.palette().color(QPalette::Window), QColor(0x2b, 0x2d, 0x31));
        QCOMPARE(band.grab().toImage().pixelColor(band.width() / 2, 1), QColor(0x2b, 0x2d, 0x31));
    }

    void buttonsOfDocksAndFieldsAreLineIcons()
    {
        const WindowStyle style;
        const auto looksLike = [&style](QStyle::StandardPixmap which, const QString &name) {
            constexpr QSize size(16, 16);
            return style.standardIcon(which, nullptr, nullptr).pixmap(size).toImage()
                == lineIcon(name).pixmap(size).toImage();
        };
        QVERIFY(looksLike(QStyle::SP_TitleBarCloseButton, u"clear"_s));
        QVERIFY(looksLike(QStyle::SP_LineEditClearButton, u"clear"_s));
        QVERIFY(looksLike(QStyle::SP_TitleBarNormalButton, u"float"_s));
        QVERIFY(!looksLike(QStyle::SP_MessageBoxWarning, u"clear"_s));
        QVERIFY(!style.standardIcon(QStyle::SP_MessageBoxWarning, nullptr, nullptr).isNull());
    }

    void theAcceptingButtonIsFilled()
    {
        WindowStyle style;
        QDialogButtonBox box(QDialogButtonBox::Save | QDialogButtonBox::Cancel);
        for (QAbstractButton *button : box.buttons()) {
            button->setStyle(&style);
            const QImage image = button->grab().toImage();
            const QColor accent = colours::primary(button->palette());
            QCOMPARE(image.pixel(5, 5) == accent.rgb(), button == box.button(QDialogButtonBox::Save));
        }
    }

    void credentialDialog()
    {
        ConnectionProfile profile;
        profile.id = u"id"_s;
        profile.name = u"<b>payments</b>"_s;
        profile.credentialKind = CredentialKind::Token;
        const Error reason{
            .kind = ErrorKind::Unavailable, .code = u"no-keychain"_s, .serverText = u"<i>no service</i>"_s};
        auto *dialog = new CredentialDialog(profile, reason);
        QSignalSpy spy(dialog, &CredentialDialog::confirmed);
        dialog->open();
        auto *why = dialog->findChild<QLabel *>(u"credentialWhy"_s);
        QVERIFY(why->text().contains(u"keychain"_s));
        QVERIFY(why->text().contains(u"<b>payments</b>"_s));
        QVERIFY(why->text().contains(u"<i>no service</i>"_s));
        QCOMPARE(why->textFormat(), Qt::PlainText);
        QVERIFY(!dialog->findChild<QCheckBox *>(u"credentialRemember"_s)->isEnabled());
        auto *confirm = dialog->findChild<QPushButton *>(u"credentialConfirm"_s);
        QVERIFY(!confirm->isEnabled());
        auto *secret = dialog->findChild<QLineEdit *>(u"credentialSecret"_s);
        QCOMPARE(secret->echoMode(), QLineEdit::Password);
        QTest::keyClicks(secret, u"t0ken"_s);
        QTest::keyClick(secret, Qt::Key_Return);
        QCOMPARE(spy.size(), 1);
        QCOMPARE(spy.first().first().toString(), u"id"_s);
        const auto credential = spy.first().at(1).value<Credential>();
        QCOMPARE(credential.secret.reveal().toByteArray(), "t0ken");
        QCOMPARE(spy.first().at(2).toBool(), false);
    }

    void findingsAreWords()
    {
        BrokerInfo info;
        info.product = u"Queen"_s;
        info.generation = u"1.6"_s;
        info.version = u"1.6.3"_s;
        for (auto &ability : info.capabilities.abilities)
            ability = {Reason::None};
        info.capabilities.set(Ability::Remove, Reason::CredentialMayNot);
        const QString text = ConnectionDialog::findings(info);
        QVERIFY(text.contains(u"Queen 1.6"_s));
        QVERIFY(text.contains(u"1.6.3"_s));
        QVERIFY(text.contains(u"Available: "_s));
        QVERIFY(text.section(u"Unavailable:"_s, 1).contains(u"delete"_s));
        QVERIFY(!text.section(u"Unavailable:"_s, 0, 0).contains(u"delete"_s));
    }
};

QTEST_MAIN(TestWindowParts)
#include "tst_windowparts.moc"
