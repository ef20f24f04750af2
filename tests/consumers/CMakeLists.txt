# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Real consumers fail messages and receive the redriven copies.
set(scripts tst_rabbitlive_consumers tst_rabbitlive_frameworks tst_kafkalive_consumers tst_kafkalive_repair tst_elasticmq
    tst_kafkalive_template tst_queenlive_verify tst_queenlive_healthy tst_rabbitlive_healthy tst_kafkalive_healthy
    tst_queenlive_decided tst_rabbitlive_decided tst_kafkalive_decided
    tst_queenlive_ssh tst_rabbitlive_ssh tst_kafkalive_ssh tst_kafkalive_progress
    tst_queenlive_drops tst_rabbitlive_drops tst_rabbitlivefault_drops tst_kafkalive_drops
    tst_queenlive_busy tst_rabbitlive_busy tst_kafkalive_busy tst_elasticmq_busy
    tst_queenlive_remote tst_rabbitlive_remote tst_kafkalive_remote tst_elasticmq_remote
    tst_queenlive_shifts tst_rabbitlive_shifts tst_kafkalive_shifts tst_elasticmq_shifts tst_queenlive_team)
set(own_servers tst_rabbit3 tst_kafkacluster tst_queenkafkaport tst_queen3)
set(modules ${PROJECT_SOURCE_DIR}/tests/clients:${PROJECT_SOURCE_DIR}/tests/support)
foreach(name IN LISTS scripts own_servers)
    dlo_add_script(${name})
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT PYTHONPATH=${modules})
endforeach()
set_tests_properties(tst_elasticmq tst_elasticmq_busy tst_elasticmq_remote tst_elasticmq_shifts PROPERTIES COST 50) # long, so they start early
set_tests_properties(${own_servers} PROPERTIES RUN_SERIAL ON TIMEOUT 1200)
