# What cmake --install installs. packaging/package makes the .deb and the portable archive from the same files.
include(GNUInstallDirs)
set(app_id io.github.deadletteroffice.DeadLetterOffice)
install(TARGETS dead-letter-office RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
install(FILES ${app_id}.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
install(FILES ${app_id}.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
install(FILES ${PROJECT_SOURCE_DIR}/resources/icons/${app_id}.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)

include(manual.cmake)

file(STRINGS ${app_id}.metainfo.xml newest_release REGEX "<release " LIMIT_COUNT 1)
string(REGEX MATCH "[0-9]+-[0-9]+-[0-9]+" release_date "${newest_release}")
set(help ${CMAKE_CURRENT_BINARY_DIR}/help)
set(help_files ${help}/dead-letter-office.1 ${help}/dead-letter-office ${help}/_dead-letter-office ${help}/dead-letter-office.fish)
add_custom_command(OUTPUT ${help_files}
    COMMAND ${CMAKE_COMMAND} -E make_directory ${help}
    COMMAND dead-letter-office help --man ${release_date} > ${help}/dead-letter-office.1
    COMMAND dead-letter-office completion bash > ${help}/dead-letter-office
    COMMAND dead-letter-office completion zsh > ${help}/_dead-letter-office
    COMMAND dead-letter-office completion fish > ${help}/dead-letter-office.fish
    DEPENDS dead-letter-office dlo_app dlo_command
    COMMENT "Generating the manual page and the shell completions"
    VERBATIM)
add_custom_target(help-files ALL DEPENDS ${help_files})
install(FILES ${help}/dead-letter-office.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES ${help}/dead-letter-office DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
install(FILES ${help}/_dead-letter-office DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
install(FILES ${help}/dead-letter-office.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
