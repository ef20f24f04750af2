# Benchmarks: ./dev bench. They print figures and assert nothing.
include_directories(..)
qt_add_executable(empty_window empty_window.cpp)
target_link_libraries(empty_window PRIVATE Qt6::Widgets dlo_options)
qt_add_executable(bench_start bench_start.cpp)
target_link_libraries(bench_start PRIVATE Qt6::Core dlo_options)
qt_add_executable(bench_payload bench_payload.cpp)
target_link_libraries(bench_payload PRIVATE dlo_payload dlo_options)
qt_add_executable(bench_payload_view bench_payload_view.cpp)
target_link_libraries(bench_payload_view PRIVATE dlo_views_messages dlo_options)
qt_add_executable(bench_redrive_faults bench_redrive_faults.cpp)
target_link_libraries(bench_redrive_faults PRIVATE dlo_faultrun dlo_options)
target_compile_definitions(bench_redrive_faults PRIVATE REDRIVE_HELPER="$<TARGET_FILE:redrivehelper>")
add_dependencies(bench_redrive_faults redrivehelper)
qt_add_executable(bench_depth_view bench_depth_view.cpp)
target_link_libraries(bench_depth_view PRIVATE dlo_views_overview dlo_fakebroker dlo_options)
qt_add_executable(bench_depth bench_depth.cpp)
target_link_libraries(bench_depth PRIVATE dlo_depthfixture dlo_practice dlo_options)

qt_add_executable(bench_letters bench_letters.cpp)
target_link_libraries(bench_letters PRIVATE dlo_views_window dlo_options)

qt_add_executable(bench_brokers bench_brokers.cpp)
target_link_libraries(bench_brokers PRIVATE dlo_brokers dlo_motoserver dlo_options)

qt_add_executable(bench_sqs bench_sqs.cpp)
target_link_libraries(bench_sqs PRIVATE dlo_brokers dlo_sqsstub dlo_options)

qt_add_executable(bench_rabbitmq bench_rabbitmq.cpp)
target_link_libraries(bench_rabbitmq PRIVATE dlo_redrive dlo_messages dlo_rabbitserver dlo_options)

qt_add_executable(bench_kafka bench_kafka.cpp)
target_link_libraries(bench_kafka PRIVATE dlo_redrive dlo_messages dlo_kafkafixtures dlo_options)

qt_add_executable(bench_history bench_history.cpp)
target_link_libraries(bench_history PRIVATE dlo_views_redrive dlo_options)
qt_add_executable(bench_journal bench_journal.cpp)
target_link_libraries(bench_journal PRIVATE dlo_journal dlo_options)

qt_add_executable(bench_queen bench_queen.cpp)
target_link_libraries(bench_queen PRIVATE dlo_messages dlo_options)

qt_add_executable(bench_codec bench_codec.cpp)
target_link_libraries(bench_codec PRIVATE dlo_redrive dlo_messages dlo_options)

qt_add_executable(bench_repair bench_repair.cpp)
target_link_libraries(bench_repair PRIVATE dlo_app dlo_translations dlo_options)

get_directory_property(targets BUILDSYSTEM_TARGETS)
set_target_properties(${targets} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests/bench)
add_custom_target(benchmarks DEPENDS ${targets} dead-letter-office)
