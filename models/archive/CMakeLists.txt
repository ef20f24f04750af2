dlo_add_library(NAME archive ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        archivesql.cpp archivesql.h
        journalarchive.cpp journalarchive.h
        journalexport.cpp journalexport.h
        journalline.cpp journalline.h
        letterhistory.cpp letterhistory.h
        trashemptying.cpp trashemptying.h
        trashfile.cpp trashfile.h
        trashkeeper.cpp trashkeeper.h
        trashquery.cpp trashquery.h
        trashwords.cpp trashwords.h
        causeactions.cpp
        causeactions.h
    LINK dlo_redrive dlo_exchange)
