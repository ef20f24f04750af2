dlo_add_library(NAME core ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        accessmanager.cpp
        accessmanager.h
        displaytime.cpp
        displaytime.h
        error.h
        gzipinflater.cpp
        gzipinflater.h
        httpclient.cpp
        httpclient.h
        httpmessage.cpp
        httpmessage.h
        httpstatus.cpp
        httpstatus.h
        httptransfer.cpp
        httptransfer.h
        language.cpp
        language.h
        logging.cpp
        logging.h
        networkerror.cpp
        networkerror.h
        offload.h
        platform.cpp
        platform.h
        privatefiles.cpp
        privatefiles.h
        redactor.cpp
        redactor.h
        redirectpolicy.cpp
        redirectpolicy.h
        result.h
        secret.cpp
        secret.h
        tlsfiles.cpp
        tlsfiles.h
        turns.h
        uploaddevice.cpp
        uploaddevice.h
        wakeup.h
        latestjob.h
        workerresult.h
    LINK Qt6::Core Qt6::Concurrent Qt6::Network QCoro6::Core ZLIB::ZLIB)
# For the User-Agent.
set_source_files_properties(httptransfer.cpp PROPERTIES COMPILE_DEFINITIONS DLO_VERSION="${PROJECT_VERSION}")
