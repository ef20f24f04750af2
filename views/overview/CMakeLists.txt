# The overview, the cause list and the depth charts.
dlo_add_library(NAME views_overview ROOT ${PROJECT_SOURCE_DIR}
    LINK dlo_views_common Qt6::Charts)
