dlo_add_library(NAME views_consumers ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        blockedcell.cpp
        blockedcell.h
        blockingmessagedialog.cpp
        blockingmessagedialog.h
        consumergroupdelegate.cpp
        consumergroupdelegate.h
        consumergroupscontroller.cpp
        consumergroupscontroller.h
        consumergroupspane.cpp
        consumergroupspane.h
        deadletteractions.cpp
        deadletteractions.h
    LINK dlo_views_connections dlo_views_redrive dlo_views_depth dlo_views_letter)
