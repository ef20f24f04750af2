# The main job on messages that other people's clients produce and receive.
find_program(DLO_PYTHON python3 REQUIRED)
add_test(NAME install_test_clients COMMAND ${PROJECT_SOURCE_DIR}/packaging/test-clients)
set_tests_properties(install_test_clients PROPERTIES FIXTURES_SETUP test_clients TIMEOUT 300)
foreach(client queen boto3)
    add_test(NAME tst_${client}_client COMMAND ${DLO_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/tst_${client}_client.py -v)
    set_tests_properties(tst_${client}_client PROPERTIES
        TIMEOUT 300
        ENVIRONMENT "DLO_PROGRAM=$<TARGET_FILE:dead-letter-office>;LSAN_OPTIONS=suppressions=${PROJECT_SOURCE_DIR}/tests/support/lsan.supp")
endforeach()
set_property(TEST tst_queen_client PROPERTY FIXTURES_REQUIRED test_clients)
set_property(TEST tst_queen_client APPEND PROPERTY ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/build/test-clients)
