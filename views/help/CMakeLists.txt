dlo_add_library(NAME views_help ROOT ${PROJECT_SOURCE_DIR}
    SOURCES
        manual.cpp
        manual.h
        manualwindow.cpp
        manualwindow.h
    LINK dlo_views_common Qt6::Concurrent)

# The guide, the reference, the changelog and their images. Editing one compiles only this resource again.
file(GLOB manual_files CONFIGURE_DEPENDS
    ${PROJECT_SOURCE_DIR}/CHANGELOG.md
    ${PROJECT_SOURCE_DIR}/docs/guide/*.md
    ${PROJECT_SOURCE_DIR}/docs/reference/*.md
    ${PROJECT_SOURCE_DIR}/docs/reference/brokers/*.md
    ${PROJECT_SOURCE_DIR}/models/*/FORMAT.md
    ${PROJECT_SOURCE_DIR}/packaging/screenshots/*.png)
qt_add_resources(dlo_views_help manual PREFIX /manual BASE ${PROJECT_SOURCE_DIR} FILES ${manual_files})
