dlo_add_library(NAME views_queuesettings ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        answerssection.cpp
        answerssection.h
        decoderssection.cpp
        decoderssection.h
        marksection.cpp
        marksection.h
        policysection.cpp
        policysection.h
        queuedialog.cpp
        queuedialog.h
        queuesection.cpp
        queuesection.h
        queuesettingscontroller.cpp
        queuesettingscontroller.h
        retrytimesection.cpp
        retrytimesection.h
        schemasection.cpp
        schemasection.h
    LINK dlo_views_connections dlo_views_letter)
