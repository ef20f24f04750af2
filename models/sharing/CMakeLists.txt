dlo_add_library(NAME sharing ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        deeplink.cpp deeplink.h
        filebroker.cpp filebroker.h
        incident.cpp incident.h
        incidentwriter.cpp incidentwriter.h
        fixprivacy.cpp
        fixprivacy.h
        filefixes.h
    LINK dlo_session dlo_exchange dlo_masking Qt6::Concurrent)
