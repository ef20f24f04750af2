# The sidebar, and the settings, consumer groups and alerts of connections.
dlo_add_library(NAME views_connections ROOT ${PROJECT_SOURCE_DIR}
    LINK dlo_views_redrive)
