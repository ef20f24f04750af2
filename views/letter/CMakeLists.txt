dlo_add_library(NAME views_letter ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        detailsview.cpp
        detailsview.h
        draftrecords.cpp
        draftrecords.h
        historytexts.cpp
        historytexts.h
        historyview.cpp
        historyview.h
        letteractions.cpp
        letteractions.h
        letterheading.cpp
        letterheading.h
        letterpane.cpp
        letterpane.h
        letterpanedrafts.cpp
        letterpaneheaders.cpp
        letterpanekeys.cpp
        letterpanelayout.cpp
        letterpanesending.cpp
        sentbefore.cpp
        sentbefore.h
    LINK dlo_views_send dlo_archive)
