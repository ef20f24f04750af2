# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Found by the program as ":/i18n/dead-letter-office_<language>.qm". "ninja update_translations" brings the .ts files up to date
# with the sources; ./dev lint fails when that changes anything.
# A library of their own, so that the path of the resource has no folder of another target in it, and tests can look into it.
add_library(dlo_translations STATIC)
set_target_properties(dlo_translations PROPERTIES LINKER_LANGUAGE CXX)
if(TARGET dead-letter-office)
    get_property(libraries GLOBAL PROPERTY DLO_LIBRARIES)
    qt_add_translations(dlo_translations
        TS_FILES dead-letter-office_de.ts
        PLURALS_TS_FILE dead-letter-office_en.ts
        SOURCE_TARGETS ${libraries} dead-letter-office
        RESOURCE_PREFIX /i18n
        LUPDATE_OPTIONS -locations none -no-obsolete)
endif()
