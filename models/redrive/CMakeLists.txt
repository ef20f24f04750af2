# Plans, checks, sends and verifies.
dlo_add_library(NAME redrive ROOT ${PROJECT_SOURCE_DIR}/models
    OPTIMISE send/*.cpp
    LINK dlo_journal)
