dlo_add_library(NAME views_help ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        manual.cpp
        manual.h
        manualwindow.cpp
        manualwindow.h
    LINK dlo_views_common Qt6::Concurrent)

# The user pages and their images. Editing one compiles only this resource again.
file(GLOB manual_files CONFIGURE_DEPENDS
    ${PROJECT_SOURCE_DIR}/docs/*.md
    ${PROJECT_SOURCE_DIR}/docs/brokers/*.md
    ${PROJECT_SOURCE_DIR}/docs/images/*.png
    ${PROJECT_SOURCE_DIR}/models/*/FORMAT.md
    ${PROJECT_SOURCE_DIR}/packaging/screenshots/*.png)
list(FILTER manual_files EXCLUDE REGEX "/docs/(architecture|extending|testing)[.]md$")
qt_add_resources(dlo_views_help manual PREFIX /manual BASE ${PROJECT_SOURCE_DIR} FILES ${manual_files})
