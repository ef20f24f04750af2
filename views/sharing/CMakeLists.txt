dlo_add_library(NAME views_sharing ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        filecontroller.cpp
        filecontroller.h
        incidentcontroller.cpp
        incidentcontroller.h
        incidentdialog.cpp
        incidentdialog.h
        linkcontroller.cpp
        linkcontroller.h
        incidentsourcedialog.cpp
        incidentsourcedialog.h
    LINK dlo_views_connections dlo_views_export dlo_views_fixes dlo_sharing)
