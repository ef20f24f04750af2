# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The manual keeps the layout of the repository, so that its links work.
foreach(file README.md CHANGELOG.md CONTRIBUTING.md SECURITY.md LICENSE)
    install(FILES ${PROJECT_SOURCE_DIR}/${file} TYPE DOC)
endforeach()
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs TYPE DOC)
install(DIRECTORY ${CMAKE_CURRENT_LIST_DIR}/screenshots DESTINATION ${CMAKE_INSTALL_DOCDIR}/packaging FILES_MATCHING PATTERN "*.png")
foreach(folder journal messages/exchange redrive/plan)
    install(FILES ${PROJECT_SOURCE_DIR}/models/${folder}/FORMAT.md DESTINATION ${CMAKE_INSTALL_DOCDIR}/models/${folder})
endforeach()
