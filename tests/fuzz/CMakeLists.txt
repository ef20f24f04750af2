# Fuzz targets. With clang and -DDLO_FUZZ=ON each is a libFuzzer program:
#   fuzz_text -max_total_time=60 tests/fuzz/corpus/text
# Otherwise test_fuzz replays their corpora as tests.
file(GLOB sources CONFIGURE_DEPENDS fuzz_*.cpp)
set(libraries dlo_triage)
if(NOT DLO_FUZZ)
    add_executable(test_fuzz replay.cpp)
    target_link_libraries(test_fuzz PRIVATE ${libraries})
    dlo_add_test_batches(test_fuzz ${sources})
endif()

foreach(source IN LISTS sources)
    cmake_path(GET source STEM name)
    if(DLO_FUZZ)
        add_executable(${name} ${source})
        target_link_options(${name} PRIVATE -fsanitize=fuzzer)
        target_link_libraries(${name} PRIVATE ${libraries} dlo_options)
        dlo_use_precompiled(${name})
    else()
        string(REPLACE fuzz_ "" corpus ${name})
        dlo_add_test(${name} test_fuzz ${name} ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${corpus})
        dlo_set_up_test(${name})
    endif()
endforeach()
