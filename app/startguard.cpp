// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "startguard.h"

#include "payload/masking/maskstore.h"
#include "base/core/userfile.h"
#include "views/common/text/visibletext.h"

#include <QDir>
#include <QEvent>
#include <QSettings>
#include <QTimer>
#include <QUuid>
#include <QWidget>

#include <array>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

//! The keys and groups that hold sizes and positions.
constexpr std::array layoutSettings{"window"_L1, "overview/geometry"_L1, "letters/columns-4"_L1, "groups/columns"_L1};

//! Other instances may be starting right now; their markers are locked.
QStringList abandonedMarkers(const QDir &folder)
{
    QStringList abandoned;
    for (const QFileInfo &file : folder.entryInfoList({u"starting-*.lock"_s, u"starting-*.failed"_s}, QDir::Files)) {
        if (file.suffix() == "failed"_L1) {
            abandoned.append(file.filePath());
            continue;
        }
        QLockFile marker(file.filePath());
        marker.setStaleLockTime(0ms);
        if (!marker.tryLock())
            continue;
        abandoned.append(folder.filePath(file.completeBaseName() + ".failed"_L1));
        QFile::copy(file.filePath(), abandoned.last()); // unlocking removes the marker
    }
    return abandoned;
}

QString unusedName(const QString &name)
{
    QString unused = name;
    for (int number = 2; QFileInfo::exists(unused); ++number)
        unused = u"%1-%2"_s.arg(name, QString::number(number));
    return unused;
}

} // namespace

StartGuard::StartGuard(QString settingsFile)
    : m_settingsFile(std::move(settingsFile))
    , m_marker(QFileInfo(m_settingsFile)
                   .dir()
                   .filePath(u"starting-%1.lock"_s.arg(QUuid::createUuid().toString(QUuid::Id128))))
    , m_failedStarts(abandonedMarkers(QFileInfo(m_settingsFile).dir()))
    , m_keptFile(unusedName(m_settingsFile + ".failed-start"_L1))
{
    QDir().mkpath(QFileInfo(m_settingsFile).path());
    m_marker.tryLock(); // a folder that cannot be written is no reason not to start
    m_reset = resetSettings(); // reading the file can fail a start too
}

StartGuard::Reset StartGuard::resetSettings() const
{
    using enum FileFault::Cause;
    if (const auto opened = userfile::open(m_settingsFile, userfile::Source::Any);
        !opened && (opened.error().cause == NotRegular || opened.error().cause == Folder))
        return QDir().rename(m_settingsFile, m_keptFile) ? Reset::NotAFile : Reset::Nothing;
    // Nothing is reset unless the old file is safe.
    if (m_failedStarts.isEmpty() || !QFile::copy(m_settingsFile, m_keptFile))
        return Reset::Nothing;
    if (m_failedStarts.size() > 2 && QFile::remove(m_settingsFile))
        return Reset::AllSettings;
    QSettings settings(m_settingsFile, QSettings::IniFormat);
    if (m_failedStarts.size() > 1) {
        for (const QString &key : settings.allKeys()) {
            if (!maskstore::isKey(key))
                settings.remove(key);
        }
        return Reset::AllButMasking;
    }
    for (const QLatin1StringView key : layoutSettings)
        settings.remove(key);
    return Reset::Layout;
}

std::optional<sentences::Message> StartGuard::warning() const
{
    const QString kept = visible(QDir::toNativeSeparators(m_keptFile));
    switch (m_reset) {
    case Reset::Nothing:
        break;
    case Reset::Layout:
        return sentences::Message{tr("The last start failed, so the window opened with the default layout."),
                                  tr("Your other settings are unchanged. The previous file is kept as %1.").arg(kept)};
    case Reset::AllButMasking:
        return sentences::Message{
            tr("Two starts failed, so the window opened with the default layout and settings. Saved filters and "
               "decryption keys are not loaded."),
            tr("To get them back, quit and rename %1 to window.ini.").arg(kept)};
    case Reset::AllSettings:
        return sentences::Message{
            tr("Several starts failed, so the window opened with the default layout and settings. Masking rules, saved "
               "filters and decryption keys are not loaded."),
            tr("To get them back, quit and rename %1 to window.ini.").arg(kept)};
    case Reset::NotAFile:
        return sentences::Message{
            tr("window.ini was not a regular file, so the window opened with the default layout and settings."),
            tr("It is kept as %1.").arg(kept)};
    }
    return std::nullopt;
}

void StartGuard::watch(QWidget &window)
{
    window.installEventFilter(this);
    QTimer::singleShot(0ms, &window, [this, &window] {
        if (!window.isVisible())
            finish();
    });
}

void StartGuard::finish()
{
    for (const QString &marker : std::exchange(m_failedStarts, {}))
        QFile::remove(marker);
    m_marker.unlock();
}

bool StartGuard::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Show && !m_marker.isLocked()) {
        m_marker.tryLock();
    } else if (event->type() == QEvent::Paint) {
        watched->removeEventFilter(this);
        QTimer::singleShot(0ms, this, &StartGuard::finish); // the panes are painted after this event
    }
    return false;
}

} // namespace dlo
