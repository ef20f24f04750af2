# Reads and changes one message.
dlo_add_library(NAME payload ROOT ${PROJECT_SOURCE_DIR}/models
    OPTIMISE chain/encryptedvalue.cpp decode/base64codec.cpp decode/suggest.cpp fields/documentopener.cpp
        fields/encodingdetection.cpp
    LINK dlo_brokers LZ4::lz4_shared Snappy::snappy PkgConfig::Protobuf)
# jsoncons takes longer than all its neighbours together.
set_source_files_properties(schema/jsonschemacheck.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# Keeps the macros of libprotobuf away from other files.
set_source_files_properties(decode/protobufschema.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
