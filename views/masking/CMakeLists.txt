dlo_add_library(NAME views_masking ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        maskingcontroller.cpp
        maskingcontroller.h
        maskrulesdialog.cpp
        maskrulesdialog.h
    LINK dlo_views_letter)
