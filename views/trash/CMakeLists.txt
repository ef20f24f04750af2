dlo_add_library(NAME views_trash ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        retentionform.cpp
        retentionform.h
        trashcontroller.cpp
        trashcontroller.h
        trashletterview.cpp
        trashletterview.h
        trashmodel.cpp
        trashmodel.h
        trashnames.cpp
        trashnames.h
        trashruledialog.cpp
        trashruledialog.h
        trashwindow.cpp
        trashwindow.h
    LINK dlo_views_letter dlo_views_list dlo_views_redrive dlo_journal)
