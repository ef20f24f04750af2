dlo_add_library(NAME storage ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        sqlitefile.cpp
        sqlitefile.h
        statements.h
    LINK dlo_core Qt6::Sql)
