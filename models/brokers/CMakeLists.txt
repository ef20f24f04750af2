# The broker interface and the five protocols.
dlo_add_library(NAME brokers ROOT ${PROJECT_SOURCE_DIR}/models
    OPTIMISE blocks/*.cpp jsonread.cpp queen/queenletters.cpp queen/queenpager.cpp sha256.cpp values.cpp
    LINK dlo_base OpenSSL::SSL PkgConfig::RabbitMQ PkgConfig::RdKafka zstd::libzstd_shared)
