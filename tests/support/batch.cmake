# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Writes OUTPUT, one translation unit of the test SOURCES (separated by "|"), and runs MOC on them. Headers and fixtures come
# first and are compiled once. Each source follows in a namespace named after it, so that tests do not see each other's names.
cmake_minimum_required(VERSION 4.4)
string(REPLACE "|" ";" SOURCES "${SOURCES}")
cmake_path(GET OUTPUT PARENT_PATH output_folder)
file(MAKE_DIRECTORY ${output_folder})

set(headers "")
set(bodies "")
foreach(source IN LISTS SOURCES)
    cmake_path(GET source STEM name)
    cmake_path(GET source PARENT_PATH folder)
    file(STRINGS ${source} lines REGEX "^#include " ENCODING UTF-8)
    foreach(line IN LISTS lines)
        if(NOT line MATCHES "^#include ([<\"]([^>\"]+)[>\"])")
            continue()
        endif()
        set(header ${CMAKE_MATCH_1})
        if(CMAKE_MATCH_2 STREQUAL "${name}.moc")
            # Given no include folder, moc reads the one file instead of all of Qt; so no slot of a test may be behind an #if.
            execute_process(COMMAND ${MOC} ${source} OUTPUT_VARIABLE code COMMAND_ERROR_IS_FATAL ANY)
            file(WRITE ${output_folder}/${name}.moc "${code}")
            string(REGEX MATCHALL "\n#include <[^>]+>" moc_headers "${code}")
            list(TRANSFORM moc_headers REPLACE "\n#include " "")
            list(APPEND headers ${moc_headers})
        elseif(EXISTS ${folder}/${CMAKE_MATCH_2})
            list(APPEND headers "\"${folder}/${CMAKE_MATCH_2}\"")
        else()
            list(APPEND headers ${header})
        endif()
    endforeach()
    set(entry runTest) # testmain.h
    if(name MATCHES "^fuzz_")
        list(APPEND headers "\"fuzz/replay.h\"")
        set(entry "dlo::fuzz::replayMain<LLVMFuzzerTestOneInput>")
    endif()
    string(CONCAT body "namespace in_${name} {\n#include \"${source}\" // NOLINT(bugprone-suspicious-include)\n"
        "const bool registered = dlo::test::registerTest(\"${name}\", ${entry});\n}\n")
    string(APPEND bodies "${body}")
endforeach()

list(REMOVE_DUPLICATES headers)
# A header that is missing here is reported where the source includes it, unless it is one for another platform.
list(TRANSFORM headers REPLACE "^(.+)$" "#if __has_include(\\1)\n#include \\1\n#endif\n")
list(JOIN headers "" headers)
file(WRITE ${OUTPUT} "#include \"support/testmain.h\"\n${headers}${bodies}")
