# The rules of the house that a compiler does not check.
get_target_property(qt_widgets_folders Qt6::Widgets INTERFACE_INCLUDE_DIRECTORIES)
list(FILTER qt_widgets_folders INCLUDE REGEX "/QtWidgets$")
dlo_add_test(NAME tst_layering SOURCES tst_layering.cpp LINK Qt6::Core)
target_compile_definitions(tst_layering PRIVATE DLO_SOURCE_DIR="${PROJECT_SOURCE_DIR}" DLO_WIDGETS_FOLDER="${qt_widgets_folders}")

dlo_add_test(NAME tst_coroutines SOURCES tst_coroutines.cpp LINK Qt6::Core)
target_compile_definitions(tst_coroutines PRIVATE DLO_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

dlo_add_test(NAME tst_localnames SOURCES tst_localnames.cpp LINK Qt6::Core)
target_compile_definitions(tst_localnames PRIVATE DLO_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

dlo_add_test(NAME tst_translationtargets SOURCES tst_translationtargets.cpp LINK Qt6::Core)
target_compile_definitions(tst_translationtargets PRIVATE DLO_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

find_program(DLO_DESKTOP_FILE_VALIDATE desktop-file-validate REQUIRED)
find_program(DLO_APPSTREAMCLI appstreamcli REQUIRED)
add_test(NAME desktop_file COMMAND ${DLO_DESKTOP_FILE_VALIDATE} ${PROJECT_SOURCE_DIR}/packaging/io.github.deadletteroffice.DeadLetterOffice.desktop)
add_test(NAME appstream_metainfo COMMAND ${DLO_APPSTREAMCLI} validate --no-net --override=url-homepage-missing=info ${PROJECT_SOURCE_DIR}/packaging/io.github.deadletteroffice.DeadLetterOffice.metainfo.xml)
