dlo_add_library(NAME views_fixes ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        fixcontroller.cpp
        fixcontroller.h
        fixoffer.cpp
        fixoffer.h
        fixofferbar.cpp
        fixofferbar.h
        savedfixesdialog.cpp
        savedfixesdialog.h
    LINK dlo_views_letter dlo_views_redrive)
