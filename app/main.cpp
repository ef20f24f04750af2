// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "application.h"
#include "command/environmentcredential.h"
#include "command/exitcode.h"
#include "command/help/helptext.h"
#include "command/runcommand.h"
#include "commandline.h"
#include "base/core/language.h"
#include "base/core/userfile.h"
#include "practice/serve.h"
#include "session/secretstore.h"
#include "triage/team/team.h"
#include "triage/workspace/workspace.h"
#include "startguard.h"
#include "tour/tour.h"
#include "views/window/tray/alerttray.h"
#include "views/window/windowstyle.h"
#include "views/window/mainwindow.h"
#include "views/window/preferences.h"
#include "views/window/treelayoutguard.h"
#include "windowchannel.h"
#include "base/platform/autostart.h"
#include "base/platform/console.h"
#include "base/platform/desktop.h"
#include "base/platform/privatefiles.h"
#include "base/platform/processes.h"
#include "base/platform/user.h"

#include <QApplication>
#include <QFile>
#include <QFileInfo>
#include <QIcon>
#include <QSessionManager>
#include <QSettings>
#include <QTimer>

using namespace Qt::StringLiterals;
using dlo::CommandLine;

namespace {

void setNames()
{
    QCoreApplication::setApplicationName(u"dead-letter-office"_s);
    QCoreApplication::setApplicationVersion(QStringLiteral(DLO_VERSION));
    QCoreApplication::setOrganizationDomain(u"deadletteroffice.github.io"_s);
    QCoreApplication::setOrganizationName(u"dead-letter-office"_s);
}

//! Release 0.1.0 left some of its files and folders readable by everybody.
void keepFilesPrivate()
{
    for (const QString &folder :
         {dlo::platform::configFolder(), dlo::platform::dataFolder(), dlo::platform::cacheFolder()}) {
        dlo::platform::keepFolderPrivate(folder);
        if (const QFileInfo parent(QFileInfo(folder).path()); parent.fileName() == QCoreApplication::organizationName())
            dlo::platform::restrictToOwner(parent.filePath());
    }
}

//! The exit code.
int tell(const QString &text)
{
    const int error = dlo::platform::writeAll(dlo::platform::standardOutput, text.toUtf8() + '\n');
    if (error == 0)
        return 0;
    dlo::platform::reportStartFailure(u"dead-letter-office: Cannot write to standard output: "_s
                                      + dlo::platform::errnoText(error));
    return int(dlo::ExitCode::Output);
}

QString settingsFile()
{
    return dlo::Application::userFolders().config + u"/window.ini"_s;
}

void applyPreferences()
{
    QSettings settings(settingsFile(), QSettings::IniFormat);
    dlo::Preferences(settings).applyAtStart();
}

QCoro::Task<> windDown(dlo::Workspace *workspace)
{
    auto stoppingTeam = workspace->team().stop();
    std::vector<QCoro::Task<dlo::Unreleased>> givingBack;
    for (const dlo::Session *session : workspace->sessions()) {
        if (session->client() && !session->isBusy())
            givingBack.push_back(session->client()->giveBack());
    }
    for (auto &each : givingBack)
        co_await each;
    co_await stoppingTeam;
}

/*! After the window has closed: runs the event loop until the brokers have back what reads and actions still hold, and
    the team's database has answered. */
void finishRequests(dlo::Workspace &workspace)
{
    auto windingDown = windDown(&workspace);
    if (windingDown.isReady())
        return;
    QObject context;
    const auto stop = [] { QCoreApplication::exit(); };
    QCoro::connect(std::move(windingDown), &context, stop);
    QTimer::singleShot(std::chrono::seconds(10), &context, stop);
    QCoreApplication::exec();
}

int showWindow(QApplication &app, const CommandLine &wanted, const dlo::EnvironmentCredential &environment)
{
    const QString dataFolder = dlo::Application::userFolders().data;
    const bool isRequested = wanted.open || !wanted.target.isEmpty() || wanted.mode == CommandLine::Mode::Practice;
    const bool isPlainStart = !isRequested && !wanted.tray && !wanted.announce;
    if ((isPlainStart || !wanted.target.isEmpty()) && dlo::WindowChannel::send(dataFolder, wanted.target))
        return 0;
    dlo::StartGuard guard(settingsFile());
    // QSettings would wait for the writer of a pipe that the guard could not move.
    if (const auto settings = dlo::userfile::open(settingsFile(), dlo::userfile::Source::Any);
        !settings && settings.error().cause == dlo::FileFault::Cause::NotRegular) {
        dlo::platform::reportStartFailure(u"dead-letter-office: "_s + settings.error().sentence());
        return int(dlo::ExitCode::File);
    }
    applyPreferences();
    dlo::Application office(dlo::Application::userFolders(), std::make_unique<dlo::KeychainSecretStore>(),
                            wanted.practice);
    guard.watch(office.window());
    if (const auto warning = guard.warning())
        office.window().showWarning(*warning);
    if (wanted.announce)
        office.announce();
    if (wanted.open) {
        if (const auto opened = office.openSaved(*wanted.open, environment); !opened) {
            dlo::platform::reportStartFailure(opened.error());
            return int(dlo::ExitCode::Usage);
        }
    }
    if (wanted.mode == CommandLine::Mode::Practice)
        office.openPractice();
    if (wanted.tray)
        office.window().alertTray()->startHidden();
    else
        office.start(isRequested ? dlo::Application::Opening::AsRequested : dlo::Application::Opening::LastPlace);
    dlo::platform::claimLinks(u"dlo"_s, dlo::platform::windowProgram());
    dlo::platform::Autostart::ofUser().replaceMissingProgram(dlo::platform::windowProgram());
    QObject::connect(&app, &QGuiApplication::commitDataRequest, &office, [&office](QSessionManager &session) {
        if (!office.window().prepareForSignOut() && session.allowsInteraction())
            session.cancel();
    });
    using Start = dlo::WindowChannel::Start;
    auto channel = std::make_unique<dlo::WindowChannel>(dataFolder, wanted.tray ? Start::Tray : Start::Window);
    QObject::connect(channel.get(), &dlo::WindowChannel::received, &office.window(), &dlo::MainWindow::openLinkOrFile);
    if (!wanted.target.isEmpty())
        office.window().openLinkOrFile(wanted.target);
    const int code = app.exec();
    channel.reset();
    finishRequests(office.workspace());
    return code;
}

int runProgram(int argc, char **argv)
{
    setNames();
    qAddPreRoutine(dlo::language::installEnglishPlurals);
    const auto wanted = dlo::parseCommandLine(dlo::platform::programArguments(argc, argv));
    if (!wanted) {
        dlo::platform::reportStartFailure(wanted.error());
        return 2;
    }
    switch (wanted->mode) {
    case CommandLine::Mode::Help:
        return tell(
            dlo::helptext::ofProgram(wanted->showsAllHelp ? dlo::helptext::Detail::All : dlo::helptext::Detail::Short)
                .chopped(1));
    case CommandLine::Mode::Version:
        return tell(u"Dead Letter Office "_s + QCoreApplication::applicationVersion());
    case CommandLine::Mode::ServePractice: {
        QCoreApplication app(argc, argv);
        return dlo::practice::serve(app, wanted->practice);
    }
    case CommandLine::Mode::Command:
        keepFilesPrivate();
        return dlo::runCommand(argc, argv, wanted->command);
    case CommandLine::Mode::Window:
    case CommandLine::Mode::Practice:
        keepFilesPrivate();
        break;
    case CommandLine::Mode::Tour:
        break;
    }
    const auto environment = wanted->open ? dlo::EnvironmentCredential::take() : dlo::EnvironmentCredential();
    QGuiApplication::setDesktopFileName(u"io.github.deadletteroffice.DeadLetterOffice"_s);
    QApplication app(argc, argv);
    dlo::TreeLayoutGuard treeLayouts;
    app.installEventFilter(&treeLayouts);
    QApplication::setStyle(new dlo::WindowStyle);
    QApplication::setWindowIcon(QIcon(u":/icons/io.github.deadletteroffice.DeadLetterOffice.svg"_s));
    if (wanted->mode == CommandLine::Mode::Tour)
        return dlo::runTour(app, *wanted);
    return showWindow(app, *wanted, environment);
}

} // namespace

int main(int argc, char **argv)
{
    dlo::platform::prepareStandardStreams();
    return dlo::platform::finishProcess(runProgram(argc, argv));
}
