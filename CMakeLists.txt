# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)

project(dead-letter-office VERSION 0.5.0 LANGUAGES CXX
        DESCRIPTION "Inspect, repair and redrive messages in dead-letter queues")
if((CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
   OR (CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 22))
    message(FATAL_ERROR "The build needs GCC 16 or Clang 22, but ${CMAKE_CXX_COMPILER} is version ${CMAKE_CXX_COMPILER_VERSION}. "
        "Set CXX to a newer compiler, and run cmake again with --fresh.")
endif()

option(DLO_WARNINGS_AS_ERRORS "Stop on any warning (as in CI)" OFF)
option(DLO_BUILD_TESTS "Build the tests (the presets switch it on)" OFF)
option(DLO_SCALE_TESTS "Build only the tests that have large cases, at full size (./dev test --scale)" OFF)
option(DLO_BUILD_BENCHMARKS "Build the benchmarks (./dev bench)" OFF)
option(DLO_UNITY_BUILD "Compile the files of a library together" ON)
set(DLO_UNITY_BATCH 32 CACHE STRING "Files compiled together: more is faster from scratch, fewer after an edit")
option(DLO_OPTIMISE_HOT_PATHS "In an unoptimised build, optimise the sources that a library lists under OPTIMISE" OFF)
option(DLO_IGNORE_EXCEPTIONS "With Clang, compile no clean-up code for exceptions where nothing catches them" OFF)
option(DLO_FUZZ "Build the fuzz targets for libFuzzer; needs clang with its runtime library" OFF)
set(DLO_SANITIZE "" CACHE STRING "Sanitizers for -fsanitize=, for example address,undefined")

if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Build type" FORCE)
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and the scan reads each file once more
if(BUILD_SHARED_LIBS)
    # For development: the tests share one copy of the code, and are not linked again when it changes.
    set(CMAKE_LINK_DEPENDS_NO_SHARED ON)
    set(CMAKE_LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib) # each library is looked for in every folder of the run path
    set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)
    string(APPEND CMAKE_SHARED_LINKER_FLAGS " -Wl,-Bsymbolic-functions") # fewer symbols to look up when a process starts
    string(APPEND CMAKE_EXE_LINKER_FLAGS " -Wl,--no-allow-shlib-undefined") # else what is missing shows when it is called
else()
    set(CMAKE_CXX_VISIBILITY_PRESET hidden)
endif()
if(LINUX)
    include(packaging/libstdcxx.cmake)
endif()
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

find_package(Qt6 6.8 REQUIRED COMPONENTS Core Gui Widgets Network Charts Sql Concurrent Svg Test)
if(CMAKE_CROSSCOMPILING)
    find_package(Qt6LinguistTools 6.8 REQUIRED PATHS ${QT_HOST_PATH_CMAKE_DIR} NO_CMAKE_FIND_ROOT_PATH)
else()
    find_package(Qt6 6.8 REQUIRED COMPONENTS LinguistTools)
endif()
if(NOT WIN32)
    find_package(Qt6 6.8 REQUIRED COMPONENTS DBus)
endif()
find_package(KF6SyntaxHighlighting 6.13 REQUIRED)
find_package(QCoro6 0.11 REQUIRED COMPONENTS Core)
if(WIN32)
    find_package(Qt6Keychain 0.15 REQUIRED) # splits secrets that exceed Credential Manager's 2,560 bytes
else()
    find_package(Qt6Keychain REQUIRED)
