// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "awsmachine.h"
#include "brokers/sqs/sqsnames.h"

using namespace dlo::test::aws;

//! Only computes addresses; nothing is contacted.
class TestAwsEndpoints : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void partitions_data();
    void partitions();
    void otherServices();
    void configuredUrlsInBotocoresOrder();
    void variablesOverrideTheProfile();
    void enteredEndpointIsKept();
};

void TestAwsEndpoints::partitions_data()
{
    QTest::addColumn<QString>("partition");
    QTest::addColumn<QString>("domain");
    QTest::addColumn<QString>("dualStack");
    QTest::newRow("eu-west-1") << "aws" << "amazonaws.com" << "api.aws";
    QTest::newRow("us-gov-west-1") << "aws-us-gov" << "amazonaws.com" << "api.aws";
    QTest::newRow("cn-north-1") << "aws-cn" << "amazonaws.com.cn" << "api.amazonwebservices.com.cn";
    QTest::newRow("eusc-de-east-1") << "aws-eusc" << "amazonaws.eu" << "api.amazonwebservices.eu";
    QTest::newRow("us-iso-east-1") << "aws-iso" << "c2s.ic.gov" << "api.aws.ic.gov";
    QTest::newRow("us-isob-east-1") << "aws-iso-b" << "sc2s.sgov.gov" << "api.aws.scloud";
    QTest::newRow("eu-isoe-west-1") << "aws-iso-e" << "cloud.adc-e.uk" << "api.cloud-aws.adc-e.uk";
    QTest::newRow("us-isof-south-1") << "aws-iso-f" << "csp.hci.ic.gov" << "api.aws.hci.ic.gov";
}

void TestAwsEndpoints::partitions()
{
    QFETCH(const QString, domain);
    QFETCH(const QString, dualStack);
    const auto region = QString::fromLatin1(QTest::currentDataTag());
    QTEST(partitionOf(region), "partition");
    const QString plain = serviceUrl(AwsService::Sqs, region).host();
    const QString both = serviceUrl(AwsService::Sqs, region, {.fips = true, .dualStack = true}).host();
    QCOMPARE(plain, u"sqs.%1.%2"_s.arg(region, domain));
    QCOMPARE(both, u"sqs-fips.%1.%2"_s.arg(region, dualStack));
    QCOMPARE(regionOfHost(plain), region.toLatin1());
    QCOMPARE(regionOfHost(both), region.toLatin1());
}

void TestAwsEndpoints::otherServices()
{
    QCOMPARE(serviceUrl(AwsService::Sts, u"us-east-2"_s, {.fips = true}).host(), u"sts-fips.us-east-2.amazonaws.com"_s);
    QCOMPARE(serviceUrl(AwsService::Sqs, u"us-gov-east-1"_s, {.fips = true}).host(),
             u"sqs.us-gov-east-1.amazonaws.com"_s);
    QVERIFY(serviceUrl(AwsService::Sts, u"a.example/"_s).isEmpty());
}

void TestAwsEndpoints::configuredUrlsInBotocoresOrder()
{
    Machine machine;
    auto &variables = machine.environment.variables;
    const auto host = [&machine](AwsService service) {
        return AwsSettings(machine.environment, {}).endpoint(service, u"eu-west-1"_s).host();
    };
    machine.write(u"config"_s,
                  "[default]\nendpoint_url=http://profile\nservices=s\n"
                  "[services s]\nsqs =\n  endpoint_url = http://services\n");
    variables = {{u"AWS_ENDPOINT_URL"_s, u"http://all"_s}, {u"AWS_ENDPOINT_URL_SQS"_s, u"http://own"_s}};
    QCOMPARE(host(AwsService::Sqs), u"own"_s);
    variables.remove(u"AWS_ENDPOINT_URL_SQS"_s);
    QCOMPARE(host(AwsService::Sqs), u"all"_s);
    variables.clear();
    QCOMPARE(host(AwsService::Sqs), u"services"_s);
    QCOMPARE(host(AwsService::Sts), u"profile"_s);
    variables.insert(u"AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"_s, u"TRUE"_s);
    QCOMPARE(host(AwsService::Sqs), u"sqs.eu-west-1.amazonaws.com"_s);
}

void TestAwsEndpoints::variablesOverrideTheProfile()
{
    Machine machine;
    machine.write(u"config"_s, "[profile p]\nuse_fips_endpoint=true\nuse_dualstack_endpoint=true\nca_bundle=~/a.pem");
    machine.environment.variables.clear();
    const AwsSettings ofProfile(machine.environment, u"p"_s);
    QCOMPARE(ofProfile.endpoint(AwsService::Sqs, u"us-east-1"_s).host(), u"sqs-fips.us-east-1.api.aws"_s);
    QCOMPARE(ofProfile.caBundle(), machine.home.filePath(u"a.pem"_s));
    machine.environment.variables = {{u"AWS_USE_FIPS_ENDPOINT"_s, u"false"_s}, {u"AWS_CA_BUNDLE"_s, u"/b.pem"_s}};
    const AwsSettings overridden(machine.environment, u"p"_s);
    QCOMPARE(overridden.endpoint(AwsService::Sqs, u"us-east-1"_s).host(), u"sqs.us-east-1.api.aws"_s);
    QCOMPARE(overridden.caBundle(), u"/b.pem"_s);
}

void TestAwsEndpoints::enteredEndpointIsKept()
{
    for (const auto &host : {u"sqs-fips.us-east-1.amazonaws.com"_s, u"sqs.us-east-1.api.aws"_s,
                             u"vpce-1a-b2.sqs.us-east-1.vpce.amazonaws.com"_s}) {
        QCOMPARE(regionOfHost(host), "us-east-1");
        QCOMPARE(callUrl(QUrl(u"https://"_s + host), u"https://sqs.us-east-1.amazonaws.com/1/q"_s).host(), host);
    }
}

QTEST_GUILESS_MAIN(TestAwsEndpoints)
#include "tst_awsendpoints.moc"
