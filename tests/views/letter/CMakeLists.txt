# Tests of views/letter
dlo_add_test(NAME tst_payloadeditor SOURCES tst_payloadeditor.cpp LINK dlo_views_letter dlo_testsupport)
dlo_add_test(NAME tst_historyview SOURCES tst_historyview.cpp LINK dlo_views_letter dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_sentbefore SOURCES tst_sentbefore.cpp LINK dlo_views_letter dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_diffview SOURCES tst_diffview.cpp LINK dlo_views_letter dlo_testsupport)
dlo_add_test(NAME tst_hexview SOURCES tst_hexview.cpp LINK dlo_views_letter dlo_testsupport)
dlo_add_test(NAME tst_fieldsview SOURCES tst_fieldsview.cpp LINK dlo_views_letter dlo_testsupport)
foreach(name tst_headersview tst_headersstate)
    dlo_add_test(NAME ${name} SOURCES ${name}.cpp headersfixture.h LINK dlo_views_letter dlo_testsupport)
endforeach()
dlo_add_test(NAME tst_payloadviews SOURCES tst_payloadviews.cpp letterfixture.h
    LINK dlo_views_letter dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_payloadlarge SOURCES tst_payloadlarge.cpp letterfixture.h SECONDS 300
    LINK dlo_views_letter dlo_fakebroker dlo_testsupport)
foreach(topic pane confirming editing sending outcomes names keys schema withoutsession headers drafts)
    dlo_add_test(NAME tst_letter${topic} SOURCES tst_letter${topic}.cpp letterfixture.h
        LINK dlo_views_letter dlo_fakebroker dlo_testsupport)
endforeach()
dlo_add_test(NAME tst_unfinishedbatch SOURCES tst_unfinishedbatch.cpp letterfixture.h
    LINK dlo_views_letter dlo_fakebroker dlo_testsupport)
dlo_add_test(NAME tst_draftsecrets SOURCES tst_draftsecrets.cpp draftsfixture.h letterfixture.h
    LINK dlo_views_letter dlo_fakebroker dlo_testsupport)
# They measure how long the window stands still with long payloads; what else the machine does is not its doing.
set_tests_properties(tst_letterediting tst_fieldsview tst_letterdrafts tst_payloadlarge PROPERTIES RUN_SERIAL ON)
