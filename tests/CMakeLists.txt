# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# One executable for each folder, and one process for each test class (docs/development/testing.md).
include(support/suite.cmake)

if(NOT WIN32)
    pkg_check_modules(AvroC REQUIRED IMPORTED_TARGET avro-c) # writes what our reader reads; the program does not use it
endif()

# Fixtures that several folders use.
dlo_add_fixture(jsongenerator SOURCES models/payload/jsongenerator.cpp LINK dlo_payload)
dlo_add_fixture(lettersamples SOURCES models/exchange/lettersamples.cpp LINK dlo_exchange)
dlo_add_fixture(journalpeek SOURCES models/redrive/journalpeek.cpp LINK dlo_redrive dlo_testsupport)
dlo_add_fixture(program SOURCES app/command/program.cpp LINK dlo_session dlo_practice)
target_compile_definitions(dlo_program PUBLIC DLO_PROGRAM="$<TARGET_FILE:dead-letter-office>")

# A process of its own that saves drafts and waits to be killed.
qt_add_executable(drafthelper models/drafts/drafthelper.cpp)
target_link_libraries(drafthelper PRIVATE dlo_drafts dlo_testsupport dlo_options)
dlo_use_precompiled(drafthelper)

qt_add_executable(platformhelper models/platform/platformhelper.cpp)
target_link_libraries(platformhelper PRIVATE dlo_platform dlo_testsupport dlo_options)
dlo_use_precompiled(platformhelper)

get_target_property(qt_widgets_folder Qt6::Widgets INTERFACE_INCLUDE_DIRECTORIES)
list(FILTER qt_widgets_folder INCLUDE REGEX "/QtWidgets$")
dlo_add_suite(house DEFINE DLO_SOURCE_DIR="${PROJECT_SOURCE_DIR}" DLO_WIDGETS_FOLDER="${qt_widgets_folder}")

string(TOLOWER ${CMAKE_SYSTEM_NAME} system)
dlo_add_suite(models/platform WITH ${system} LINK dlo_session
    DEFINE PLATFORM_HELPER="$<TARGET_FILE:platformhelper>" START platformhelper)
dlo_add_suite(models/core LINK dlo_core)
dlo_add_suite(models/storage LINK dlo_storage)
dlo_add_suite(models/brokers LINK dlo_diagnosis dlo_brokers dlo_fakebroker dlo_practice dlo_jsongenerator)
dlo_add_suite(models/brokers/ezgh LINK dlo_brokers dlo_practice)
dlo_add_suite(models/brokers/sqs LINK dlo_brokers dlo_sqsstub dlo_motoserver LIVE tst_sqsmoto)
dlo_add_suite(models/brokers/rabbitmq LINK dlo_plan dlo_watch dlo_fakebroker dlo_journalpeek dlo_rabbitserver)
dlo_add_suite(models/brokers/kafka DEFINE DLO_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
    LINK dlo_plan dlo_watch dlo_journalpeek dlo_kafkafixtures)
dlo_add_suite(contract SOURCES cases.cpp fakes.cpp
    LINK dlo_redrive dlo_practice dlo_fakebroker dlo_sqsstub dlo_motoserver dlo_rabbitserver dlo_kafkafixtures dlo_queentenant
    LIVE tst_contractmoto)
dlo_add_suite(models/exchange LINK dlo_lettersamples Qt6::Concurrent)
dlo_add_suite(models/payload LINK dlo_jsongenerator Qt6::Widgets)
dlo_add_suite(models/payload/decode LINK dlo_payload $<TARGET_NAME_IF_EXISTS:PkgConfig::AvroC> jsoncons)
dlo_add_suite(models/change SOURCES patchgenerator.cpp LINK dlo_repair dlo_jsongenerator)
dlo_add_suite(models/diagnosis SOURCES repaircase.cpp LINK dlo_repair dlo_fakebroker dlo_jsongenerator)
dlo_add_suite(models/masking LINK dlo_masking Qt6::Widgets)
dlo_add_suite(models/letters WITH search groups LINK dlo_letters dlo_fakebroker)
dlo_add_suite(models/redrive
    LINK dlo_plan dlo_faultrun dlo_fakebroker dlo_sqsstub dlo_journalpeek dlo_queentenant
    DEFINE REDRIVE_HELPER="$<TARGET_FILE:redrivehelper>" START redrivehelper)
