dlo_add_library(NAME views_causes ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        overviewcausetexts.cpp
        overviewcausetexts.h
        causerequest.h
        decisionform.cpp
        decisionform.h
        causelist.cpp
        causelist.h
        causelistmodel.cpp
        causelistmodel.h
        causechoice.cpp
        causechoice.h
        causenotedialog.cpp
        causenotedialog.h
        causespane.cpp
        causespane.h
        causetext.cpp
        causetext.h
        groupbychoice.cpp
        groupbychoice.h
        groupdelegate.cpp
        groupdelegate.h
        grouptexts.cpp
        grouptexts.h
    LINK dlo_views_common Qt6::Concurrent)
