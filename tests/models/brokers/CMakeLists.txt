# Tests of models/brokers
dlo_add_test(NAME tst_jsoncheck SOURCES tst_jsoncheck.cpp LINK dlo_brokers)
dlo_add_test(NAME tst_headerrules SOURCES tst_headerrules.cpp LINK dlo_brokers)
dlo_add_test(NAME tst_queenwire SOURCES tst_queenwire.cpp recorded.h LINK dlo_brokers)
dlo_add_test(NAME tst_queenchanges SOURCES tst_queenchanges.cpp recorded.h LINK dlo_brokers)
dlo_add_test(NAME tst_queenmalformed SOURCES tst_queenmalformed.cpp recorded.h LINK dlo_brokers SECONDS 180)
dlo_add_test(NAME tst_queenstored SOURCES tst_queenstored.cpp ../payload/jsongenerator.h ../payload/jsongenerator.cpp
    LINK dlo_brokers dlo_practice)
dlo_add_test(NAME tst_queenrows SOURCES tst_queenrows.cpp LINK dlo_brokers)
dlo_add_test(NAME tst_queenpaths SOURCES tst_queenpaths.cpp LINK dlo_brokers)
dlo_add_test(NAME tst_queenpager SOURCES tst_queenpager.cpp LINK dlo_brokers SECONDS 120)
dlo_add_test(NAME tst_queenprobe SOURCES tst_queenprobe.cpp recorded.h scriptedqueen.h LINK dlo_brokers dlo_testsupport)
dlo_add_test(NAME tst_queenlogin SOURCES tst_queenlogin.cpp recorded.h scriptedqueen.h LINK dlo_brokers dlo_testsupport)
dlo_add_test(NAME tst_queenqueues SOURCES tst_queenqueues.cpp probedqueen.h recorded.h scriptedqueen.h
    LINK dlo_brokers dlo_testsupport)
dlo_add_test(NAME tst_queenclient SOURCES tst_queenclient.cpp probedqueen.h recorded.h scriptedqueen.h
    LINK dlo_brokers dlo_testsupport)
dlo_add_test(NAME tst_queenlifetime SOURCES tst_queenlifetime.cpp probedqueen.h recorded.h scriptedqueen.h
    LINK dlo_brokers dlo_testsupport SECONDS 120)
dlo_add_test(NAME tst_queenfaults SOURCES tst_queenfaults.cpp practicequeen.h
    LINK dlo_brokers dlo_practice dlo_testsupport SECONDS 180)
dlo_add_test(NAME tst_queenpractice SOURCES tst_queenpractice.cpp practicequeen.h
    LINK dlo_brokers dlo_practice dlo_testsupport SECONDS 180)
dlo_add_test(NAME tst_queenwholemessage SOURCES tst_queenwholemessage.cpp practicequeen.h probedqueen.h
    LINK dlo_brokers dlo_practice dlo_testsupport SECONDS 120)
dlo_add_test(NAME tst_expiry SOURCES tst_expiry.cpp LINK dlo_brokers)
add_subdirectory(ezgh)
add_subdirectory(sqs)
