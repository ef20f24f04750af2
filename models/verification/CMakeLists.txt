# Answers whether a redrive has held: for the canary, the run card, the commands and alerts.
dlo_add_library(NAME verification ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        consumerprogress.cpp
        consumerprogress.h
        copycontents.cpp
        copycontents.h
        copyindex.cpp
        copyindex.h
        copymatcher.cpp
        copymatcher.h
        destinationcopies.cpp
        destinationcopies.h
        dlqsearch.cpp
        dlqsearch.h
        failurequeues.cpp
        failurequeues.h
        progressreader.cpp
        progressreader.h
        verification.cpp
        verification.h
        verificationstore.cpp
        verificationstore.h
        verifier.cpp
        verifier.h
    LINK dlo_journal dlo_brokers dlo_letters Qt6::Concurrent)
