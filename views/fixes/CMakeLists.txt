dlo_add_library(NAME views_fixes ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        causereviewcontroller.cpp
        causereviewcontroller.h
        decisioncontroller.cpp
        decisioncontroller.h
        fixactions.cpp
        fixactions.h
        fixcard.cpp
        fixcard.h
        fixcontroller.cpp
        fixcontroller.h
        nextstepcontroller.cpp
        nextstepcontroller.h
    LINK dlo_sharing dlo_views_causes dlo_views_letter dlo_views_redrive)
