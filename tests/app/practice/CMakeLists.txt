# Tests of app/practice
foreach(name json state activity pop cpp cppletters cppfigures rust rustreplay headers transaction gate faults ezgh ezghmoves)
    dlo_add_test(NAME tst_practice${name} SOURCES tst_practice${name}.cpp rawclient.h practicecpp.h practiceezgh.h practicerust.h
        LINK dlo_practice Qt6::Network SECONDS 120)
endforeach()
target_compile_definitions(tst_practicejson PRIVATE PRACTICE_SOURCES="${PROJECT_SOURCE_DIR}/app/practice")
