# The message list, the message pane and exports.
dlo_add_library(NAME views_messages ROOT ${PROJECT_SOURCE_DIR}
    LINK dlo_views_overview dlo_views_review)
