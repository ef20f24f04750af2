# Finds what is wrong with a payload.
dlo_add_library(NAME diagnosis ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        cause.cpp
        cause.h
        echoedvalues.cpp
        echoedvalues.h
        diagnosis.h
        expectations.h
        fieldrole.h
        queueexpectations.cpp
        queueexpectations.h
        valuecheck.cpp
        valuecheck.h
        violationplace.cpp
        violationplace.h
        comparison.cpp
        comparison.h
        diagnosis.cpp
        expectations.cpp
        fieldrole.cpp
        fieldwalk.cpp
        fieldwalk.h
        misplacedmember.cpp
        misplacedmember.h
        payloadprofile.cpp
        payloadprofile.h
        readablepayload.cpp
        readablepayload.h
        schemaprofile.cpp
        schemaprofile.h
        valueform.cpp
        valueform.h
    OPTIMISE cause.cpp echoedvalues.cpp
    LINK dlo_content)
