// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.util.*;
import org.apache.kafka.common.serialization.*;
import org.springframework.kafka.core.*;
import org.springframework.kafka.listener.*;
import org.springframework.util.backoff.FixedBackOff;

/** A Spring Kafka listener that binds orders with Jackson. Spring writes what Jackson rejects to the topic's "-dlt". */
final class JacksonShop {
    enum Status { PAID, INVOICED }

    record Order(long orderId, @JsonProperty(required = true) String customerId, Status status, Date placedAt, double total) {}

    static AutoCloseable start(KafkaFixture fixture, String topic) {
        var mapper = new ObjectMapper();
        var properties = new ContainerProperties(topic);
        properties.setGroupId(fixture.prefix + "picking");
        properties.setAckMode(ContainerProperties.AckMode.RECORD);
        properties.setMessageListener((MessageListener<String, String>) record -> {
            try {
                mapper.readValue(record.value(), Order.class);
            } catch (JsonProcessingException rejected) {
                throw new UncheckedIOException(rejected);
            }
            fixture.accepted.add(record.value());
        });
        var settings = KafkaFixture.clientSettings(fixture.bootstrap, Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", "100"));
        var consumers = new DefaultKafkaConsumerFactory<>(settings, new StringDeserializer(), new StringDeserializer());
        var producers = new DefaultKafkaProducerFactory<>(KafkaFixture.clientSettings(fixture.bootstrap, Map.of()), new StringSerializer(), new StringSerializer());
        var errors = new DefaultErrorHandler(new DeadLetterPublishingRecoverer(new KafkaTemplate<>(producers)), new FixedBackOff(0, 0));
        errors.setSeekAfterError(false); // otherwise each failure costs a fetch
        var container = new KafkaMessageListenerContainer<>(consumers, properties);
        container.setCommonErrorHandler(errors);
        container.start();
        return () -> {
            container.stop();
            producers.destroy();
        };
    }
}