if(NOT DLO_SCALE_TESTS)
    dlo_add_test(tst_queenlivepreflight test_models_redrive tst_preflightproperty) # DLO_TEST_QUEEN selects its rows
    dlo_set_up_test(tst_queenlivepreflight)
    set_property(TEST tst_queenlivepreflight APPEND PROPERTY LABELS slow)
endif()
dlo_add_suite(models/journal LINK dlo_redrive dlo_fakebroker dlo_journalpeek)
dlo_add_suite(models/plan SOURCES plansamples.cpp LINK dlo_repair dlo_fakebroker dlo_lettersamples dlo_journalpeek)
dlo_add_suite(models/drafts LINK dlo_drafts DEFINE DRAFT_HELPER="$<TARGET_FILE:drafthelper>" START drafthelper)
dlo_add_suite(models/depth LINK dlo_depth dlo_fakebroker)
dlo_add_suite(models/alerts LINK dlo_alerts)
dlo_add_suite(models/session LINK dlo_session dlo_practice dlo_sqsstub dlo_fakebroker)
dlo_add_suite(models/find LINK dlo_find dlo_fakebroker)
dlo_add_suite(models/sharing LINK dlo_sharing dlo_repair dlo_fakebroker)
dlo_add_suite(models/watch LINK dlo_watch dlo_repair dlo_practice dlo_fakebroker)

if(WIN32)
    return() # the remaining tests drive the program with POSIX signals, terminals and desktops
endif()

dlo_add_suite(monitoring SOURCES services.cpp
    LINK dlo_watch dlo_practice dlo_sqsstub dlo_rabbitserver dlo_kafkafixtures dlo_queentenant dlo_fakebroker)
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

dlo_add_suite(views/common LINK dlo_views_common dlo_alerts)
dlo_add_suite(views/depth LINK dlo_views_depth dlo_fakebroker)
dlo_add_suite(views/overview LINK dlo_views_overview dlo_fakebroker)
dlo_add_suite(views/editor LINK dlo_views_letter)
dlo_add_suite(views/letter LINK dlo_views_queuesettings dlo_fakebroker)
dlo_add_suite(views/redrive LINK dlo_views_redrive dlo_practice dlo_fakebroker dlo_program START dead-letter-office)
dlo_add_suite(views/combinedredrive
    LINK dlo_views_redrive dlo_find dlo_practice dlo_fakebroker dlo_sqsstub dlo_rabbitserver dlo_kafkafixtures dlo_queentenant)
dlo_add_suite(views/list LINK dlo_views_list dlo_fakebroker)
dlo_add_suite(views/history LINK dlo_views_history dlo_fakebroker)
dlo_add_suite(views/alerts LINK dlo_views_alerts dlo_fakebroker)
dlo_add_suite(views/causes LINK dlo_views_causes dlo_fakebroker)
dlo_add_suite(views/find LINK dlo_views_window dlo_practice dlo_fakebroker)
dlo_add_suite(views/help LINK dlo_views_help DEFINE DLO_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
dlo_add_suite(views/window LINK Qt6::DBus dlo_views_window dlo_practice dlo_fakebroker dlo_sqsstub dlo_rabbitserver dlo_kafkafixtures
    LIVE tst_windowsignin)

dlo_add_suite(app LINK dlo_app
    DEFINE DLO_PROGRAM="$<TARGET_FILE:dead-letter-office>" START dead-letter-office)
if(TEST tst_tour)
    set_tests_properties(tst_tour PROPERTIES TIMEOUT 1800)
    set_property(TEST tst_tour APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1800000)
    set_property(TEST tst_tour APPEND PROPERTY LABELS partly-slow)
endif()
dlo_add_suite(app/practice LINK dlo_practice DEFINE PRACTICE_SOURCES="${PROJECT_SOURCE_DIR}/app/practice")
dlo_add_suite(app/command LINK dlo_program dlo_command dlo_watch dlo_sqsstub dlo_rabbitserver dlo_kafkafixtures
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
