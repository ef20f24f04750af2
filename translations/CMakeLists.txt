# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Found by the program as ":/i18n/dead-letter-office_<language>.qm". "ninja update_translations" brings the .ts files up to date
# with the sources; ./dev lint fails when that changes anything.
# A library of their own, so that the path of the resource has no folder of another target in it, and tests can look into it.
add_library(dlo_translations STATIC)
set_target_properties(dlo_translations PROPERTIES LINKER_LANGUAGE CXX)
if(TARGET dead-letter-office)
    qt_add_translations(dlo_translations
        TS_FILES dead-letter-office_de.ts
        PLURALS_TS_FILE dead-letter-office_en.ts
        SOURCE_TARGETS dlo_core dlo_json dlo_storage dlo_payload dlo_content dlo_change dlo_diagnosis dlo_masking dlo_exchange dlo_verification dlo_redrive dlo_repeats dlo_plan dlo_alerts dlo_brokers dlo_letters dlo_session dlo_decisions dlo_sharing dlo_find dlo_practice dlo_app dead-letter-office
            dlo_views_common dlo_views_depth dlo_views_editor dlo_views_payload dlo_views_send dlo_views_review dlo_views_letter dlo_views_redrive
            dlo_views_history dlo_views_alerts dlo_views_causes dlo_views_connections dlo_views_consumers dlo_views_list dlo_views_export dlo_views_drafts dlo_views_help dlo_views_window
            dlo_views_text dlo_views_overview dlo_views_fixes dlo_views_masking dlo_views_sharing dlo_views_tray dlo_views_find dlo_views_queuesettings
        RESOURCE_PREFIX /i18n
        LUPDATE_OPTIONS -locations none -no-obsolete)
endif()
