# Tests of models/plan
set(samples plansamples.h plansamples.cpp ../exchange/lettersamples.h ../exchange/lettersamples.cpp)
foreach(name tst_lettersimport tst_planhead tst_planfile tst_planfaults tst_planletters)
    dlo_add_test(NAME ${name} SOURCES ${name}.cpp ${samples} LINK dlo_plan SECONDS 120)
endforeach()
foreach(name tst_planrun tst_runkeeper)
    dlo_add_test(NAME ${name} SOURCES ${name}.cpp ../redrive/redrivefixture.h ../redrive/runnerfixture.h
            ../redrive/journalpeek.cpp ../redrive/journalpeek.h
        LINK dlo_plan dlo_testsupport dlo_fakebroker SECONDS 120)
    target_include_directories(${name} PRIVATE ../redrive)
endforeach()
dlo_add_test(NAME tst_planorder SOURCES tst_planorder.cpp LINK dlo_plan)