endif()
find_package(jsoncons 1.2 REQUIRED)
find_package(OpenSSL 3 REQUIRED COMPONENTS Crypto SSL)
find_package(ZLIB 1.2.11 REQUIRED)
find_package(zstd 1.5 REQUIRED)
find_package(lz4 1.9 REQUIRED)
find_package(Snappy 1.1.9 REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(RabbitMQ REQUIRED IMPORTED_TARGET librabbitmq>=0.15)
if(WIN32) # its pkg-config file gives the name that the library has on Linux
    find_library(DLO_RABBITMQ_LIBRARY NAMES rabbitmq rabbitmq.4 librabbitmq.4 REQUIRED)
    set_target_properties(PkgConfig::RabbitMQ PROPERTIES INTERFACE_LINK_LIBRARIES ${DLO_RABBITMQ_LIBRARY})
endif()
pkg_check_modules(RdKafka REQUIRED IMPORTED_TARGET rdkafka>=2.8)
pkg_check_modules(Protobuf REQUIRED IMPORTED_TARGET protobuf>=3.21)
if(LINUX AND CMAKE_BUILD_TYPE STREQUAL "Release") # it would hide errors from the sanitizers
    pkg_check_modules(Tcmalloc REQUIRED libtcmalloc_minimal>=2.15)
endif()
include(FeatureSummary)
set_package_properties(KF6SyntaxHighlighting PROPERTIES PURPOSE "Highlights payloads in the editor")
set_package_properties(QCoro6 PROPERTIES PURPOSE "Coroutines: push-then-delete reads as it happens")
set_package_properties(Qt6Keychain PROPERTIES PURPOSE "Keeps passwords and tokens")
set_package_properties(jsoncons PROPERTIES PURPOSE "Checks payloads against a JSON Schema")
set_package_properties(OpenSSL PROPERTIES PURPOSE "Opens encrypted payloads")
set_package_properties(ZLIB PROPERTIES PURPOSE "Unpacks answers, and notices when one was cut short, and payloads")
set_package_properties(zstd PROPERTIES PURPOSE "Unpacks payloads")
set_package_properties(lz4 PROPERTIES PURPOSE "Unpacks payloads")
set_package_properties(Snappy PROPERTIES PURPOSE "Packs payloads again after an edit")

qt_standard_project_setup()
set(CMAKE_AUTOMOC OFF) # see dlo_run_moc()
set(CMAKE_AUTOUIC OFF)

# Everything of ours links this: warnings, sanitizers, and the Qt switches that forbid silent conversions.
add_library(dlo_options INTERFACE)
target_compile_options(dlo_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual)
# GCC takes the sources of a unity batch for headers, and warns of every file-local type in a class or coroutine.
target_compile_options(dlo_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
if(WIN32)
    enable_language(RC)
    # The headers of OpenSSL and librdkafka include windows.h.
    target_compile_definitions(dlo_options INTERFACE WIN32_LEAN_AND_MEAN NOGDI NOMINMAX=1)
    target_compile_options(dlo_options INTERFACE $<$<COMPILE_LANG_AND_ID:CXX,GNU>:-Wa,-mbig-obj>)
    # The parsers' nesting limits assume the 8 MiB that each thread has on Linux.
    target_link_options(dlo_options INTERFACE LINKER:--stack,8388608)
else()
    add_compile_options(-fPIC) # the same for programs and libraries, so that one precompiled header serves both
endif()
if(DLO_WARNINGS_AS_ERRORS)
    target_compile_options(dlo_options INTERFACE -Werror)
endif()
if(DLO_FUZZ)
    target_compile_options(dlo_options INTERFACE -fsanitize=fuzzer-no-link)
endif()
if(DLO_SANITIZE)
    target_compile_options(dlo_options INTERFACE -fsanitize=${DLO_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
    target_link_options(dlo_options INTERFACE -fsanitize=${DLO_SANITIZE})
    # Where UBSan would describe each check in the program, which makes it four times as large, it only stops: ASan then
    # tells where (handle_sigill).
    target_compile_options(dlo_options INTERFACE $<$<NOT:$<BOOL:${DLO_FUZZ}>>:-fsanitize-trap=undefined>)
    if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT DLO_FUZZ)
        target_compile_options(dlo_options INTERFACE -fsanitize-ignorelist=${PROJECT_SOURCE_DIR}/tests/support/ubsan-ignore.txt)
    endif()
    target_compile_definitions(dlo_options INTERFACE DLO_SANITIZED)
endif()
target_compile_definitions(dlo_options INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_URL_CAST_FROM_STRING QT_NO_CAST_FROM_BYTEARRAY QT_NO_FOREACH QT_NO_KEYWORDS
    QT_NO_NARROWING_CONVERSIONS_IN_CONNECT)
find_program(DLO_MOLD mold)
if(DLO_MOLD AND NOT WIN32)
    # The index takes the place of name tables that are three times as large as all else in a program.
    target_link_options(dlo_options INTERFACE -fuse-ld=mold $<$<CONFIG:Debug>:-Wl,--gdb-index>)
    # Debian 13's mold cannot read the script with which GCC 16 adds that library, and nothing needs it.
    target_link_options(dlo_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-fno-link-libatomic>)
endif()

# Qt's headers and our most used ones, compiled once with their templates instantiated: Clang then takes half the time for a
# file. GCC gains nothing by so large a one. GCC builds show a missing include, and tst_layering a forbidden one.
function(dlo_add_precompiled name)
    if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
        return()
    endif()
    set(target dlo_precompiled_${name})
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/${target}.cpp CONTENT "")
    add_library(${target} STATIC ${PROJECT_BINARY_DIR}/${target}.cpp)
    target_link_libraries(${target} PRIVATE dlo_options Qt6::Network Qt6::Sql Qt6::Widgets QCoro6::Core)
    target_precompile_headers(${target} PRIVATE <QtCore> <QtWidgets> <QTcpServer> <QTcpSocket>
        <QtTest/QSignalSpy> <QtTest/QTest> <QCoroFuture> <QCoroTask> <deque> <expected> <mutex> <ranges> <span> <stop_token>
        models/base/core/job.h models/base/core/userfile.h models/brokers/broker.h models/brokers/blocks/letterentry.h
        models/brokers/descriptor.h models/brokers/progress/progressreader.h ${ARGN})
    target_include_directories(${target} PRIVATE models)
    target_compile_options(${target} PRIVATE "SHELL:-Xclang -fno-pch-timestamp") # else ccache keeps nothing
endfunction()
dlo_add_precompiled(lower)
dlo_add_precompiled(upper
    models/messages/exchange/lettersreader.h models/messages/groups/lettersnapshot.h models/monitoring/alerts/alertrule.h
    models/messages/diagnosis/validation/violation.h models/redrive/preflight/preflight.h models/redrive/redriverunner.h
    models/monitoring/dlq/dlqindex.h models/redrive/plan/savedplan.h models/redrive/verification/verification.h
    models/session/profilestore.h models/session/session.h models/triage/decisions/causeshare.h
    models/triage/notes/decisionstore.h models/triage/workspace/workspace.h)

# The layers below the journal use the smaller header, so that an edit above them does not compile them again.
function(dlo_use_precompiled target)
    set(name upper)
    if(target MATCHES "^dlo_(base|brokers|payload|messages|practice)$")
        set(name lower)
    endif()
    if(TARGET dlo_precompiled_${name})
        target_precompile_headers(${target} REUSE_FROM dlo_precompiled_${name})
        # Only the schema check throws and catches. The option changes nothing in a precompiled header.
        if(DLO_IGNORE_EXCEPTIONS AND NOT target STREQUAL "dlo_payload")
            target_compile_options(${target} PRIVATE -fignore-exceptions "SHELL:-Xclang -fno-validate-pch")
        endif()
    endif()
endfunction()

# Adds the meta-object code of the headers among the given files.
function(dlo_run_moc target)
    list(FILTER ARGN INCLUDE REGEX "[.]h$")
    list(TRANSFORM ARGN PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
    list(JOIN ARGN "|" headers)
    set(output ${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/mocs_compilation.cpp)
    set(script ${PROJECT_SOURCE_DIR}/packaging/moc.cmake)
    set(CMAKE_ADD_CUSTOM_COMMAND_DEPENDS_EXPLICIT_ONLY ON) # moc need not wait for the libraries that the target links
    add_custom_command(OUTPUT ${output} DEPENDS ${ARGN} ${script} Qt6::moc COMMENT "Running moc for ${target}" VERBATIM
        COMMAND ${CMAKE_COMMAND} -DHEADERS=${headers} -DOUTPUT=${output} -DMOC=$<TARGET_FILE:Qt6::moc> -P ${script})
    target_sources(${target} PRIVATE ${output})
    set_source_files_properties(${output} PROPERTIES UNITY_GROUP part0)
endfunction()

# The size of equal batches of at most the given size.
function(dlo_batch_size result count most)
    math(EXPR batches "(${count} + ${most} - 1) / ${most}")
    math(EXPR size "(${count} + ${batches} - 1) / ${batches}")
    set(${result} ${size} PARENT_SCOPE)
endfunction()

# With DLO_UNITY_BUILD, up to DLO_UNITY_BATCH files of one library are compiled as one: most of a file's time goes into templates that
# its neighbours use too. So a name that a file keeps to itself is unique in its library (tst_localnames).
function(dlo_compile_together target)
    set_target_properties(${target} PROPERTIES UNITY_BUILD ${DLO_UNITY_BUILD} UNITY_BUILD_MODE GROUP)
    list(FILTER ARGN INCLUDE REGEX "[.]cpp$")
    list(LENGTH ARGN count)
    dlo_batch_size(size ${count} ${DLO_UNITY_BATCH})
    set(index 0)
    foreach(source IN LISTS ARGN)
        math(EXPR batch "${index} / ${size}")
        math(EXPR index "${index} + 1")
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP part${batch})
    endforeach()
endfunction()

# Compiles the given sources as one unit, with -O2.
function(dlo_optimise target)
    set_source_files_properties(${ARGN} PROPERTIES HEADER_FILE_ONLY ON)
    list(TRANSFORM ARGN REPLACE "^(.+)$" "#include \"${CMAKE_CURRENT_SOURCE_DIR}/\\1\" // NOLINT(bugprone-suspicious-include)\n")
    list(JOIN ARGN "" text)
    set(unit ${CMAKE_CURRENT_BINARY_DIR}/${target}_optimised.cpp)
    file(CONFIGURE OUTPUT ${unit} CONTENT "${text}")
    target_sources(${target} PRIVATE ${unit})
    # The precompiled header was made without -O2, which changes only the macros __OPTIMIZE__ and __NO_INLINE__.
    set_source_files_properties(${unit} PROPERTIES COMPILE_OPTIONS "-O2;$<$<CXX_COMPILER_ID:Clang>:-Xclang;-fno-validate-pch>")
endfunction()

# The sources in and below the current folder, as a library that links only what it may know, so that a wrong include does not
# link. tst_layering checks the include lines too.
#   dlo_add_library(NAME name ROOT include-folder LINK libraries WITHOUT paths OPTIMISE patterns)
# OPTIMISE selects the sources that run for each byte or message of a large list: see DLO_OPTIMISE_HOT_PATHS.
function(dlo_add_library)
    cmake_parse_arguments(ARG "" "NAME;ROOT" "LINK;WITHOUT;OPTIMISE" ${ARGN})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp *.h)
    foreach(path IN LISTS ARG_WITHOUT)
        list(FILTER sources EXCLUDE REGEX "^${path}(/|$)")
    endforeach()
    add_library(dlo_${ARG_NAME} ${sources})
    set_property(GLOBAL APPEND PROPERTY DLO_LIBRARIES dlo_${ARG_NAME})
    target_include_directories(dlo_${ARG_NAME} PUBLIC ${ARG_ROOT})
    target_link_libraries(dlo_${ARG_NAME} PUBLIC ${ARG_LINK} PRIVATE dlo_options)
    dlo_use_precompiled(dlo_${ARG_NAME})
    dlo_run_moc(dlo_${ARG_NAME} ${sources})
    set(hot "")
    foreach(pattern IN LISTS ARG_OPTIMISE)
        file(GLOB matches RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${pattern})
        if(NOT matches)
            message(FATAL_ERROR "OPTIMISE: no source matches ${pattern}")
        endif()
        list(APPEND hot ${matches})
    endforeach()
    if(hot AND DLO_OPTIMISE_HOT_PATHS)
        dlo_optimise(dlo_${ARG_NAME} ${hot})
        list(REMOVE_ITEM sources ${hot})
    endif()
    dlo_compile_together(dlo_${ARG_NAME} ${sources})
endfunction()

add_subdirectory(models)
add_subdirectory(resources)
add_subdirectory(views)
add_subdirectory(app)
add_subdirectory(translations)
if(DLO_BUILD_TESTS OR DLO_BUILD_BENCHMARKS)
    add_subdirectory(tests/support)
endif()
if(DLO_BUILD_TESTS)
    enable_testing()
    add_subdirectory(tests)
endif()
if(DLO_BUILD_BENCHMARKS)
    add_subdirectory(tests/bench)
endif()
if(WIN32)
    add_subdirectory(packaging/windows)
else()
    add_subdirectory(packaging)
endif()

feature_summary(WHAT REQUIRED_PACKAGES_NOT_FOUND FATAL_ON_MISSING_REQUIRED_PACKAGES)
