dlo_add_library(NAME views_fixes ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        fixactions.cpp
        fixactions.h
        fixcard.cpp
        fixcard.h
        fixcontroller.cpp
        fixcontroller.h
        nextstepcontroller.cpp
        nextstepcontroller.h
        savedfixesdialog.cpp
        savedfixesdialog.h
    LINK dlo_sharing dlo_views_causes dlo_views_letter dlo_views_redrive)
