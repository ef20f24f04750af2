dlo_add_library(NAME letters ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        expirywatch.cpp
        expirywatch.h
        groups/chunks.h
        groups/groupby.cpp
        groups/groupby.h
        groups/groupreader.cpp
        groups/groupreader.h
        groups/letterfollower.cpp
        groups/letterfollower.h
        groups/lettergroups.cpp
        groups/lettergroups.h
        groups/lettergroupsmodel.cpp
        groups/lettergroupsmodel.h
        groups/lettersnapshot.cpp
        groups/lettersnapshot.h
        groups/searchline.cpp
        groups/searchline.h
        headerdifference.cpp
        headerdifference.h
        headersmodel.cpp
        headersmodel.h
        headersmodeledits.cpp
        lettercell.cpp
        lettercell.h
        letterdifference.cpp
        letterdifference.h
        entrylist.cpp entrylist.h
        indexiterator.h
        letterlist.cpp
        letterlist.h
        manyletters.h
        letterloader.cpp
        letterloader.h
        letterordering.cpp
        letterordering.h
        lettersorter.cpp
        lettersorter.h
        letterstore.cpp
        letterstore.h
        listcache.cpp
        listcache.h
        idlepool.cpp
        idlepool.h
        lettertablecells.cpp
        lettertablejobs.cpp
        lettertablemodel.cpp
        lettertablemodel.h
        lettertablerows.cpp
        payloadcells.cpp
        payloadcells.h
        selectiontally.cpp
        selectiontally.h
        serialindex.cpp
        serialindex.h
        search/jsontest.cpp
        search/jsontest.h
        search/fieldproposal.cpp search/fieldproposal.h
        search/commareadings.cpp search/commareadings.h
        search/listparser.cpp search/listparser.h
        search/listsurvey.cpp search/listsurvey.h
        search/listtest.cpp search/listtest.h
        search/messagefields.cpp search/messagefields.h
        search/valuelist.cpp search/valuelist.h
        search/valueset.cpp search/valueset.h
        search/valuetable.cpp search/valuetable.h
        search/lettersearch.cpp
        search/lettersearch.h
        search/searchcontext.cpp
        search/searchcontext.h
        search/searcherror.h
        search/searchfield.h
        search/searchlexer.cpp
        search/searchlexer.h
        search/searchmemory.cpp
        search/searchmemory.h
        search/searchnode.h
        search/searchnumbers.cpp
        search/searchnumbers.h
        search/searchparser.cpp
        search/searchparser.h
        search/searchsuggestion.cpp
        search/searchsuggestion.h
        search/searchtimes.cpp
        search/searchtimes.h
        search/searchvocabulary.cpp
        search/searchvocabulary.h
        search/textpattern.cpp
        search/textpattern.h
        textorder.cpp
        textorder.h
        groups/similarletters.cpp
        groups/similarletters.h
        groups/causealiases.cpp groups/causealiases.h
        groups/maskedgroups.cpp
        groups/maskedgroups.h
        search/jsonliteral.cpp
        search/jsonliteral.h
        migration/filtermigration.cpp
        migration/filtermigration.h
        search/searchphrase.cpp
        search/searchphrase.h
        statedredrive.cpp
        statedredrive.h
        traceid.cpp
        traceid.h
        payloadpreview.cpp
        payloadpreview.h
        queuetail.cpp
        queuetail.h
        columnsurvey.cpp
        columnsurvey.h
        cellvalue.cpp
        cellvalue.h
        names/messagenamer.cpp
        names/messagenamer.h
        names/namecache.cpp
        names/namecache.h
        names/nameguess.cpp
        names/nameguess.h
        names/namescore.cpp
        names/namescore.h
        names/namesurvey.cpp
        names/namesurvey.h
        names/namevalue.cpp
        names/namevalue.h
    OPTIMISE entrylist.cpp letterordering.cpp lettersorter.cpp letterstore.cpp serialindex.cpp textorder.cpp
        groups/groupreader.cpp groups/lettergroups.cpp search/jsontest.cpp search/lettersearch.cpp search/textpattern.cpp
        search/fieldproposal.cpp search/listtest.cpp search/messagefields.cpp search/valuelist.cpp
        search/valueset.cpp search/valuetable.cpp
    LINK dlo_diagnosis dlo_masking dlo_brokers dlo_payload dlo_change Qt6::Concurrent)
