# What follows all open sessions of a workspace.
dlo_add_library(NAME watch ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        alertlog.cpp
        alertlog.h
        alertreader.cpp
        alertreader.h
        alertwatch.cpp
        alertwatch.h
        arrivalrate.cpp
        arrivalrate.h
        commandrunner.cpp
        commandrunner.h
        depthrecorder.cpp
        depthrecorder.h
        lettersummary.cpp
        lettersummary.h
        oldestletters.cpp
        oldestletters.h
        arrivalinputs.cpp
        arrivalinputs.h
        groupdepthcounter.cpp
        groupdepthcounter.h
        watchstart.cpp
        watchstart.h
        webhooksender.cpp
        webhooksender.h
        backoff.h
        ruleobstacle.cpp
        ruleobstacle.h
        webhooknotifier.cpp
        webhooknotifier.h
        webhooksecrets.cpp
        webhooksecrets.h
        pendingwebhooks.cpp
        pendingwebhooks.h
    LINK dlo_alerts dlo_repeats)
