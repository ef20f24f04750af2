# The Search page.
dlo_add_library(NAME views_search ROOT ${PROJECT_SOURCE_DIR}
    LINK dlo_views_connections)
