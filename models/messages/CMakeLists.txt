# Lists, failure causes and files of messages.
dlo_add_library(NAME messages ROOT ${PROJECT_SOURCE_DIR}/models
    OPTIMISE diagnosis/cause.cpp diagnosis/cause/errormask.cpp diagnosis/cause/errorword.cpp
        diagnosis/cause/foldederror.cpp diagnosis/cause/payloadstrings.cpp diagnosis/validation/errorreader.cpp
        diagnosis/validation/patterntable.cpp diagnosis/validation/quotedtext.cpp groups/groupreader.cpp
        groups/lettergroups.cpp list/entrylist.cpp list/letterordering.cpp list/lettersorter.cpp list/letterstore.cpp
        list/serialindex.cpp list/textorder.cpp search/fieldproposal.cpp search/jsontest.cpp search/lettersearch.cpp
        search/listtest.cpp search/messagefields.cpp search/textpattern.cpp search/valuelist.cpp search/valueset.cpp
        search/valuetable.cpp
    LINK dlo_payload)
