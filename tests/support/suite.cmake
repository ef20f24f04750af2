# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later

add_custom_target(test-suites)
add_library(dlo_sanitized_tests INTERFACE)
target_compile_options(dlo_sanitized_tests INTERFACE -fno-sanitize=undefined -g0)
add_compile_definitions($<$<BOOL:${DLO_SCALE_TESTS}>:DLO_SCALE_TESTS>)

set(DLO_PYTHON python3) # ./dev puts the one of build/venv first on the path

# Servers that CTest starts only for the tests that need them. RabbitMQ's alarms and restarts have one to themselves.
foreach(server rabbitmq_shared rabbitmq_faults kafka queen)
    string(REGEX MATCH "rabbit|kafka|queen" broker ${server})
    set(script ${DLO_PYTHON} -B ${CMAKE_CURRENT_LIST_DIR}/${broker}_server.py)
    add_test(NAME start_${server} COMMAND ${script} start --exit-with-parent ${PROJECT_BINARY_DIR}/${server})
    add_test(NAME stop_${server} COMMAND ${script} stop --kill ${PROJECT_BINARY_DIR}/${server})
    set_tests_properties(start_${server} PROPERTIES LABELS live FIXTURES_SETUP ${server} TIMEOUT 600 COST 100)
    set_tests_properties(stop_${server} PROPERTIES LABELS live FIXTURES_CLEANUP ${server} COST 100)
endforeach()

# dlo_add_test(name program [argument ...]) also records the test's CPU time in test-times.txt. The program may be a target.
function(dlo_add_test name program)
    if(WIN32)
        add_test(NAME ${name} COMMAND ${program} ${ARGN})
        return()
    endif()
    if(TARGET ${program})
        set(program $<TARGET_FILE:${program}>)
    endif()
    add_test(NAME ${name}
        COMMAND ${PROJECT_SOURCE_DIR}/tests/support/cpu-time ${PROJECT_BINARY_DIR}/test-times.txt ${name} ${program} ${ARGN})
endfunction()

# A Python test of the current folder. It gets the label "slow" if slow-cases.txt lists all its cases, and "partly-slow" if some.
# With QUICK, it needs no server and is part of the quick suite.
function(dlo_add_script name)
    set(list ${PROJECT_SOURCE_DIR}/tests/slow-cases.txt)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${list})
    dlo_add_test(${name} ${DLO_PYTHON} -X pycache_prefix=${PROJECT_BINARY_DIR}/pycache
        ${PROJECT_SOURCE_DIR}/tests/support/run_cases.py ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
    set_tests_properties(${name} PROPERTIES ENVIRONMENT DLO_PROGRAM=$<TARGET_FILE:dead-letter-office>)
    if(NOT "QUICK" IN_LIST ARGN)
        set_tests_properties(${name} PROPERTIES LABELS live)
    endif()
    dlo_set_up_test(${name})
    file(STRINGS ${list} lines REGEX "^${name} ")
    if(lines STREQUAL "${name} *")
        set_property(TEST ${name} APPEND PROPERTY LABELS slow)
    elseif(lines)
        set_property(TEST ${name} APPEND PROPERTY LABELS partly-slow)
    endif()
endfunction()

# What every test process gets. The timeout only ends a test that hangs.
function(dlo_set_up_test name)
    set_tests_properties(${name} PROPERTIES TIMEOUT 600 FAIL_REGULAR_EXPRESSION "QCRITICAL *:")
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT QT_QPA_PLATFORM=offscreen LC_ALL=C.UTF-8 AWS_EC2_METADATA_DISABLED=true
        ASAN_OPTIONS=handle_sigill=1:quarantine_size_mb=64:malloc_context_size=12
        LSAN_OPTIONS=suppressions=${PROJECT_SOURCE_DIR}/tests/support/lsan.supp)
    if(name STREQUAL "tst_kafkalivetransport")
        # librdkafka is not instrumented, so its use of freed memory shows only if that is overwritten.
        set_property(TEST ${name} PROPERTY ENVIRONMENT_MODIFICATION ASAN_OPTIONS=string_append::max_free_fill_size=256)
    endif()
    if(name MATCHES "^tst_rabbitlive")
        set(server rabbitmq_shared)
        if(name MATCHES "^tst_rabbitlivefault")
            set(server rabbitmq_faults)
            set_tests_properties(${name} PROPERTIES RESOURCE_LOCK ${server})
        endif()
        set_tests_properties(${name} PROPERTIES LABELS live FIXTURES_REQUIRED ${server} COST 90)
        set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT DLO_TEST_RABBITMQ=${PROJECT_BINARY_DIR}/${server}/server.json)
    elseif(name MATCHES "^tst_kafkalive")
        # COST starts them early, so that the restart, which mostly waits, overlaps with other tests.
        set_tests_properties(${name} PROPERTIES LABELS live FIXTURES_REQUIRED kafka COST 90)
        set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT DLO_TEST_KAFKA=${PROJECT_BINARY_DIR}/kafka/server.json)
        set_property(GLOBAL APPEND PROPERTY DLO_KAFKA_TESTS ${name})
    elseif(name MATCHES "^tst_queenlive")
        set_tests_properties(${name} PROPERTIES LABELS live FIXTURES_REQUIRED queen COST 90)
        set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT DLO_TEST_QUEEN=${PROJECT_BINARY_DIR}/queen/server.json)
    endif()
endfunction()

# Tests that restart Kafka run one at a time, after its other tests.
function(dlo_order_kafka_tests)
    get_property(others GLOBAL PROPERTY DLO_KAFKA_TESTS)
    set(faults ${others})
    list(FILTER faults INCLUDE REGEX "^tst_kafkalivefault")
    if(faults)
        list(REMOVE_ITEM others ${faults})
        set_tests_properties(${faults} PROPERTIES RESOURCE_LOCK kafka DEPENDS "${others}")
    endif()
