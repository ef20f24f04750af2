dlo_add_library(NAME drafts ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        draftfile.cpp
        draftfile.h
        draftrecord.cpp
        draftrecord.h
        draftstore.cpp
        draftstore.h
    LINK dlo_journal dlo_payload dlo_brokers dlo_storage Qt6::Concurrent)
