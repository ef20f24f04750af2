# The payload editor and viewers.
dlo_add_library(NAME views_editor ROOT ${PROJECT_SOURCE_DIR}
    LINK dlo_views_common KF6::SyntaxHighlighting)
