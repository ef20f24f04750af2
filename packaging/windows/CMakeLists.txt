# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The portable zip and the per-user installer: cpack --preset windows.
set(programs dead-letter-office dead-letter-office-gui)

configure_file(program.rc.in program.rc @ONLY)
add_library(dlo_windows_resources OBJECT ${CMAKE_CURRENT_BINARY_DIR}/program.rc)
foreach(program IN LISTS programs)
    target_sources(${program} PRIVATE $<TARGET_OBJECTS:dlo_windows_resources>)
endforeach()

add_executable(kafkafeatures kafkafeatures.cpp)
target_link_libraries(kafkafeatures PRIVATE PkgConfig::RdKafka dlo_options)
add_custom_target(package-contents DEPENDS ${programs} kafkafeatures)

install(TARGETS ${programs} RUNTIME DESTINATION .)
install(FILES qt.conf DESTINATION .)
set(CMAKE_INSTALL_DOCDIR share/doc/dead-letter-office)
include(../manual.cmake)

# Only OpenSSL for TLS, so that certificate and key files work as they do for RabbitMQ and Kafka.
foreach(plugin iconengines/qsvgicon imageformats/qsvg platforms/qoffscreen platforms/qwindows sqldrivers/qsqlite tls/qopensslbackend)
    cmake_path(GET plugin PARENT_PATH folder)
    install(FILES ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_PLUGINS}/${plugin}.dll DESTINATION plugins/${folder})
endforeach()
install(FILES ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_TRANSLATIONS}/qtbase_de.qm DESTINATION translations)
install(DIRECTORY ${QT6_INSTALL_PREFIX}/share/licenses DESTINATION .) # where MSYS2 keeps those of all its packages

list(TRANSFORM CMAKE_PREFIX_PATH APPEND /bin OUTPUT_VARIABLE library_folders)
list(PREPEND library_folders ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS})
configure_file(bundle.cmake.in bundle.cmake @ONLY)
install(SCRIPT ${CMAKE_CURRENT_BINARY_DIR}/bundle.cmake)

set(CPACK_GENERATOR ZIP NSIS)
set(CPACK_PACKAGE_FILE_NAME ${PROJECT_NAME}-${PROJECT_VERSION}-windows-x86_64)
set(CPACK_STRIP_FILES ON)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}) # CPack's own NSIS template asks for an administrator
set(CPACK_NSIS_MUI_ICON ${CMAKE_CURRENT_SOURCE_DIR}/program.ico)
include(CPack)
