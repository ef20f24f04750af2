dlo_add_library(NAME brokers ROOT ${PROJECT_SOURCE_DIR}/models
    SOURCES
        broker.cpp
        broker.h
        brokerclock.cpp brokerclock.h
        brokeridentity.cpp brokeridentity.h
        identityguard.cpp identityguard.h
        rabbitmq/clusternames.cpp rabbitmq/clusternames.h
        finding.cpp finding.h
        findingtypes.h
        kafka/kafkafindings.h
        kafka/keyplacement.cpp kafka/keyplacement.h
        kafka/topichistory.cpp kafka/topichistory.h
        queen/queenhistory.cpp queen/queenhistory.h
        sourcehistory.h
        kafka/sourcesampler.cpp kafka/sourcesampler.h
        kafka/sourcecomparison.cpp kafka/sourcecomparison.h
        queen/queendump.cpp queen/queendump.h
        queen/queenfindings.h
        rabbitmq/rabbitfindings.h
        brokerregistry.cpp brokerregistry.h
        capabilities.h
        copyrules.h
        credential.h
        messageidentity.cpp messageidentity.h
        curlcommand.cpp curlcommand.h
        endpointoptions.cpp endpointoptions.h
        expiry.cpp expiry.h
        ezgh/ezghcapabilities.cpp ezgh/ezghcapabilities.h
        ezgh/ezghclient.cpp ezgh/ezghclient.h
        ezgh/ezgherrors.cpp ezgh/ezgherrors.h
        ezgh/ezghletters.cpp ezgh/ezghletters.h
        ezgh/ezghlink.cpp ezgh/ezghlink.h
        ezgh/ezghlist.h
        ezgh/ezghmessages.cpp ezgh/ezghmessages.h
        ezgh/ezghpacer.cpp ezgh/ezghpacer.h
        ezgh/ezghpaths.cpp ezgh/ezghpaths.h
        ezgh/ezghqueues.cpp ezgh/ezghqueues.h
        ezgh/ezghredrives.cpp ezgh/ezghredrives.h
        ezgh/ezghroutes.cpp ezgh/ezghroutes.h
        ezgh/ezghunlisted.cpp ezgh/ezghunlisted.h
        headerrules.cpp headerrules.h
        hiddensecrets.cpp hiddensecrets.h
        idempotentsender.h
        jsonread.cpp jsonread.h
        moves.h
        signin/commandwords.cpp signin/commandwords.h
        signin/httpsignin.cpp signin/httpsignin.h
        signin/namedsecrets.cpp signin/namedsecrets.h
        signin/secretcommand.cpp signin/secretcommand.h
        signin/secretprocess.cpp signin/secretprocess.h
        signin/signinoptions.cpp signin/signinoptions.h
        slice.h
        queueroles.cpp queueroles.h
        values.cpp values.h
        queen/queenauth.cpp queen/queenauth.h
        queen/queenchange.cpp queen/queenchange.h
        queen/queenclient.cpp queen/queenclient.h
        queen/queenclock.cpp queen/queenclock.h
        queen/queencounts.cpp
        queen/queendlqcounter.cpp queen/queendlqcounter.h
        queen/queenfailurefinder.cpp queen/queenfailurefinder.h
        queen/queenmergedreader.cpp queen/queenmergedreader.h
        queen/queenoffsets.cpp queen/queenoffsets.h
        queen/queenrouting.cpp queen/queenrouting.h
        queen/queenencryption.cpp queen/queenencryption.h
        queen/queenerrors.cpp queen/queenerrors.h
        queen/queengeneration.cpp queen/queengeneration.h
        queen/queenheaders.cpp queen/queenheaders.h
        queen/queenhealth.cpp queen/queenhealth.h
        queen/queenjson.h
        queen/queenletters.cpp queen/queenletters.h
        queen/queenlists.cpp queen/queenlists.h
        queen/queenlink.cpp queen/queenlink.h
        queen/queennumber.cpp queen/queennumber.h
        queen/queenoptions.cpp
        queen/queenoptions.h
        queen/queenpager.cpp queen/queenpager.h
        queen/queenpaths.cpp queen/queenpaths.h
        queen/queenpreview.cpp
        queen/queenpreview.h
        queen/queenfilter.cpp queen/queenfilter.h
        queen/queenpopper.cpp queen/queenpopper.h
        queen/queentemporarygroup.cpp queen/queentemporarygroup.h
        storedpayloads.cpp storedpayloads.h
        queen/queenprobe.cpp queen/queenprobe.h
        queen/queenpush.cpp queen/queenpush.h
        queen/queenpusher.cpp queen/queenpusher.h
        queen/queenblockages.cpp queen/queenblockages.h
        queen/queendeliveries.cpp queen/queendeliveries.h
        queen/queenlagging.cpp queen/queenlagging.h
        queen/queensampler.cpp queen/queensampler.h
        queen/queentraces.cpp
        queen/queentraces.h
        queen/queenunlisted.cpp
        queen/queenunlisted.h
        queen/queenstored.cpp queen/queenstored.h
        sqs/awsclock.cpp sqs/awsclock.h
        sqs/awscredentials.cpp sqs/awscredentials.h
        sqs/awsfile.cpp sqs/awsfile.h
        sqs/awsprofiles.cpp sqs/awsprofiles.h
        sqs/awstokens.cpp sqs/awstokens.h
        sqs/sqscatalogue.cpp sqs/sqscatalogue.h
        sqs/sqsclient.cpp sqs/sqsclient.h
        sqs/sqserrors.cpp sqs/sqserrors.h
        sqs/sqsreceiveguard.cpp sqs/sqsreceiveguard.h
        sqs/sqshold.cpp sqs/sqshold.h sqs/sqssearch.cpp
        sqs/sqslimits.cpp sqs/sqslimits.h
        sqs/sqslink.cpp sqs/sqslink.h
        sqs/sqsmd5.cpp sqs/sqsmd5.h
        sqs/sqsmoves.cpp sqs/sqsmoves.h
        sqs/sqsnames.cpp sqs/sqsnames.h
        sqs/sqsqueues.cpp sqs/sqsqueues.h
        sqs/sqssigv4.cpp sqs/sqssigv4.h
        sqs/sqswire.cpp sqs/sqswire.h
        abilities.h
        handledmarks.h
        lease.cpp
        lease.h
        transactionalsender.h
        letterreader.cpp
        letterreader.h
        logposition.h
        descriptor.h
        ezgh/ezghdescriptor.h
        queen/queendescriptor.h
        sqs/sqsdescriptor.h
        urlinput.cpp
        urlinput.h
        adaptererrors.h
        descriptor.cpp
        ezgh/ezghconnection.cpp
        ezgh/ezghconnection.h
        ezgh/ezghdescriptor.cpp
        ezgh/ezghlease.cpp
        ezgh/ezghlease.h
        ezgh/ezghpreview.cpp
        ezgh/ezghpreview.h
        ezgh/ezghmover.cpp
        ezgh/ezghmover.h
        ezgh/ezghprogress.cpp
        ezgh/ezghprogress.h
        ezgh/ezghpeeker.cpp
        ezgh/ezghpeeker.h
        ezgh/ezghsender.cpp
        ezgh/ezghsender.h
        markhandled.cpp
        markhandled.h
        probedinfo.h
        deliverybudget.cpp
        deliverybudget.h
        deliverystore.cpp
        deliverystore.h
        losslog.cpp
        losslog.h
        deptharchive.h
        processedsampler.h
        progress/blockage.h
        progress/blockageprobe.cpp progress/blockageprobe.h
        progress/blockagetracker.cpp progress/blockagetracker.h
        progress/consumerprogress.h
        progress/countestimate.cpp
        progress/countestimate.h
        progress/countreader.cpp
        progress/countreader.h
        progress/destinationcopies.cpp
        progress/destinationcopies.h
        progress/failurefinder.cpp
        progress/failurefinder.h
        progress/failurequeues.cpp
        progress/failurequeues.h
        progress/shownretrytime.cpp
        progress/shownretrytime.h
        progress/progressreader.h
        progress/requiredgroups.cpp
        progress/requiredgroups.h
        queen/queencounts.h
        queen/queencursors.cpp
        queen/queencursors.h
        queen/queengroupprogress.cpp
        queen/queengroupprogress.h
        queen/queenprogressreader.cpp
        queen/queenprogressreader.h
        queen/queendescriptor.cpp
        queen/queenprefetcher.cpp
        queen/queenprefetcher.h
        queen/queenreader.cpp
        queen/queenreader.h
        sqs/sqsconnection.cpp
        sqs/sqsconnection.h
        sqs/sqsdescriptor.cpp
        sqs/sqslease.cpp
        sqs/sqslease.h
        sqs/sqsmover.cpp
        sqs/sqsmover.h
        sqs/sqsprogress.cpp
        sqs/sqsprogress.h
        sqs/sqsreader.cpp
        sqs/sqsreader.h
        sqs/sqssearch.h
        sqs/sqssender.cpp
        sqs/sqssender.h
        failures/failure.h
        failures/failureformats.cpp
        failures/failureformats.h
        failures/failuremapping.cpp
        failures/failuremapping.h
        failures/failurereader.cpp
        failures/failurereader.h
        failures/failurerules.cpp
        failures/failurerules.h
        failures/messagefields.cpp
        failures/messagefields.h
        failures/frameworks/easynetq.cpp
        failures/frameworks/frameworks.h
        failures/frameworks/karafka.cpp
        failures/frameworks/laravel.cpp
        failures/frameworks/phpserialized.cpp
        failures/frameworks/phpserialized.h
        failures/frameworks/symfony.cpp
        failures/frameworks/wolverine.cpp
        failures/mappingproposal.cpp
        failures/mappingproposal.h
        failures/stacktrace.cpp
        failures/stacktrace.h
        failures/writerencoding.cpp
        failures/writerencoding.h
        failures/validation/errorformats.cpp
        failures/validation/errorformats.h
        failures/validation/errorreader.cpp
        failures/validation/errorreader.h
        failures/validation/issuelist.cpp
        failures/validation/issuelist.h
        failures/validation/messagereader.cpp
        failures/validation/messagereader.h
        failures/validation/patterntable.cpp
        failures/validation/patterntable.h
        failures/validation/phrases.cpp
        failures/validation/phrases.h
        failures/validation/printedvalue.cpp
        failures/validation/printedvalue.h
        failures/validation/quotedtext.cpp
        failures/validation/quotedtext.h
        failures/validation/typenames.cpp
        failures/validation/typenames.h
        failures/validation/violation.h
        queuemarking.cpp
        queuemarking.h
        queuepoller.h
        readreport.h
        sqs/awserrortext.cpp
        sqs/awserrortext.h
        sqs/awspartitions.cpp
        sqs/awspartitions.h
        sqs/awsprocess.cpp
        sqs/awsprocess.h
        sqs/awssettings.cpp
        sqs/awssettings.h
        sqs/awssource.cpp
        sqs/awssource.h
        sqs/cloudwatcharchive.cpp
        sqs/cloudwatcharchive.h
        sqs/cloudwatchwire.cpp
        sqs/cloudwatchwire.h
        sqs/sqsbatcher.cpp
        sqs/sqsbatcher.h
        sqs/sqsdrain.cpp
        sqs/sqsdrain.h
        sqs/sqspermissions.cpp
        sqs/sqspermissions.h
        sqs/sqsvisibility.cpp
        sqs/sqsvisibility.h
        rabbitmq/amqpholder.h
        rabbitmq/amqpmessage.h
        rabbitmq/amqppublisher.h
        rabbitmq/amqpsettings.h
        rescuelog.h
        restore.h
        queueanswers.cpp
        queueanswers.h
        retrytime.cpp
        retrytime.h
        actionpreview.h
        failures/deathhistory.cpp
        failures/deathhistory.h
        rabbitmq/amqpcodec.cpp
        rabbitmq/amqpcodec.h
        rabbitmq/amqpconnection.cpp
        rabbitmq/amqpconnection.h
        rabbitmq/amqperrors.cpp
        rabbitmq/amqperrors.h
        rabbitmq/amqpfields.cpp
        rabbitmq/amqpfields.h
        rabbitmq/amqpholder.cpp
        rabbitmq/amqpholdsession.cpp
        rabbitmq/amqpholdsession.h
        rabbitmq/amqppublisher.cpp
        rabbitmq/amqppublishsession.cpp
        rabbitmq/amqppublishsession.h
        rabbitmq/amqptls.cpp
        rabbitmq/amqptls.h
        rabbitmq/amqpworker.cpp
        rabbitmq/amqpworker.h
        rabbitmq/delayqueues.cpp
        rabbitmq/delayqueues.h
        rabbitmq/discovery.cpp
        rabbitmq/discovery.h
        rabbitmq/managementmessages.cpp
        rabbitmq/managementmessages.h
        rabbitmq/managementvalues.cpp
        rabbitmq/managementvalues.h
        rabbitmq/managementwire.cpp
        rabbitmq/managementwire.h
        rabbitmq/passcontext.cpp
        rabbitmq/passcontext.h
        rabbitmq/passerrors.cpp
        rabbitmq/passerrors.h
        rabbitmq/passguard.cpp
        rabbitmq/passguard.h
        rabbitmq/passrules.cpp
        rabbitmq/passrules.h
        rabbitmq/passservices.cpp
        rabbitmq/passservices.h
        rabbitmq/progressforecast.cpp
        rabbitmq/progressforecast.h
        rabbitmq/progressrule.cpp
        rabbitmq/progressrule.h
        rabbitmq/progresssample.h
        rabbitmq/progressstate.cpp
        rabbitmq/progressstate.h
        rabbitmq/publishrules.cpp
        rabbitmq/publishrules.h
        rabbitmq/queueaccess.cpp
        rabbitmq/queueaccess.h
        rabbitmq/queuepass.cpp
        rabbitmq/queuepass.h
        rabbitmq/rabbitaddress.cpp
        rabbitmq/rabbitaddress.h
        rabbitmq/rabbitcatalogue.cpp
        rabbitmq/rabbitcatalogue.h
        rabbitmq/rabbitclient.cpp
        rabbitmq/rabbitclient.h
        rabbitmq/rabbitconnection.cpp
        rabbitmq/rabbitconnection.h
        rabbitmq/rabbitcopy.cpp
        rabbitmq/rabbitcopy.h
        rabbitmq/rabbitdescriptor.cpp
        rabbitmq/rabbitdescriptor.h
        rabbitmq/rabbiterrortext.cpp
        rabbitmq/rabbiterrortext.h
        rabbitmq/rabbitfailurefinder.cpp
        rabbitmq/rabbitfailurefinder.h
        rabbitmq/rabbitheaders.cpp
        rabbitmq/rabbitheaders.h
        rabbitmq/rabbitlease.cpp
        rabbitmq/rabbitlease.h
        rabbitmq/rabbitletter.cpp
        rabbitmq/rabbitletter.h
        rabbitmq/rabbitmanagement.cpp
        rabbitmq/rabbitmanagement.h
        rabbitmq/rabbitpasses.cpp
        rabbitmq/rabbitpasses.h
        rabbitmq/rabbitpreview.cpp
        rabbitmq/rabbitpreview.h
        rabbitmq/rabbitprobe.cpp
        rabbitmq/rabbitprobe.h
        rabbitmq/rabbitprogressreader.cpp
        rabbitmq/rabbitprogressreader.h
        rabbitmq/rabbitreader.cpp
        rabbitmq/rabbitreader.h
        rabbitmq/rabbitsender.cpp
        rabbitmq/rabbitsender.h
        rabbitmq/rabbitsenderrors.cpp
        rabbitmq/rabbitsenderrors.h
        rabbitmq/rabbittransactions.cpp rabbitmq/rabbittransactions.h
        rabbitmq/amqptransaction.cpp rabbitmq/amqptransaction.h
        rabbitmq/rabbittargets.cpp
        rabbitmq/rabbittargets.h
        rabbitmq/rescuer.cpp
        rabbitmq/rescuer.h
        rabbitmq/streamreader.cpp
        rabbitmq/streamreader.h
        rabbitmq/topology.cpp
        rabbitmq/topology.h
        sha256.cpp
        sha256.h
        handling.h
        kafka/kafkatransport.h
        kafka/kafkavalues.h
        clientconfig.cpp
        clientconfig.h
        kafka/clientproperties.cpp
        kafka/clientproperties.h
        kafka/inbatches.h
        kafka/kafkaaddress.cpp
        kafka/kafkaaddress.h
        kafka/kafkacatalogue.h
        kafka/kafkaconnection.cpp
        kafka/kafkaconnection.h
        kafka/kafkacopy.cpp
        kafka/kafkacopy.h
        kafka/kafkacopyfinder.cpp
        kafka/kafkadepth.cpp
        kafka/kafkadepth.h
        kafka/kafkagroups.cpp
        kafka/kafkagroups.h
        kafka/kafkalease.cpp
        kafka/kafkalease.h
        kafka/kafkaledger.cpp
        kafka/kafkaledger.h
        kafka/kafkaletter.cpp
        kafka/kafkaletter.h
        kafka/kafkaoptions.cpp
        kafka/kafkaoptions.h
        kafka/kafkapreview.cpp
        kafka/kafkareader.cpp
        kafka/kafkareader.h
        kafka/kafkasender.cpp
        kafka/kafkasender.h
        kafka/kafkasettings.h
        kafka/ledgererrors.h
        kafka/ledgerrecord.cpp
        kafka/ledgerrecord.h
        kafka/ledgertopic.cpp
        kafka/ledgertopic.h
        kafka/letterwindow.cpp
        kafka/letterwindow.h
        kafka/oauthtokens.cpp
        kafka/oauthtokens.h
        kafka/partitioncursor.cpp
        kafka/partitioncursor.h
        kafka/propertiesfile.cpp
        kafka/propertiesfile.h
        kafka/rdadmin.cpp
        kafka/rdadmin.h
        kafka/rdcalls.cpp
        kafka/rdcalls.h
        kafka/rdclient.cpp
        kafka/rdclient.h
        kafka/rderrors.cpp
        kafka/rderrors.h
        kafka/rdfetcher.cpp
        kafka/rdfetcher.h
        kafka/rdgate.cpp kafka/rdgate.h
        kafka/clusterwatch.cpp kafka/clusterwatch.h
        kafka/rdproducer.cpp
        kafka/rdproducer.h
        kafka/rdquota.cpp kafka/rdquota.h
        kafka/kafkatransport.cpp kafka/topicbatch.h
        kafka/rdsampler.cpp kafka/rdsampler.h
        kafka/rdtransport.cpp
        kafka/rdtransport.h
        kafka/rejectedlogins.h
        kafka/topicposition.cpp
        kafka/topicposition.h
        kafka/sharedread.h
        kafka/produceorder.h
        kafka/topiccensus.cpp
        kafka/topiccensus.h
        kafka/topiclog.cpp
        kafka/topiclog.h
        kafka/topicmarks.cpp
        kafka/topicmarks.h
        logcontinuity.h
        kafka/logwitness.cpp kafka/logwitness.h
        kafka/markaudit.cpp kafka/markaudit.h
        kafka/recordstamp.cpp kafka/recordstamp.h
        kafka/springproperties.cpp kafka/springproperties.h
        kafka/topicroles.cpp
        kafka/topicroles.h
        kafka/transporterrors.h
        kafka/commithistory.cpp kafka/commithistory.h
        kafka/commitprogress.cpp kafka/commitprogress.h
        kafka/destinationlog.cpp kafka/destinationlog.h
        kafka/kafkafailurefinder.cpp kafka/kafkafailurefinder.h
        kafka/failedgroups.cpp kafka/failedgroups.h
        kafka/groupslog.cpp kafka/groupslog.h
        kafka/kafkablockages.cpp kafka/kafkablockages.h
        kafka/kafkaprogress.cpp kafka/kafkaprogress.h
        kafka/transactionwait.cpp kafka/transactionwait.h
        schemaregistry.cpp
        schemaregistry.h
        kafka/kafkacatalogue.cpp
        kafka/kafkaclient.cpp
        kafka/kafkaclient.h
        kafka/kafkadescriptor.cpp
        kafka/kafkadescriptor.h
        kafka/kafkaerrortext.cpp
        kafka/kafkaerrortext.h
        dumpformat.h
        kafka/kafkadump.cpp
        kafka/kafkadump.h
        rabbitmq/rabbitdump.cpp
        rabbitmq/rabbitdump.h
        ratelimitedmover.h
        throttledbroker.h
        sqs/sqsdump.cpp
        sqs/sqsdump.h
        tlssettings.cpp
        tlssettings.h
        typedcredential.cpp
        typedcredential.h
        sourceresolver.cpp
        sourceresolver.h
        failures/packedheaders.cpp
        failures/packedheaders.h
        failures/retrystate.cpp
        failures/retrystate.h
        rabbitmq/routeplanner.cpp
        rabbitmq/routeplanner.h
        kafka/kafkapartitioner.cpp
        kafka/kafkapartitioner.h
        blocks/letterblock.h
        blocks/letterblock.cpp
        blocks/packedtext.h
        blocks/packedtext.cpp
        blocks/spillfile.h
        blocks/spillfile.cpp
        blocks/letterentry.h
        blocks/blockbuilder.cpp
        blocks/blockbuilder.h
        blocks/rowcache.h
        failures/failurecause.h
        letterpages.cpp
        letterpages.h
        redrivesearch.h
        kafka/copylog.cpp
        kafka/copylog.h
        kafka/kafkaredrivesearch.cpp
        kafka/kafkaredrivesearch.h
        rabbitmq/passfilter.cpp rabbitmq/passfilter.h
        uncountedqueuelister.h
        dlqscan.cpp dlqscan.h
        pageselector.cpp pageselector.h
    OPTIMISE blocks/*.cpp jsonread.cpp sha256.cpp values.cpp
        failures/validation/errorreader.cpp failures/validation/patterntable.cpp failures/validation/quotedtext.cpp
        queen/queenletters.cpp queen/queenpager.cpp
    LINK dlo_json dlo_core Qt6::Concurrent OpenSSL::Crypto OpenSSL::SSL PkgConfig::RabbitMQ PkgConfig::RdKafka
        ZLIB::ZLIB zstd::libzstd_shared)
