dlo_add_library(NAME views_trash ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        trashflow.cpp
        trashflow.h
        trashletterview.cpp
        trashletterview.h
        trashmodel.cpp
        trashmodel.h
        trashruledialog.cpp
        trashruledialog.h
        trashtexts.cpp
        trashtexts.h
        trashwindow.cpp
        trashwindow.h
        retentionform.cpp
        retentionform.h
        trashrepublishdialog.cpp
        trashrepublishdialog.h
    LINK dlo_views_letter dlo_views_redrive dlo_journal)
