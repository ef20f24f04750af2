// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.springframework.amqp.rabbit.config.RetryInterceptorBuilder;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.rabbit.retry.RepublishMessageRecoverer;

/**
 * A Spring AMQP listener on the queue "orders" of the URL in its argument. It prints each payload and accepts only version 3.
 * After two retries, Spring publishes the message to the exchange "errors", with "error." before its routing key.
 */
public class SpringBilling {
    public static void main(String[] arguments) {
        var connections = new CachingConnectionFactory(URI.create(arguments[0]));
        var container = new SimpleMessageListenerContainer(connections);
        container.setQueueNames("orders");
        container.setAdviceChain(RetryInterceptorBuilder.stateless().maxRetries(2).backOffOptions(1, 1, 1)
            .recoverer(new RepublishMessageRecoverer(new RabbitTemplate(connections), "errors")).build());
        container.setMessageListener(message -> {
            String payload = new String(message.getBody(), StandardCharsets.UTF_8);
            System.out.println(payload);
            if (!payload.matches(".*\"version\": ?3\\b.*"))
                throw new IllegalArgumentException("Unknown payload version");
        });
        container.start();
    }
}
