# A test is one executable of Qt Test: dlo_add_test(NAME tst_thing SOURCES files LINK libraries [SECONDS time-out])
#   Windows are made on the offscreen platform;
function(dlo_add_test)
    cmake_parse_arguments(ARG "" "NAME;SECONDS" "SOURCES;LINK" ${ARGN})
    if(NOT ARG_SECONDS)
        set(ARG_SECONDS 60)
    endif()
    if(DLO_SANITIZE) # every access is checked: a payload of 16 MB takes ten times as long
        math(EXPR ARG_SECONDS "${ARG_SECONDS} * 5")
    endif()
    qt_add_executable(${ARG_NAME} ${ARG_SOURCES})
    list(GET ARG_SOURCES 0 source)
    # Told of no include folder, moc reads the one file instead of all of Qt; so no slot of a test may stand behind an #if.
    add_custom_command(OUTPUT ${ARG_NAME}.moc DEPENDS ${source} VERBATIM
        COMMAND Qt6::moc ${CMAKE_CURRENT_SOURCE_DIR}/${source} -o ${ARG_NAME}.moc)
    target_sources(${ARG_NAME} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${ARG_NAME}.moc)
    target_include_directories(${ARG_NAME} PRIVATE ${PROJECT_SOURCE_DIR}/tests ${CMAKE_CURRENT_BINARY_DIR})
    target_compile_definitions(${ARG_NAME} PRIVATE DLO_TEST_DATA="${PROJECT_SOURCE_DIR}/tests/data")
    target_link_libraries(${ARG_NAME} PRIVATE ${ARG_LINK} Qt6::Test dlo_options)
    dlo_use_precompiled(${ARG_NAME})
    add_test(NAME ${ARG_NAME} COMMAND ${ARG_NAME})
    set_tests_properties(${ARG_NAME} PROPERTIES
        TIMEOUT ${ARG_SECONDS}
        ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;ASAN_OPTIONS=handle_sigill=1:quarantine_size_mb=64;LSAN_OPTIONS=suppressions=${PROJECT_SOURCE_DIR}/tests/support/lsan.supp")
endfunction()

add_subdirectory(house)
add_subdirectory(models)
add_subdirectory(views)
add_subdirectory(app)
add_subdirectory(clients)
add_subdirectory(fuzz)
