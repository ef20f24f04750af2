# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Every build on Linux uses the C++ library of GCC 16, which may be newer than the system's.
set(gcc ${CMAKE_CXX_COMPILER})
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    set(gcc g++)
    execute_process(COMMAND ${gcc} -dumpversion OUTPUT_VARIABLE gcc_version OUTPUT_STRIP_TRAILING_WHITESPACE)
    if(NOT gcc_version VERSION_GREATER_EQUAL 16)
        message(FATAL_ERROR "Clang needs the C++ library of GCC 16. Put its g++ first on the PATH.")
    endif()
endif()

function(dlo_gcc_folder result file)
    execute_process(COMMAND ${gcc} -print-file-name=${file}
        OUTPUT_VARIABLE path OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
    file(REAL_PATH ${path} path)
    cmake_path(GET path PARENT_PATH ${result})
    return(PROPAGATE ${result})
endfunction()

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    dlo_gcc_folder(gcc_folder crtbegin.o)
    add_compile_options(--gcc-install-dir=${gcc_folder})
    add_link_options(--gcc-install-dir=${gcc_folder})
endif()
if(BUILD_SHARED_LIBS)
    dlo_gcc_folder(CMAKE_BUILD_RPATH libstdc++.so)
else()
    # So that the installed program runs without GCC 16. Qt keeps using the system's library.
    add_link_options(-static-libstdc++ LINKER:--exclude-libs,libstdc++.a)
endif()
