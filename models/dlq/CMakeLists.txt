dlo_add_library(NAME dlq ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        arrivalcount.cpp
        arrivalcount.h
        dlqindex.cpp
        dlqindex.h
        dlqreader.cpp
        dlqreader.h
        dlqtimeline.cpp
        dlqtimeline.h
        failurerecords.cpp
        failurerecords.h
        historystore.cpp
        historystore.h
        indexcontext.cpp
        indexcontext.h
        indexdepthreader.cpp
        indexdepthreader.h
        indexfile.cpp
        indexfile.h
        indexrefresher.cpp
        indexrefresher.h
        knowncauses.cpp
        knowncauses.h
        listclassifier.cpp
        listclassifier.h
        removallog.cpp
        removallog.h
        maskedcauses.h
    OPTIMISE dlqtimeline.cpp failurerecords.cpp
    LINK dlo_depth dlo_journal dlo_letters Qt6::Concurrent)
