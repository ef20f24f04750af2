# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""DLQs of orders with a consumer, which a paced run waits for. work(queue) is one turn of it."""

from order_dlqs import QUEUES, IsolatedKafkaOrders, QueenOrders, RabbitOrders


class Queen(QueenOrders):
    def work(self, queue):
        options = "consumerGroup=billing&batch=1000&autoAck=true"
        self.tenant.api("GET", f"pop/queue/{queue}?{options}")


class Rabbit(RabbitOrders):
    def start(self, relay):
        super().start(relay)
        self.subscribed = set()
        for queue in QUEUES[1::2]:  # so that all are alike
            self.vhost.delete_queue(self.dlq(queue))
            self.vhost.declare_dlq(queue, self.dlq(queue))

    def work(self, queue):
        if queue not in self.subscribed:
            self.subscribed.add(queue)
            self.vhost.channel.basic_consume(
                queue, lambda *each: self.consumed[queue].append(each[-1]), True
            )
        self.vhost.connection.process_data_events(0)

    def arrived(self, queue):
        # Its response follows the deliveries.
        self.vhost.channel.queue_declare(queue, passive=True)
        self.work(queue)
        return super().arrived(queue)


class Kafka(IsolatedKafkaOrders):
    def fail(self, queue, numbers):
        """A group that has committed beyond the end is never behind."""
        super().fail(queue, numbers)
        group, topic = f"{self.prefix}billing", self.prefix + queue
        self.server.call("commit", group, topic, 0, 10**9, prefix=self.prefix)

    def work(self, queue):
        pass
