# Tests of models/redrive
dlo_add_test(NAME tst_effects SOURCES tst_effects.cpp LINK dlo_redrive)
dlo_add_test(NAME tst_plantotals SOURCES tst_plantotals.cpp LINK dlo_redrive dlo_fakebroker)
dlo_add_test(NAME tst_fidelity SOURCES tst_fidelity.cpp LINK dlo_redrive)
dlo_add_test(NAME tst_fidelitypractice SOURCES tst_fidelitypractice.cpp
    LINK dlo_redrive dlo_practice dlo_testsupport SECONDS 120)
dlo_add_test(NAME tst_fidelityezgh SOURCES tst_fidelityezgh.cpp
    LINK dlo_redrive dlo_practice dlo_testsupport SECONDS 120)
dlo_add_test(NAME tst_redrivesiblings SOURCES tst_redrivesiblings.cpp
    LINK dlo_redrive dlo_practice dlo_testsupport SECONDS 120)
dlo_add_test(NAME tst_redriveparts SOURCES tst_redriveparts.cpp LINK dlo_redrive dlo_testsupport dlo_fakebroker)
foreach(name tst_preflight tst_journalruns tst_redrivepush tst_redriverunner tst_redriverunnermany tst_redriverunnerstates
        tst_redrivefaults tst_redrivescheduled)
    dlo_add_test(NAME ${name} SOURCES ${name}.cpp redrivefixture.h runnerfixture.h journalpeek.cpp journalpeek.h
        LINK dlo_redriveclaims dlo_testsupport dlo_fakebroker SECONDS 600)
endforeach()
dlo_add_test(NAME tst_letterlook SOURCES tst_letterlook.cpp LINK dlo_redrive dlo_testsupport dlo_fakebroker)
dlo_add_test(NAME tst_sentletters SOURCES tst_sentletters.cpp LINK dlo_redrive dlo_fakebroker)
dlo_add_test(NAME tst_letterrecord SOURCES tst_letterrecord.cpp LINK dlo_redrive)
dlo_add_test(NAME tst_transactionid SOURCES tst_transactionid.cpp LINK dlo_redrive dlo_testsupport dlo_fakebroker)
foreach(name tst_journal tst_journalalerts tst_journalaside tst_journaldied tst_journalfile tst_journaltogether)
    dlo_add_test(NAME ${name} SOURCES ${name}.cpp journalfixture.h journalpeek.cpp journalpeek.h
        LINK dlo_redrive dlo_testsupport dlo_fakebroker)
endforeach()
foreach(name tst_redriver tst_redriveguard tst_redriveheaders tst_redrivetrouble tst_resolve tst_resolverows)
    dlo_add_test(NAME ${name} SOURCES ${name}.cpp redrivefixture.h journalpeek.cpp journalpeek.h
        LINK dlo_redrive dlo_testsupport dlo_fakebroker)
endforeach()

dlo_add_test(NAME tst_redrivekill SOURCES tst_redrivekill.cpp journalpeek.cpp journalpeek.h
    LINK dlo_redrive dlo_testsupport dlo_fakebroker SECONDS 120)
dlo_add_test(NAME tst_redrivefaultrun SOURCES tst_redrivefaultrun.cpp LINK dlo_faultrun SECONDS 600)
dlo_add_test(NAME tst_journalkey SOURCES tst_journalkey.cpp journalfixture.h journalpeek.cpp journalpeek.h
    LINK dlo_redrive dlo_testsupport dlo_fakebroker SECONDS 120)
dlo_add_test(NAME tst_redrivemove SOURCES tst_redrivemove.cpp redrivefixture.h journalpeek.cpp journalpeek.h
    LINK dlo_redrive dlo_testsupport dlo_fakebroker SECONDS 120)
dlo_add_test(NAME tst_redrivepurge SOURCES tst_redrivepurge.cpp redrivefixture.h journalpeek.cpp journalpeek.h
    LINK dlo_redrive dlo_testsupport dlo_fakebroker SECONDS 120)
dlo_add_test(NAME tst_journalupgrade SOURCES tst_journalupgrade.cpp journalfixture.h journalpeek.cpp journalpeek.h
    LINK dlo_redrive dlo_testsupport dlo_fakebroker SECONDS 120)
foreach(name tst_redrivekill tst_redrivefaultrun tst_journalkey tst_journalupgrade tst_redrivepurge)
    target_compile_definitions(${name} PRIVATE REDRIVE_HELPER="$<TARGET_FILE:redrivehelper>")
    add_dependencies(${name} redrivehelper)
endforeach()
foreach(name tst_preflightproperty tst_sideeffects)
    dlo_add_test(NAME ${name} SOURCES ${name}.cpp queenworld.h
        LINK dlo_plan dlo_archive dlo_practice dlo_testsupport dlo_fakebroker dlo_sqsstub SECONDS 240)
endforeach()
