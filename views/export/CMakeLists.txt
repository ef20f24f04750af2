dlo_add_library(NAME views_export ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        exportdialog.cpp
        exportdialog.h
        exporttexts.cpp
        exporttexts.h
        lettercsvcolumns.cpp
        lettercsvcolumns.h
    LINK dlo_views_common dlo_exchange)
