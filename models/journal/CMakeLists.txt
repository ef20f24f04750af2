# What was done, and the unsent edits.
dlo_add_library(NAME journal ROOT ${PROJECT_SOURCE_DIR}/models
    LINK dlo_messages)
