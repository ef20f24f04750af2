# Detects redriven messages that have failed again.
dlo_add_library(NAME repeats ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        runresults.cpp
        runresults.h
        actionhistory.cpp
        actionhistory.h
        redrivesummary.h
        redrivesummary.cpp
        latestredrive.h
        latestredrive.cpp
        runnote.h
        runnote.cpp
        verificationwatch.h
        verificationwatch.cpp
        repeatfailuremonitor.h
        repeatfailuremonitor.cpp
        repeatfailuretracker.h
        repeatfailuretracker.cpp
        scanintervals.h
    LINK dlo_plan dlo_session)
