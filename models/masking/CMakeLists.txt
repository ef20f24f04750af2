dlo_add_library(NAME masking ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        displaymask.cpp
        displaymask.h
        markdown.cpp
        markdown.h
        maskedmessage.cpp
        maskedmessage.h
        maskrules.cpp
        maskrules.h
        maskstore.cpp
        maskstore.h
        maskedvalues.cpp
        maskedvalues.h
        maskrule.cpp
        maskrule.h
        maskscan.cpp
        maskscan.h
        masksurvey.cpp
        masksurvey.h
        messagemasker.cpp
        messagemasker.h
        privatedata.cpp
        privatedata.h
        redaction.cpp
        redaction.h
    LINK dlo_content)
