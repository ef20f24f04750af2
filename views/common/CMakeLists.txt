# Shared widgets and styles. text/ has what the window and the commands say, without widgets.
dlo_add_library(NAME views_common ROOT ${PROJECT_SOURCE_DIR}
    OPTIMISE text/visibletext.cpp
    LINK dlo_triage dlo_resources Qt6::Svg Qt6::Widgets)
