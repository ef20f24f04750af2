dlo_add_library(NAME practice ROOT ${PROJECT_SOURCE_DIR}/app
    OPTIMISE ids.cpp json*.cpp letterindex.cpp letterkinds.cpp lettersroutes.cpp normalise.cpp reprint.cpp seeding.cpp
        stateletters.cpp
    LINK dlo_payload)
