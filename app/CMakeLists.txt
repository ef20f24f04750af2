add_subdirectory(practice)
add_subdirectory(command)

dlo_add_library(NAME app ROOT ${CMAKE_CURRENT_SOURCE_DIR} WITHOUT command main.cpp practice
    LINK dlo_command dlo_practice dlo_views_window Qt6::Test)

qt_add_executable(dead-letter-office main.cpp)
set(programs dead-letter-office)
if(WIN32)
    # A Windows program either always has a console or never: the same program again, for shortcuts and links.
    qt_add_executable(dead-letter-office-gui WIN32 main.cpp)
    set_target_properties(dead-letter-office-gui PROPERTIES qt_no_entrypoint ON) # MinGW calls main() itself
    list(APPEND programs dead-letter-office-gui)
endif()
foreach(program IN LISTS programs)
    target_compile_definitions(${program} PRIVATE DLO_VERSION="${PROJECT_VERSION}")
    target_link_libraries(${program} PRIVATE dlo_app dlo_translations dlo_options)
    dlo_use_precompiled(${program})
endforeach()

# The tests start the program thousands of times, and loading our shared libraries is a fifth of each start. So it links
# their objects instead, and the linker drops the libraries themselves as unused.
if(BUILD_SHARED_LIBS)
    get_property(libraries GLOBAL PROPERTY DLO_LIBRARIES)
    foreach(library IN LISTS libraries)
        target_sources(dead-letter-office PRIVATE $<TARGET_OBJECTS:${library}>)
        get_target_property(dependencies ${library} LINK_LIBRARIES)
        target_link_libraries(dead-letter-office PRIVATE ${dependencies})
    endforeach()
    # The loader searches the libraries in the order of the link, and these have most of the symbols that it looks up.
    target_link_options(dead-letter-office PRIVATE
        $<TARGET_FILE:Qt6::Core> $<TARGET_FILE:Qt6::Gui> $<TARGET_FILE:Qt6::Widgets> LINKER:--as-needed)
endif()
