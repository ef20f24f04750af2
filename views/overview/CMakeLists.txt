dlo_add_library(NAME views_overview ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        overviewband.cpp
        overviewband.h
        overviewcell.cpp
        overviewcell.h
        overviewcontroller.cpp
        overviewcontroller.h
        overviewlayout.cpp
        overviewlayout.h
        overviewpast.cpp
        overviewpast.h
        overviewtile.cpp
        overviewtile.h
        overviewwindow.cpp
        overviewwindow.h
        wallbutton.cpp
        wallbutton.h
        walltext.cpp
        walltext.h
    LINK dlo_views_connections)
