# The main job on messages that other people's clients produce and receive. ./dev test --live installs the clients.
foreach(name tst_queen_client tst_boto3_client tst_aws_sign_in tst_rabbitlive_pika tst_rabbitlivefault_pika
        tst_queenlive_identity tst_rabbitlive_identity
        tst_kafkalive_java tst_queenlive_differential tst_queenlive_commands tst_queenlive_numbers
        tst_queenlive_gateway tst_rabbitlivefault_signin tst_kafkalive_secretcommand tst_kafkalive_properties
        tst_rabbitlive_routes tst_kafkalive_origin tst_rabbitlive_evidence tst_rabbitlive_batches
        tst_rabbitlive_decoders tst_rabbitlive_canary tst_rabbitlive_verify tst_kafkalive_team
        tst_queenlive_find tst_rabbitlive_find tst_kafkalive_find
        tst_rabbitlive_reads tst_queenlive_samples tst_kafkalive_samples)
    dlo_add_script(${name})
endforeach()
foreach(name tst_queen_newer tst_evidence tst_faultscript tst_diagnose tst_terminal)
    dlo_add_script(${name} QUICK)
endforeach()
set_property(TEST tst_rabbitlive_pika tst_rabbitlivefault_pika tst_kafkalive_java tst_queenlive_differential
    tst_queenlive_identity tst_rabbitlive_identity
    tst_queenlive_gateway tst_rabbitlivefault_signin tst_kafkalive_secretcommand tst_kafkalive_properties
    tst_queenlive_commands tst_rabbitlive_routes tst_kafkalive_origin tst_rabbitlive_evidence tst_rabbitlive_batches
    tst_rabbitlive_decoders tst_rabbitlive_canary tst_rabbitlive_verify tst_kafkalive_team tst_queenlive_samples tst_kafkalive_samples
    tst_queenlive_numbers tst_rabbitlive_reads tst_queenlive_find tst_rabbitlive_find tst_kafkalive_find
    APPEND PROPERTY ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/support)
add_library(powercut MODULE ../support/powercut.cpp)
target_compile_options(powercut PRIVATE -Wall -Wextra -Werror -fno-sanitize=all)
set_property(TEST tst_rabbitlive_batches tst_kafkalive_origin APPEND PROPERTY ENVIRONMENT DLO_POWER_CUT=$<TARGET_FILE:powercut>)
# The longest tests start first.
set_tests_properties(tst_rabbitlive_pika tst_rabbitlive_canary tst_kafkalive_origin PROPERTIES COST 100 TIMEOUT 1800)
set_tests_properties(tst_queen_newer tst_evidence tst_faultscript PROPERTIES COST 50)
