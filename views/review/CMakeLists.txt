dlo_add_library(NAME views_review ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        rememberform.cpp
        rememberform.h
        advancedform.cpp advancedform.h
        conditionchips.cpp
        conditionchips.h
        destinationform.cpp destinationform.h
        headerchangesview.cpp headerchangesview.h
        lookupform.cpp lookupform.h
        messagediffview.cpp messagediffview.h
        paceform.cpp paceform.h
        planreview.cpp planreview.h
        redrivecontroller.cpp redrivecontroller.h
        routeform.cpp routeform.h
        samplepreview.cpp samplepreview.h
        samplesview.cpp samplesview.h
        startform.cpp startform.h
        stepform.cpp stepform.h
        steplist.cpp steplist.h
        lookthrough.h
        sendplan.h
    LINK dlo_views_send dlo_change dlo_plan)
