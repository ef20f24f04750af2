# Searches all DLQs and the journal.
dlo_add_library(NAME find ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        dlqdiscovery.cpp
        dlqdiscovery.h
        dlqlisting.cpp
        dlqlisting.h
        dlqreading.cpp
        dlqreading.h
        dlqscheduler.cpp
        dlqscheduler.h
        findcoverage.cpp
        findcoverage.h
        messagefinder.cpp
        messagefinder.h
        findresults.cpp
        findresults.h
        findsource.h
        historyfollower.cpp
        historyfollower.h
        hitlimit.cpp
        hitlimit.h
        hitmatcher.cpp
        hitmatcher.h
        hitmerge.cpp
        hitmerge.h
        listfields.cpp
        listfields.h
        resultrows.cpp
        resultrows.h
        workspacesearch.cpp
        workspacesearch.h
        foreignhits.cpp
        foreignhits.h
        historymatcher.cpp
        historymatcher.h
        historysearch.cpp
        historysearch.h
        findhit.h
        findquery.cpp
        findquery.h
        matchlocator.cpp
        matchlocator.h
        valueindex.cpp
        valueindex.h
    OPTIMISE findquery.cpp matchlocator.cpp valueindex.cpp
    LINK dlo_plan dlo_repeats dlo_session)
