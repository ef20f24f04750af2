dlo_add_library(NAME decisions ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        causeshare.cpp
        causeshare.h
        decisionwatch.cpp
        decisionwatch.h
        queuereading.cpp
        queuereading.h
        reviewedcauses.cpp
        reviewedcauses.h
    LINK dlo_repeats)
