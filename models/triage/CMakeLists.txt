# What a user does across queues and connections.
dlo_add_library(NAME triage ROOT ${PROJECT_SOURCE_DIR}/models
    OPTIMISE find/findquery.cpp find/matchlocator.cpp find/valueindex.cpp
    LINK dlo_session)
qt_add_resources(dlo_triage team PREFIX / FILES team/schema.sql)
