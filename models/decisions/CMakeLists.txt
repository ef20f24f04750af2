dlo_add_library(NAME decisions ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        contentdigest.cpp
        contentdigest.h
        causeshare.cpp
        causeshare.h
        decisionwatch.cpp
        decisionwatch.h
        queuereading.cpp
        queuereading.h
        reviewedcauses.cpp
        reviewedcauses.h
    LINK dlo_repair dlo_repeats)
