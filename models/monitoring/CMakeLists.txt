# What the DLQs hold, over time.
dlo_add_library(NAME monitoring ROOT ${PROJECT_SOURCE_DIR}/models
    OPTIMISE depth/depthsums.cpp depth/failuretimeline.cpp dlq/dlqtimeline.cpp dlq/failurerecords.cpp
    LINK dlo_journal)
