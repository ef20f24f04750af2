# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The manual keeps the layout of the repository, so that its links work.
install(FILES ${PROJECT_SOURCE_DIR}/README.md ${PROJECT_SOURCE_DIR}/CONTRIBUTING.md ${PROJECT_SOURCE_DIR}/LICENSE TYPE DOC)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs TYPE DOC)
install(DIRECTORY ${CMAKE_CURRENT_LIST_DIR}/screenshots DESTINATION ${CMAKE_INSTALL_DOCDIR}/packaging FILES_MATCHING PATTERN "*.png")
foreach(folder exchange journal plan)
    install(FILES ${PROJECT_SOURCE_DIR}/models/${folder}/FORMAT.md DESTINATION ${CMAKE_INSTALL_DOCDIR}/models/${folder})
endforeach()
