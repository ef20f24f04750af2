dlo_add_library(NAME views_export ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        exportcontroller.cpp
        exportcontroller.h
        exportdialog.cpp
        exportdialog.h
        exporttexts.cpp
        exporttexts.h
        lettercopy.cpp
        lettercopy.h
        lettercsvcolumns.cpp
        lettercsvcolumns.h
        ticketcontroller.cpp
        ticketcontroller.h
        tickettext.cpp
        tickettext.h
        maskreview.cpp
        maskreview.h
        maskreviewmodel.cpp
        maskreviewmodel.h
    LINK dlo_views_list dlo_views_letter dlo_views_common dlo_sharing)
