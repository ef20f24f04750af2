# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs MOC on those of the HEADERS (separated by "|") that need it, and writes all its code to OUTPUT.
# Unlike AUTOMOC, this gives moc no include folders, so it reads one file instead of most of Qt. A signal, slot or property
# must therefore not depend on a macro from another header.
cmake_minimum_required(VERSION 4.4)
string(REPLACE "|" ";" HEADERS "${HEADERS}")

set(all "")
foreach(header IN LISTS HEADERS)
    file(STRINGS ${header} macros REGEX "^ *Q_(OBJECT|GADGET|NAMESPACE)" ENCODING UTF-8)
    if(macros)
        execute_process(COMMAND ${MOC} -f ${header} ${header} OUTPUT_VARIABLE code COMMAND_ERROR_IS_FATAL ANY)
        string(APPEND all "${code}")
    endif()
endforeach()
file(WRITE ${OUTPUT}.new "${all}")
file(COPY_FILE ${OUTPUT}.new ${OUTPUT} ONLY_IF_DIFFERENT)
