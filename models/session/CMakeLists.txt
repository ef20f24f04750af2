# One connection: its profile, its secrets and its state while it is open.
dlo_add_library(NAME session ROOT ${PROJECT_SOURCE_DIR}/models
    LINK dlo_monitoring dlo_redrive Qt6Keychain::Qt6Keychain)
