dlo_add_library(NAME views_drafts ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        draftsdialog.cpp
        draftsdialog.h
        draftsnotice.cpp
        draftsnotice.h
    LINK dlo_views_letter dlo_views_list)
