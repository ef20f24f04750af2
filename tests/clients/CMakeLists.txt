# The main job on messages that other people's clients produce and receive. ./dev test --live installs the clients.
foreach(name tst_queen_client tst_boto3_client tst_aws_sign_in tst_rabbitlive_pika tst_rabbitlivefault_pika
        tst_kafkalive_java tst_queenlive_differential tst_queenlive_commands tst_queen_newer
        tst_rabbitlive_routes tst_kafkalive_origin tst_evidence tst_rabbitlive_evidence)
    add_test(NAME ${name} COMMAND ${DLO_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py -v)
    set_tests_properties(${name} PROPERTIES LABELS live ENVIRONMENT DLO_PROGRAM=$<TARGET_FILE:dead-letter-office>)
    dlo_set_up_test(${name})
endforeach()
set_property(TEST tst_queen_newer tst_evidence PROPERTY LABELS) # need only Python, so they are in the quick suite
set_property(TEST tst_queen_client APPEND PROPERTY ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/build/test-clients)
set_property(TEST tst_rabbitlive_pika tst_rabbitlivefault_pika tst_kafkalive_java tst_queenlive_differential
    tst_queenlive_commands tst_rabbitlive_routes tst_kafkalive_origin tst_rabbitlive_evidence
    APPEND PROPERTY ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/support)
# The longest live test starts first.
set_tests_properties(tst_rabbitlive_pika PROPERTIES COST 100)