endfunction()
cmake_language(DEFER CALL dlo_order_kafka_tests)

# Test code that several executables link: dlo_add_fixture(name SOURCES files LINK libraries) makes dlo_<name>.
function(dlo_add_fixture name)
    cmake_parse_arguments(ARG "" "" "SOURCES;LINK" ${ARGN})
    add_library(dlo_${name} STATIC ${ARG_SOURCES})
    target_include_directories(dlo_${name} PUBLIC ${PROJECT_SOURCE_DIR}/tests)
    target_link_libraries(dlo_${name} PUBLIC ${ARG_LINK} Qt6::Test PRIVATE dlo_options)
    dlo_use_precompiled(dlo_${name})
endfunction()

# Adds test sources to an executable in batches of DLO_UNITY_BATCH, each source in a namespace of its own (batch.cmake).
function(dlo_add_test_batches target)
    set(folder ${CMAKE_CURRENT_BINARY_DIR}/${target}.batches)
    set(script ${PROJECT_SOURCE_DIR}/tests/support/batch.cmake)
    set(CMAKE_ADD_CUSTOM_COMMAND_DEPENDS_EXPLICIT_ONLY ON)
    set(size 1)
    if(DLO_UNITY_BUILD)
        math(EXPR size "(${DLO_UNITY_BATCH} + 1) / 2") # a test file is about twice as long as a source file
    endif()
    list(LENGTH ARGN count)
    dlo_batch_size(size ${count} ${size})
    math(EXPR last "${count} - 1")
    foreach(first RANGE 0 ${last} ${size})
        list(SUBLIST ARGN ${first} ${size} sources)
        list(JOIN sources "|" joined)
        add_custom_command(OUTPUT ${folder}/batch${first}.cpp DEPENDS ${sources} ${script} VERBATIM
            COMMAND ${CMAKE_COMMAND} -DSOURCES=${joined} -DOUTPUT=${folder}/batch${first}.cpp
                -DMOC=$<TARGET_FILE:Qt6::moc> -P ${script})
        target_sources(${target} PRIVATE ${folder}/batch${first}.cpp)
    endforeach()
    target_include_directories(${target} PRIVATE ${folder})
    target_link_libraries(${target} PRIVATE dlo_testmain dlo_testsupport dlo_options)
    if(DLO_SANITIZE)
        # The program is checked for undefined behaviour and has line numbers; in the tests, both would only slow the
        # build. Linking an interface puts the options after those of dlo_options.
        target_link_libraries(${target} PRIVATE dlo_sanitized_tests)
    endif()
    dlo_use_precompiled(${target})
    add_dependencies(test-suites ${target})
endfunction()

# Every tst_*.cpp of a folder, as the executable test_<folder> and one CTest test each.
#   WITH     subfolders whose tests belong to it     SOURCES  fixtures of this folder alone
#   LINK     libraries                               DEFINE   preprocessor definitions
#   START    programs that the tests start           LIVE     tests that need a server (./dev test --live)
function(dlo_add_suite folder)
    cmake_parse_arguments(ARG "" "" "WITH;SOURCES;LINK;DEFINE;START;LIVE" ${ARGN})
    set(path ${CMAKE_CURRENT_SOURCE_DIR}/${folder})
    list(TRANSFORM ARG_WITH PREPEND ${path}/)
    list(TRANSFORM ARG_SOURCES PREPEND ${path}/)
    set(folders ${path} ${ARG_WITH})
    list(TRANSFORM folders APPEND /tst_*.cpp OUTPUT_VARIABLE patterns)
    file(GLOB sources CONFIGURE_DEPENDS ${patterns})
    set_property(GLOBAL APPEND PROPERTY DLO_TEST_SOURCES ${sources})
    if(WIN32)
        list(FILTER sources EXCLUDE REGEX "/tst_((rabbit|kafka|queen)live|avrolibrary)") # their peers are set up on Linux
    endif()
    if(DLO_SCALE_TESTS)
        foreach(source IN LISTS sources)
            file(STRINGS ${source} uses REGEX "support/scale[.]h")
            if(NOT uses)
                list(REMOVE_ITEM sources ${source})
            endif()
        endforeach()
        if(NOT sources)
            return()
        endif()
    endif()

    string(REPLACE / _ target test_${folder})
    add_executable(${target} ${ARG_SOURCES})
    target_compile_definitions(${target} PRIVATE DLO_TEST_DATA="${PROJECT_SOURCE_DIR}/tests/data" ${ARG_DEFINE})
    target_link_libraries(${target} PRIVATE ${ARG_LINK})
    dlo_add_test_batches(${target} ${sources})
    if(ARG_START)
        add_dependencies(${target} ${ARG_START})
    endif()
    foreach(source IN LISTS sources)
        cmake_path(GET source STEM name)
        dlo_add_test(${name} ${target} ${name})
        dlo_set_up_test(${name})
        if(name IN_LIST ARG_LIVE)
            set_tests_properties(${name} PROPERTIES LABELS live)
        endif()
    endforeach()
endfunction()

# A test in a folder without a suite would never run.
function(dlo_check_suites)
    file(GLOB_RECURSE forgotten CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/tst_*.cpp)
    get_property(sources GLOBAL PROPERTY DLO_TEST_SOURCES)
    list(REMOVE_ITEM forgotten ${sources})
    list(FILTER forgotten EXCLUDE REGEX "/platform/windows/")
    if(forgotten AND NOT WIN32)
        message(FATAL_ERROR "No dlo_add_suite() in tests/CMakeLists.txt has these tests: ${forgotten}")
    endif()
endfunction()
cmake_language(DEFER CALL dlo_check_suites)
