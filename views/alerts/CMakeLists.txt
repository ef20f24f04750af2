dlo_add_library(NAME views_alerts ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        acknowledgedialog.cpp
        acknowledgedialog.h
        alertruleform.cpp
        alertruleform.h
        alertrulesdialog.cpp
        alertrulesdialog.h
        alertscontroller.cpp
        alertscontroller.h
        alertsmodel.cpp
        alertsmodel.h
        alertspane.cpp
        alertspane.h
        alerttexts.cpp
        alerttexts.h
        durationfield.cpp
        durationfield.h
        webhookfields.cpp
        unwatchednotice.cpp
        unwatchednotice.h
        webhookfields.h
    LINK dlo_views_connections dlo_views_common dlo_watch)
