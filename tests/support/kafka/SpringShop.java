// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

import java.util.Map;
import org.apache.kafka.common.serialization.*;
import org.springframework.context.annotation.*;
import org.springframework.core.env.MapPropertySource;
import org.springframework.kafka.annotation.*;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.*;
import org.springframework.kafka.listener.*;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.util.backoff.FixedBackOff;

/** A Spring Kafka application that accepts only payloads of version 3. Topic names and headers are Spring's defaults. */
@Configuration(proxyBeanMethods = false)
@EnableKafka
public class SpringShop {
    private final KafkaFixture fixture;

    SpringShop(KafkaFixture fixture) {
        this.fixture = fixture;
    }

    static AutoCloseable start(KafkaFixture fixture) {
        var context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", Map.of("prefix", fixture.prefix)));
        context.registerBean(SpringShop.class, () -> new SpringShop(fixture));
        context.refresh();
        return context;
    }

    @KafkaListener(topics = "${prefix}orders", groupId = "${prefix}billing")
    public void order(String payload) {
        fixture.process(payload);
    }

    /** Two retries through payments-retry, then payments-dlt. */
    @RetryableTopic(attempts = "3", backOff = @BackOff(delay = 50), autoCreateTopics = "false", autoStartDltHandler = "false")
    @KafkaListener(topics = "${prefix}payments", groupId = "${prefix}ledger")
    public void payment(String payload) {
        fixture.process(payload);
    }

    @Bean
    ProducerFactory<String, String> producerFactory() {
        return new DefaultKafkaProducerFactory<>(KafkaFixture.clientSettings(fixture.bootstrap, Map.of()), new StringSerializer(), new StringSerializer());
    }

    @Bean
    KafkaTemplate<String, String> kafkaTemplate(ProducerFactory<String, String> producers) {
        return new KafkaTemplate<>(producers);
    }

    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
        return new ThreadPoolTaskScheduler();
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(KafkaTemplate<String, String> template) {
        var settings = KafkaFixture.clientSettings(fixture.bootstrap, Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", "100"));
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(new DefaultKafkaConsumerFactory<>(settings, new StringDeserializer(), new StringDeserializer()));
        var errors = new DefaultErrorHandler(new DeadLetterPublishingRecoverer(template), new FixedBackOff(0, 0));
        errors.setSeekAfterError(false); // otherwise each failure costs a fetch
        factory.setCommonErrorHandler(errors);
        factory.getContainerProperties().setPollTimeout(100); // a paused retry consumer resumes only between polls
        return factory;
    }
}
