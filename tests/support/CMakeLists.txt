# What several tests share. Nothing outside of tests/ may link it.
add_library(dlo_testsupport STATIC loopwatch.h loopwatch.cpp await.h rawserver.h rawserver.cpp
    system.h $<IF:$<PLATFORM_ID:Windows>,windows,linux>/system.cpp)
dlo_run_moc(dlo_testsupport rawserver.h)
target_include_directories(dlo_testsupport PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(dlo_testsupport PUBLIC Qt6::Core Qt6::Network Qt6::Test QCoro6::Core PRIVATE dlo_options)

# main() of every test executable.
add_library(dlo_testmain STATIC testmain.h testmain.cpp)
target_include_directories(dlo_testmain PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(dlo_testmain PUBLIC Qt6::Test dlo_translations PRIVATE dlo_base dlo_options)

# An SQS of our own, for what no other server does on demand.
add_library(dlo_sqsstub STATIC sqsstub.h sqsstub.cpp)
dlo_run_moc(dlo_sqsstub sqsstub.h)
target_include_directories(dlo_sqsstub PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(dlo_sqsstub PUBLIC dlo_testsupport PRIVATE dlo_options)

# moto, an SQS that others wrote, as a process.
add_library(dlo_motoserver STATIC motoserver.h motoserver.cpp)
target_include_directories(dlo_motoserver PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_compile_definitions(dlo_motoserver PRIVATE DLO_MOTO_SERVER="${PROJECT_SOURCE_DIR}/tests/clients/moto_server.py")
target_link_libraries(dlo_motoserver PUBLIC dlo_testsupport PRIVATE dlo_options)

# A vhost on the real RabbitMQ.
add_library(dlo_rabbitserver STATIC rabbitserver.h rabbitserver.cpp)
target_include_directories(dlo_rabbitserver PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_compile_definitions(dlo_rabbitserver PRIVATE DLO_TEST_SUPPORT="${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(dlo_rabbitserver PUBLIC dlo_brokers dlo_testsupport PRIVATE dlo_options)

# A tenant on the real Queen.
add_library(dlo_queentenant STATIC queentenant.h queentenant.cpp)
target_include_directories(dlo_queentenant PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_compile_definitions(dlo_queentenant PRIVATE DLO_TEST_SUPPORT="${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(dlo_queentenant PUBLIC dlo_brokers dlo_testsupport PRIVATE dlo_options)

# A broker without a network, for tests of what stands on brokers.
add_library(dlo_fakebroker STATIC fakebroker.h fakebroker.cpp fakeprogress.h forgetfulbroker.h gate.h gate.cpp script.h)
dlo_run_moc(dlo_fakebroker fakebroker.h)
target_include_directories(dlo_fakebroker PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(dlo_fakebroker PUBLIC dlo_brokers PRIVATE dlo_options)

# Kafka three ways: in memory, librdkafka's mock cluster, and the real broker.
add_library(dlo_kafkafixtures STATIC faketransport.h faketransport.cpp kafkamock.h kafkamock.cpp kafkaserver.h kafkaserver.cpp)
target_include_directories(dlo_kafkafixtures PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(dlo_kafkafixtures PUBLIC dlo_fakebroker dlo_testsupport PkgConfig::RdKafka PRIVATE dlo_options)

# A process of its own that acts on a journal and waits to be killed.
qt_add_executable(redrivehelper redrivehelper.cpp carryout.cpp carryout.h)
target_link_libraries(redrivehelper PRIVATE dlo_testsupport dlo_redrive dlo_fakebroker dlo_options)

# What the program says of letters against what a broker did, and the run with faults and kills that needs it.
add_library(dlo_redriveclaims STATIC redriveclaims.h redriveclaims.cpp fastclock.h)
target_include_directories(dlo_redriveclaims PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(dlo_redriveclaims PUBLIC dlo_redrive PRIVATE dlo_options)
add_library(dlo_faultrun STATIC faultrun.h faultrun.cpp)
target_include_directories(dlo_faultrun PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(dlo_faultrun PUBLIC dlo_redriveclaims dlo_practice dlo_testsupport PRIVATE dlo_options)

# Histories of depths to draw and to measure.
add_library(dlo_depthfixture STATIC depthfixture.h depthfixture.cpp)
target_include_directories(dlo_depthfixture PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(dlo_depthfixture PUBLIC dlo_monitoring PRIVATE dlo_options)

get_directory_property(targets BUILDSYSTEM_TARGETS)
foreach(target IN LISTS targets)
    dlo_use_precompiled(${target})
endforeach()
