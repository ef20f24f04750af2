# Tests of views/redrive
foreach(name tst_planbefore tst_preflightpanel tst_plandialog tst_planflow tst_manyflow tst_runsflow tst_runtablemodel)
    dlo_add_test(NAME ${name} SOURCES ${name}.cpp manyfixture.h LINK dlo_views_redrive dlo_fakebroker dlo_testsupport)
endforeach()
