# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# One executable for each folder, and one process for each test class (docs/development/testing.md).
include(support/suite.cmake)

if(NOT WIN32)
    pkg_check_modules(AvroC REQUIRED IMPORTED_TARGET avro-c) # writes what our reader reads; the program does not use it
endif()

# Fixtures that several folders use.
dlo_add_fixture(jsongenerator SOURCES models/payload/document/jsongenerator.cpp LINK dlo_payload)
dlo_add_fixture(lettersamples SOURCES models/messages/exchange/lettersamples.cpp LINK dlo_messages)
dlo_add_fixture(journalpeek SOURCES models/redrive/journalpeek.cpp LINK dlo_redrive dlo_testsupport)
dlo_add_fixture(program SOURCES app/command/program.cpp LINK dlo_triage dlo_practice)
target_compile_definitions(dlo_program PUBLIC DLO_PROGRAM="$<TARGET_FILE:dead-letter-office>")

# A process of its own that saves drafts and waits to be killed.
qt_add_executable(drafthelper models/journal/drafts/drafthelper.cpp)
target_link_libraries(drafthelper PRIVATE dlo_journal dlo_testsupport dlo_options)
dlo_use_precompiled(drafthelper)

qt_add_executable(platformhelper models/base/platform/platformhelper.cpp)
target_link_libraries(platformhelper PRIVATE dlo_base dlo_testsupport dlo_options)
dlo_use_precompiled(platformhelper)

get_target_property(qt_widgets_folder Qt6::Widgets INTERFACE_INCLUDE_DIRECTORIES)
list(FILTER qt_widgets_folder INCLUDE REGEX "/QtWidgets$")
dlo_add_suite(house DEFINE DLO_SOURCE_DIR="${PROJECT_SOURCE_DIR}" DLO_WIDGETS_FOLDER="${qt_widgets_folder}")

string(TOLOWER ${CMAKE_SYSTEM_NAME} system)
dlo_add_suite(models/base WITH core platform platform/${system} storage LINK dlo_session
    DEFINE PLATFORM_HELPER="$<TARGET_FILE:platformhelper>" START platformhelper)
dlo_add_suite(models/brokers LINK dlo_messages dlo_fakebroker dlo_practice dlo_jsongenerator)
dlo_add_suite(models/brokers/ezgh LINK dlo_practice)
dlo_add_suite(models/brokers/sqs LINK dlo_brokers dlo_sqsstub dlo_motoserver LIVE tst_sqsmoto)
dlo_add_suite(models/brokers/rabbitmq LINK dlo_triage dlo_fakebroker dlo_journalpeek dlo_rabbitserver)
dlo_add_suite(models/brokers/kafka DEFINE DLO_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
    LINK dlo_triage dlo_journalpeek dlo_kafkafixtures)
dlo_add_suite(contract SOURCES cases.cpp fakes.cpp
    LINK dlo_redrive dlo_practice dlo_fakebroker dlo_sqsstub dlo_motoserver dlo_rabbitserver dlo_kafkafixtures dlo_queentenant
    LIVE tst_contractmoto)
dlo_add_suite(models/payload WITH decode document fix masking SOURCES fix/patchgenerator.cpp
    LINK dlo_triage dlo_jsongenerator Qt6::Widgets $<TARGET_NAME_IF_EXISTS:PkgConfig::AvroC>)
dlo_add_suite(models/messages WITH diagnosis exchange groups list search SOURCES diagnosis/repaircase.cpp
    LINK dlo_triage dlo_fakebroker dlo_jsongenerator dlo_lettersamples)
dlo_add_suite(models/journal WITH drafts LINK dlo_redrive dlo_fakebroker dlo_journalpeek
    DEFINE DRAFT_HELPER="$<TARGET_FILE:drafthelper>" START drafthelper)
dlo_add_suite(models/monitoring WITH alerts depth LINK dlo_monitoring dlo_fakebroker)
dlo_add_suite(models/redrive WITH plan SOURCES plan/plansamples.cpp
    LINK dlo_triage dlo_faultrun dlo_fakebroker dlo_sqsstub dlo_journalpeek dlo_lettersamples dlo_queentenant
    DEFINE REDRIVE_HELPER="$<TARGET_FILE:redrivehelper>" START redrivehelper)
if(NOT DLO_SCALE_TESTS)
    dlo_add_test(tst_queenlivepreflight test_models_redrive tst_preflightproperty) # DLO_TEST_QUEEN selects its rows
    dlo_set_up_test(tst_queenlivepreflight)
    set_property(TEST tst_queenlivepreflight APPEND PROPERTY LABELS slow)
