# Tests of models/change
dlo_add_test(NAME tst_jsonpatch SOURCES tst_jsonpatch.cpp changes.h LINK dlo_change)
dlo_add_test(NAME tst_mergepatch SOURCES tst_mergepatch.cpp changes.h LINK dlo_change)
dlo_add_test(NAME tst_jsonpath SOURCES tst_jsonpath.cpp LINK dlo_change)
dlo_add_test(NAME tst_replacement SOURCES tst_replacement.cpp changes.h LINK dlo_change)
dlo_add_test(NAME tst_change SOURCES tst_change.cpp changes.h LINK dlo_change)
dlo_add_test(NAME tst_changeproperties SOURCES tst_changeproperties.cpp changes.h patchgenerator.h patchgenerator.cpp
    ../payload/jsongenerator.h ../payload/jsongenerator.cpp LINK dlo_change SECONDS 240)
dlo_add_test(NAME tst_discardedpayload SOURCES tst_discardedpayload.cpp changes.h LINK dlo_change)
