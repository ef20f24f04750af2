dlo_add_library(NAME command ROOT ${PROJECT_SOURCE_DIR}/app LINK dlo_views_common)
