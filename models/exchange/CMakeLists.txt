dlo_add_library(NAME exchange ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        boundedlines.cpp boundedlines.h
        csvrow.cpp csvrow.h
        exportname.cpp exportname.h
        jsonmemberwrite.cpp jsonmemberwrite.h
        jsonobject.cpp jsonobject.h
        lettercsv.cpp lettercsv.h
        letterexport.cpp letterexport.h
        letterline.cpp letterline.h
        letterlineread.cpp
        lettersfile.h
        lettersreader.cpp lettersreader.h
        letterswriter.cpp letterswriter.h
        handledcolumns.cpp
        handledcolumns.h
        importformat.cpp
        importformat.h
        jsonrecords.cpp
        jsonrecords.h
        payloadspool.cpp
        payloadspool.h
    LINK dlo_letters dlo_brokers dlo_core OpenSSL::Crypto)
