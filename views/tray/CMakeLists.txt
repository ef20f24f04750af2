dlo_add_library(NAME views_tray ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        alerttray.cpp
        alerttray.h
        closeguard.cpp
        closeguard.h
        closingcontroller.cpp
        closingcontroller.h
        closingquestion.cpp
        closingquestion.h
        trayicon.cpp
        trayicon.h
    LINK dlo_views_alerts dlo_views_redrive)
