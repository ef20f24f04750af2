# The main window, the tray icon, links and the manual.
dlo_add_library(NAME views_window ROOT ${PROJECT_SOURCE_DIR}
    LINK dlo_views_search)

# The guide, the reference, the changelog and their images. Editing one compiles only this resource again.
file(GLOB manual_files CONFIGURE_DEPENDS
    ${PROJECT_SOURCE_DIR}/CHANGELOG.md
    ${PROJECT_SOURCE_DIR}/docs/guide/*.md
    ${PROJECT_SOURCE_DIR}/docs/reference/*.md
    ${PROJECT_SOURCE_DIR}/docs/reference/brokers/*.md
    ${PROJECT_SOURCE_DIR}/models/journal/FORMAT.md
    ${PROJECT_SOURCE_DIR}/models/*/*/FORMAT.md
    ${PROJECT_SOURCE_DIR}/packaging/screenshots/*.png)
qt_add_resources(dlo_views_window manual PREFIX /manual BASE ${PROJECT_SOURCE_DIR} FILES ${manual_files})
