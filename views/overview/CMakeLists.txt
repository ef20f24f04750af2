dlo_add_library(NAME views_overview ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        overviewcauses.cpp
        overviewcauses.h
        overviewcontroller.cpp
        overviewcontroller.h
        overviewmodel.cpp
        overviewmodel.h
        overviewpage.cpp
        overviewpage.h
        overviewtable.cpp
        overviewtable.h
        overviewtexts.cpp
        overviewtexts.h
        overviewwindow.cpp
        overviewwindow.h
        presencemonitor.cpp
        presencemonitor.h
        readconsentdialog.cpp
        readconsentdialog.h
    LINK dlo_views_causes dlo_views_depth)
