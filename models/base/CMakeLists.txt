# Knows nothing of messages. Most headers of platform/ have a source file for each system.
if(WIN32)
    set(other_system linux)
    set(system_libraries crypt32 ws2_32)
else()
    set(other_system windows)
    set(system_libraries Qt6::DBus)
endif()
dlo_add_library(NAME base ROOT ${PROJECT_SOURCE_DIR}/models WITHOUT platform/${other_system}
    OPTIMISE core/base64style.cpp core/messagememo.cpp core/needle.cpp json/*.cpp
    LINK Qt6::Core Qt6::Concurrent Qt6::Network Qt6::Sql QCoro6::Core OpenSSL::Crypto ZLIB::ZLIB jsoncons)
target_link_libraries(dlo_base PRIVATE ${system_libraries})
if(Tcmalloc_FOUND) # a redrive takes a fifth less time than with glibc's malloc()
    target_link_libraries(dlo_base PRIVATE ${Tcmalloc_LINK_LIBRARIES})
    set_source_files_properties(platform/linux/memory.cpp PROPERTIES COMPILE_DEFINITIONS DLO_TCMALLOC)
endif()
# For the User-Agent.
set_source_files_properties(core/httptransfer.cpp PROPERTIES COMPILE_DEFINITIONS DLO_VERSION="${PROJECT_VERSION}")
