# Runs, fixes and the History page.
dlo_add_library(NAME views_redrive ROOT ${PROJECT_SOURCE_DIR}
    LINK dlo_views_messages)
