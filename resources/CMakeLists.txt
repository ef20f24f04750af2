# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The icons, drawn for this program: lines of 1.75 on a field of 24. "currentColor" is replaced by a colour of the palette when
# they are painted (views/common/icons.h). Found as ":/icons/<name>.svg"; whoever links dlo_resources gets them.
# (qt_add_resources hands the compiled data of a static library on to whatever links it, so no Q_INIT_RESOURCE is needed.)
add_library(dlo_resources STATIC)
set_target_properties(dlo_resources PROPERTIES LINKER_LANGUAGE CXX)
qt_add_resources(dlo_resources icons PREFIX / FILES
    icons/activity.svg
    icons/address.svg
    icons/alert.svg
    icons/broker-ezgh.svg
    icons/broker-kafka.svg
    icons/broker-queen.svg
    icons/broker-rabbitmq.svg
    icons/broker-sqs.svg
    icons/clear.svg
    icons/columns.svg
    icons/connect.svg
    icons/connection.svg
    icons/copy.svg
    icons/curl.svg
    icons/cut.svg
    icons/delete.svg
    icons/depth.svg
    icons/disconnect.svg
    icons/down.svg
    icons/edit.svg
    icons/export.svg
    icons/find.svg
    icons/float.svg
    icons/group.svg
    icons/help.svg
    icons/history.svg
    icons/import.svg
    icons/info.svg
    icons/io.github.deadletteroffice.DeadLetterOffice.svg
    icons/key.svg
    icons/keyboard.svg
    icons/layout.svg
    icons/letter.svg
    icons/link.svg
    icons/lock.svg
    icons/masked.svg
    icons/new.svg
    icons/open-link.svg
    icons/open.svg
    icons/overview.svg
    icons/paste.svg
    icons/practice.svg
    icons/preferences.svg
    icons/purge.svg
    icons/queue.svg
    icons/quit.svg
    icons/redo.svg
    icons/refresh.svg
    icons/remove.svg
    icons/replay-elsewhere.svg
    icons/replay.svg
    icons/republish.svg
    icons/resolve.svg
    icons/revealed.svg
    icons/revert.svg
    icons/run.svg
    icons/select-all.svg
    icons/stop.svg
    icons/tree.svg
    icons/unlock.svg
    icons/up.svg
    icons/warning.svg
    icons/zoom-in.svg
    icons/zoom-out.svg
    icons/zoom-reset.svg
)
# KSyntaxHighlighting looks for an application's definitions under this prefix.
qt_add_resources(dlo_resources syntax PREFIX /org.kde.syntax-highlighting/syntax-addons BASE syntax FILES syntax/payload-json.xml)
