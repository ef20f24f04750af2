# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What the program needs from the operating system and gets neither from Qt nor from the standard library.
# Most headers have one source file for each system.
if(WIN32)
    set(system windows)
    set(sources windows/notifier.cpp windows/win32.cpp windows/win32.h)
    set(libraries crypt32 ws2_32)
else()
    set(system linux)
    set(sources linux/dbusnotifier.cpp linux/dbusnotifier.h)
    set(libraries Qt6::DBus)
endif()
foreach(part autostart console desktop files interruption privatefiles processes sockets user)
    list(APPEND sources ${part}.h ${system}/${part}.cpp)
endforeach()
list(APPEND sources fileretry.cpp fileretry.h shell.cpp shell.h)
dlo_add_library(NAME platform ROOT ${PROJECT_SOURCE_DIR}/models SOURCES notifier.h ${sources} LINK Qt6::Core)
target_link_libraries(dlo_platform PRIVATE ${libraries})
