dlo_add_library(NAME masking ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        displaymask.cpp
        displaymask.h
        markdown.cpp
        markdown.h
        maskedmessage.cpp
        maskedmessage.h
        maskmarker.cpp
        maskmarker.h
        maskrules.cpp
        maskrules.h
        maskstore.cpp
        maskstore.h
    LINK dlo_change dlo_payload dlo_brokers dlo_core)
