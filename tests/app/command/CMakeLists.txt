# Tests of app/command
dlo_add_test(NAME tst_commandpage SOURCES tst_commandpage.cpp LINK dlo_command)
dlo_add_test(NAME tst_connectionchoice SOURCES tst_connectionchoice.cpp LINK dlo_command)
dlo_add_test(NAME tst_outputpipe SOURCES tst_outputpipe.cpp LINK dlo_command)
dlo_add_test(NAME tst_keptplan SOURCES tst_keptplan.cpp LINK dlo_command)

# The program as a process, against the practice broker.
add_library(dlo_program STATIC program.h program.cpp)
target_include_directories(dlo_program PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_compile_definitions(dlo_program PUBLIC DLO_PROGRAM="$<TARGET_FILE:dead-letter-office>")
target_link_libraries(dlo_program PUBLIC dlo_session dlo_practice Qt6::Test PRIVATE dlo_options)
foreach(name read export journal redrive sqs stop change settle queen)
    dlo_add_test(NAME tst_command${name} SOURCES tst_command${name}.cpp redrivefixture.h nastytext.h LINK dlo_program dlo_command dlo_exchange dlo_testsupport SECONDS 240)
    add_dependencies(tst_command${name} dead-letter-office)
endforeach()
target_link_libraries(tst_commandsqs PRIVATE dlo_sqsstub)
target_link_libraries(tst_commandsettle PRIVATE dlo_sqsstub)
dlo_add_test(NAME tst_privatefiles SOURCES tst_privatefiles.cpp redrivefixture.h LINK dlo_program dlo_watch SECONDS 240)
add_dependencies(tst_privatefiles dead-letter-office)
