# The built program on a virtual desktop, driven from outside (docs/development/testing.md). ./dev test --live installs what that needs.
file(GLOB scripts CONFIGURE_DEPENDS tst_*.py)
foreach(script IN LISTS scripts)
    cmake_path(GET script STEM name)
    dlo_add_script(${name})
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT
        DLO_TEST_ARTIFACTS=${CMAKE_CURRENT_BINARY_DIR}/failures PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/support)
    set_tests_properties(${name} PROPERTIES COST 80 TIMEOUT 1800)
endforeach()

# The main job uses the shared brokers of tests/support/suite.cmake.
set_tests_properties(tst_desktoprabbit PROPERTIES FIXTURES_REQUIRED rabbitmq_shared COST 90)
set_property(TEST tst_desktoprabbit APPEND PROPERTY
    ENVIRONMENT DLO_TEST_RABBITMQ=${PROJECT_BINARY_DIR}/rabbitmq_shared/server.json)
set_tests_properties(tst_desktopkafka PROPERTIES FIXTURES_REQUIRED kafka COST 90)
set_property(TEST tst_desktopkafka APPEND PROPERTY ENVIRONMENT DLO_TEST_KAFKA=${PROJECT_BINARY_DIR}/kafka/server.json)
set_property(GLOBAL APPEND PROPERTY DLO_KAFKA_TESTS tst_desktopkafka)
set_tests_properties(tst_desktopqueen tst_desktoptrashkey PROPERTIES FIXTURES_REQUIRED queen COST 90)
set_property(TEST tst_desktopqueen tst_desktoptrashkey APPEND PROPERTY
    ENVIRONMENT DLO_TEST_QUEEN=${PROJECT_BINARY_DIR}/queen/server.json)

# The overview ranks every DLQ of the cluster, so no other test may fail records meanwhile.
get_property(kafka_tests GLOBAL PROPERTY DLO_KAFKA_TESTS)
list(FILTER kafka_tests EXCLUDE REGEX "^tst_kafkalivefault")
set_tests_properties(tst_desktopabsence tst_desktopfind tst_desktoproutine tst_desktopteam
    PROPERTIES FIXTURES_REQUIRED "queen;kafka" RESOURCE_LOCK kafka DEPENDS "${kafka_tests}")
set_property(TEST tst_desktopabsence tst_desktopfind tst_desktoproutine tst_desktopteam APPEND PROPERTY
    ENVIRONMENT DLO_TEST_QUEEN=${PROJECT_BINARY_DIR}/queen/server.json DLO_TEST_KAFKA=${PROJECT_BINARY_DIR}/kafka/server.json)
set_property(TEST tst_desktopfind tst_desktoproutine APPEND PROPERTY FIXTURES_REQUIRED rabbitmq_shared)
set_property(TEST tst_desktopfind tst_desktoproutine APPEND PROPERTY
    ENVIRONMENT DLO_TEST_RABBITMQ=${PROJECT_BINARY_DIR}/rabbitmq_shared/server.json)
