dlo_add_library(NAME views_find ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        actionbutton.h
        backgroundconnector.cpp
        backgroundconnector.h
        coveragenotice.cpp
        coveragenotice.h
        findactions.cpp
        findactions.h
        findcontroller.cpp
        findcontroller.h
        findlines.cpp
        findlines.h
        findmodel.cpp
        findmodel.h
        findpage.cpp
        findpage.h
        findtable.cpp
        findtable.h
    LINK dlo_find dlo_views_connections dlo_views_redrive)
