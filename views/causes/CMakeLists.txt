dlo_add_library(NAME views_causes ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        causechoice.cpp
        causechoice.h
        causenotedialog.cpp
        causenotedialog.h
        causespane.cpp
        causespane.h
        causetext.cpp
        causetext.h
        commondialog.cpp
        commondialog.h
        commonrows.cpp
        commonrows.h
        groupbychoice.cpp
        groupbychoice.h
        groupdelegate.cpp
        groupdelegate.h
        grouprows.cpp
        grouprows.h
        groupstable.cpp
        groupstable.h
        grouptexts.cpp
        grouptexts.h
        indexedcauses.cpp
        indexedcauses.h
    LINK dlo_views_common Qt6::Concurrent)
