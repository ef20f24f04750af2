// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

import java.util.*;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.connector.policy.AllConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.runtime.*;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorInfo;
import org.apache.kafka.connect.runtime.standalone.*;
import org.apache.kafka.connect.sink.*;
import org.apache.kafka.connect.storage.FileOffsetBackingStore;
import org.apache.kafka.connect.util.FutureCallback;

/** A sink connector in a standalone Kafka Connect worker, without the REST server. */
public class ConnectSink extends SinkConnector {
    private Map<String, String> settings;

    static AutoCloseable start(KafkaFixture fixture, String topic, String dlq) throws Exception {
        var worker = new HashMap<>(Map.of("bootstrap.servers", fixture.bootstrap, "plugin.discovery", "service_load",
            "key.converter", "org.apache.kafka.connect.storage.StringConverter",
            "value.converter", "org.apache.kafka.connect.json.JsonConverter", "value.converter.schemas.enable", "false",
            "offset.storage.file.filename", fixture.prefix + "connect.offsets", "consumer.allow.auto.create.topics", "false"));
        var config = new StandaloneConfig(worker);
        var offsets = new FileOffsetBackingStore(null); // a sink keeps its offsets in its consumer group
        offsets.configure(config);
        var policy = new AllConnectorClientConfigOverridePolicy();
        var herder = new StandaloneHerder(new Worker("test", Time.SYSTEM, new Plugins(worker), config, offsets, policy), config.kafkaClusterId(), policy);
        herder.start();
        String name = fixture.prefix + "warehouse";
        var created = new FutureCallback<Herder.Created<ConnectorInfo>>();
        herder.putConnectorConfig(name, Map.of("name", name, "connector.class", "ConnectSink", "topics", topic, "prefix", fixture.prefix,
            "errors.tolerance", "all", "errors.deadletterqueue.topic.name", dlq, "errors.deadletterqueue.topic.replication.factor", "1",
            "errors.deadletterqueue.context.headers.enable", "true"), false, created);
        created.get();
        return herder::stop;
    }

    @Override public String version() { return "1"; }
    @Override public void start(Map<String, String> given) { settings = given; }
    @Override public void stop() {}
    @Override public ConfigDef config() { return new ConfigDef(); }
    @Override public Class<Task> taskClass() { return Task.class; }
    @Override public List<Map<String, String>> taskConfigs(int count) { return List.of(settings); }

    public static class Task extends SinkTask {
        private KafkaFixture fixture;

        @Override public String version() { return "1"; }
        @Override public void start(Map<String, String> given) { fixture = KafkaMain.FIXTURES.get(given.get("prefix")); }
        @Override public void stop() {}
        @Override public void put(Collection<SinkRecord> records) { records.forEach(this::process); }

        private void process(SinkRecord record) {
            try {
                if (record.value() instanceof Map<?, ?> value && value.containsKey("version"))
                    fixture.process(KafkaMain.JSON.valueToTree(value).toString());
                else
                    fixture.accepted.add(String.valueOf(record.value()));
            } catch (IllegalArgumentException error) {
                context.errantRecordReporter().report(record, error);
            }
        }
    }
}