endif()
dlo_add_suite(models/session LINK dlo_triage dlo_practice dlo_sqsstub dlo_fakebroker)
dlo_add_suite(models/triage WITH find sharing team watch LINK dlo_triage dlo_practice dlo_fakebroker)

if(WIN32)
    return() # the remaining tests drive the program with POSIX signals, terminals and desktops
endif()

dlo_add_suite(monitoring SOURCES services.cpp
    LINK dlo_triage dlo_practice dlo_sqsstub dlo_rabbitserver dlo_kafkafixtures dlo_queentenant dlo_fakebroker)
if(NOT DLO_SCALE_TESTS)
    dlo_add_test(tst_queenliveblockages test_monitoring tst_queenblockages watching:real)
    dlo_set_up_test(tst_queenliveblockages)
    foreach(row queen rabbitmq kafka)
        string(REPLACE mq "" name tst_${row}livealerts)
        dlo_add_test(${name} test_monitoring tst_alertmatrix alerts:${row})
        dlo_set_up_test(${name})
    endforeach()
    dlo_add_test(tst_queenlivepast test_monitoring tst_pastfailures aWeekend:queen)
    dlo_add_test(tst_rabbitlivepast test_monitoring tst_pastfailures aWeekend:rabbitmq rabbitDeliversNothingUnasked)
    dlo_add_test(tst_kafkalivepast test_monitoring tst_pastfailures aWeekend:kafka kafkaMarksAndTimestamps)
    foreach(broker queen rabbit kafka)
        dlo_set_up_test(tst_${broker}livepast)
    endforeach()
endif()

dlo_add_suite(views/common LINK dlo_views_common)
dlo_add_suite(views/editor LINK dlo_views_messages)
dlo_add_suite(views/overview WITH causes depth LINK dlo_views_overview dlo_fakebroker)
dlo_add_suite(views/messages WITH list message LINK dlo_views_connections dlo_fakebroker)
dlo_add_suite(views/redrive WITH combined history START dead-letter-office
    LINK dlo_views_redrive dlo_practice dlo_program dlo_sqsstub dlo_rabbitserver dlo_kafkafixtures dlo_queentenant)
dlo_add_suite(views/connections WITH alerts LINK dlo_views_connections dlo_fakebroker)
dlo_add_suite(views/search LINK dlo_views_window dlo_practice dlo_fakebroker)
dlo_add_suite(views/window WITH help DEFINE DLO_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
    LINK Qt6::DBus dlo_views_window dlo_practice dlo_sqsstub dlo_rabbitserver dlo_kafkafixtures LIVE tst_windowsignin)

dlo_add_suite(app LINK dlo_app
    DEFINE DLO_PROGRAM="$<TARGET_FILE:dead-letter-office>" START dead-letter-office)
if(TEST tst_tour)
    set_tests_properties(tst_tour PROPERTIES TIMEOUT 1800)
    set_property(TEST tst_tour APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1800000)
    set_property(TEST tst_tour APPEND PROPERTY LABELS partly-slow)
endif()
dlo_add_suite(app/practice LINK dlo_practice DEFINE PRACTICE_SOURCES="${PROJECT_SOURCE_DIR}/app/practice")
dlo_add_suite(app/command LINK dlo_program dlo_command dlo_triage dlo_sqsstub dlo_rabbitserver dlo_kafkafixtures
    START dead-letter-office)
dlo_add_suite(app/nights LINK dlo_program dlo_command dlo_fakebroker dlo_sqsstub START dead-letter-office)

add_subdirectory(fuzz)
if(NOT DLO_SCALE_TESTS)
    add_subdirectory(clients)
    add_subdirectory(consumers)
    add_subdirectory(desktop)
    dlo_add_test(tst_tidy ${DLO_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/house/tst_tidy.py -v)
    set_tests_properties(tst_tidy PROPERTIES LABELS live ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/packaging) # it needs git

    find_program(DLO_DESKTOP_FILE_VALIDATE desktop-file-validate REQUIRED)
    find_program(DLO_APPSTREAMCLI appstreamcli REQUIRED)
    set(app_files ${PROJECT_SOURCE_DIR}/packaging/io.github.deadletteroffice.DeadLetterOffice)
    add_test(NAME install COMMAND ${CMAKE_COMMAND} --install ${PROJECT_BINARY_DIR} --prefix ${CMAKE_CURRENT_BINARY_DIR}/installed)
    add_test(NAME desktop_file COMMAND ${DLO_DESKTOP_FILE_VALIDATE} ${app_files}.desktop)
    add_test(NAME appstream_metainfo
        COMMAND ${DLO_APPSTREAMCLI} validate --no-net --override=url-homepage-missing=info ${app_files}.metainfo.xml)
endif()
