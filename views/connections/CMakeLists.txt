dlo_add_library(NAME views_connections ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        brokeroptions.cpp
        brokeroptions.h
        connectionband.cpp
        connectionband.h
        connectiondialog.cpp
        connectiondialog.h
        connectionform.cpp
        connectionform.h
        connectiontreepane.cpp
        connectiontreepane.h
        connectiontreeproxy.cpp
        connectiontreeproxy.h
        credentialdialog.cpp
        credentialdialog.h
        filefield.cpp
        filefield.h
        startpage.cpp
        startpage.h
        treerowdelegate.cpp
        treerowdelegate.h
        treerowdepths.cpp
        treerowdepths.h
    LINK dlo_views_depth)
