# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
dlo_add_test(NAME tst_windowparts SOURCES tst_windowparts.cpp LINK dlo_views_window dlo_testsupport)
dlo_add_test(NAME tst_connectiondialog SOURCES tst_connectiondialog.cpp windowfixture.h
    LINK dlo_views_window dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_connectionwidth SOURCES tst_connectionwidth.cpp windowfixture.h
    LINK dlo_views_window dlo_fakebroker dlo_testsupport dlo_translations)
dlo_add_test(NAME tst_closing SOURCES tst_closing.cpp windowfixture.h LINK dlo_views_window dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_credentials SOURCES tst_credentials.cpp windowfixture.h
    LINK dlo_views_window dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_hiddennames SOURCES tst_hiddennames.cpp windowfixture.h
    LINK dlo_views_window dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_journalnotice SOURCES tst_journalnotice.cpp windowfixture.h
    LINK dlo_views_window dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_mainwindow SOURCES tst_mainwindow.cpp windowfixture.h LINK dlo_views_window dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_letterspane SECONDS 180 SOURCES tst_letterspane.cpp windowfixture.h LINK dlo_views_window dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_keyswindow SOURCES tst_keyswindow.cpp windowfixture.h
    LINK dlo_views_window dlo_practice dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_draftswindow SOURCES tst_draftswindow.cpp windowfixture.h
    LINK dlo_views_window dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_exportdialog SECONDS 180 SOURCES tst_exportdialog.cpp windowfixture.h
    LINK dlo_views_window dlo_exchange dlo_fakebroker dlo_testsupport)
# It measures how long the loop stands still; what else the machine does is not its doing.
set_tests_properties(tst_exportdialog PROPERTIES RUN_SERIAL ON)
foreach(name tst_tray tst_purge tst_moveflow tst_treerows tst_letterselection tst_groupsflow tst_autorefresh)
    dlo_add_test(NAME ${name} SOURCES ${name}.cpp windowfixture.h LINK dlo_views_window dlo_fakebroker dlo_testsupport)
endforeach()
dlo_add_test(NAME tst_alerttray SOURCES tst_alerttray.cpp windowfixture.h LINK dlo_views_window dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_alertsflow SOURCES tst_alertsflow.cpp windowfixture.h LINK dlo_views_window dlo_fakebroker dlo_testsupport)
foreach(name tst_filterbar tst_lettercolumns tst_brokeroptions tst_wideselection)
    dlo_add_test(NAME ${name} SOURCES ${name}.cpp LINK dlo_views_window dlo_fakebroker)
endforeach()
dlo_add_test(NAME tst_millionletters SECONDS 180 SOURCES tst_millionletters.cpp
    LINK dlo_views_window dlo_fakebroker dlo_testsupport)
# It measures how long the loop stands still; what else the machine does is not its doing.
set_tests_properties(tst_millionletters PROPERTIES RUN_SERIAL ON)
dlo_add_test(NAME tst_cloudrepair SOURCES tst_cloudrepair.cpp windowfixture.h
    LINK dlo_views_window dlo_fakebroker dlo_testsupport dlo_sqsstub dlo_practice)
dlo_add_test(NAME tst_cloudconnection SOURCES tst_cloudconnection.cpp windowfixture.h
    LINK dlo_views_window dlo_fakebroker dlo_testsupport dlo_sqsstub dlo_practice)
