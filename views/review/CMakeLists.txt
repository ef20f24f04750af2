# The review before an action, and the other confirmations.
dlo_add_library(NAME views_review ROOT ${PROJECT_SOURCE_DIR}
    LINK dlo_views_editor)
