# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A vhost on the server of rabbit_server.py, filled and inspected with pika.

Run as a program, it serves rabbitserver.h: one JSON line for each call and each result, for any number of vhosts.
"""

import base64
import calendar
import contextlib
import datetime
import json
import os
import secrets
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import quote

import pika
from rabbit_server import Server, ServerError

TIMEOUT = 60
MAX_PREFETCH = 65535
OVERVIEW = "element(2, element(2, ra:leader_query(amqqueue:get_pid(Q), fun rabbit_fifo:overview/1, 60000)))"
COUNTS = f"""
    case amqqueue:get_type(Q) of
        rabbit_quorum_queue ->
            #{{num_ready_messages := R, num_checked_out := U}} = {OVERVIEW},
            {{R, U}};
        rabbit_stream_queue ->
            [Member] = rabbit_stream_queue:status(element(2, N), element(4, N)),
            {{proplists:get_value(offset, Member) + 1, 0}};
        _ ->
            [{{_, R}}, {{_, U}}] = rabbit_amqqueue:info(Q, [messages_ready, messages_unacknowledged]),
            {{R, U}}
    end"""
# A queue emits its counts and its details into two tables, which are collected for the API separately. The API alone
# proves nothing: a sample that matches by chance may be followed by one from the middle of a read.
EMITTED = f"""
    {{Ready, Held}} = {COUNTS},
    Details = [{{policy, P}} || P <- [rabbit_policy:name(Q)], P =/= none] ++ case amqqueue:get_type(Q) of
        rabbit_quorum_queue ->
            #{{num_consumers := C, enqueue_message_bytes := B, num_ready_messages_return := T}} = {OVERVIEW},
            [{{consumers, C}}, {{message_bytes_ready, B}}, {{messages_ready_returned, T}}];
        rabbit_stream_queue -> [];
        _ -> rabbit_amqqueue:info(Q, [consumers, message_bytes_ready, message_bytes_unacknowledged])
    end,
    Has = fun(Table) -> [Details -- element(2, Row) || Row <- ets:lookup(Table, N)] == [[]] end,
    [{{element(2, Row), element(3, Row)}} || Row <- ets:lookup(queue_coarse_metrics, N)] == [{{Ready, Held}}]
        andalso Has(queue_metrics)
        andalso gen_server:call(queue_metrics_metrics_collector, wait, infinity) == ok
        andalso Has(queue_stats)"""
FLUSH = """
    Caller = self(),
    Flush = fun(Module, State) -> Flushed = Module:handle_pre_hibernate(State), Caller ! flushed, Flushed end,
    gen_server2:cast(amqqueue:get_pid(Q), {run_backing_queue, rabbit_variable_queue, Flush}),
    receive flushed -> ok after 60000 -> error(timeout) end"""


@dataclass
class Message:
    body: bytes
    properties: pika.BasicProperties = field(default_factory=pika.BasicProperties)
    exchange: str = ""
    routing_key: str = ""
    redelivered: bool = False

    @property
    def headers(self):
        return self.properties.headers or {}


def message(body, headers=None, **properties):
    data = body.encode() if isinstance(body, str) else body
    return Message(data, pika.BasicProperties(headers=headers or None, **properties))


def wait_for(condition, what):
    deadline = time.monotonic() + TIMEOUT
    pause = 0.005
    while not condition():
        if time.monotonic() > deadline:
            raise ServerError(f"timed out waiting for {what}")
        time.sleep(pause)
        pause = min(pause * 2, 0.2)


def erlang_binary(text):
    return "<<" + ",".join(map(str, text.encode())) + ">>"


class Vhost:
    """The fixture connects as the administrator, so it is not affected by the permissions of `user`."""

    def __init__(self, server=None, name=None):
        if server is None:
            if "DLO_TEST_RABBITMQ" not in os.environ:
                raise ServerError("DLO_TEST_RABBITMQ is not set; run ./dev test --live")
            server = Server(Path(os.environ["DLO_TEST_RABBITMQ"]).parent)
        self.server = server
        self.name = name or f"test-{secrets.token_hex(5)}"
        self.user = f"{self.name}-user"
        self.password = secrets.token_hex(12)
        self._connection = None
        self._channel = None
        self._consumers = []
        self._alarm = False
        self.api("PUT", f"vhosts/{self.name}")
        self.api(
            "PUT",
            f"users/{self.user}",
            {"password": self.password, "tags": "management"},
        )
        for user in (self.user, server.settings["certificateUser"]):
            self.set_permissions(".*", ".*", ".*", user)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.delete()

    def delete(self):
        if self._alarm:
            self.set_memory_alarm(False)
        self.disconnect()
        self.api("DELETE", f"vhosts/{self.name}")
        self.api("DELETE", f"users/{self.user}")

    @property
    def url(self):
        return f"amqp://{self.server.settings['host']}:{self.server.settings['amqpPort']}/{self.name}"

    @property
    def management_url(self):
        return (
            f"http://{self.server.settings['host']}:{self.server.settings['httpPort']}"
        )

    def connect(self, user=None, password=None):
        s = self.server.settings
        login = pika.PlainCredentials(user or s["user"], password or s["password"])
        return pika.BlockingConnection(
            pika.ConnectionParameters(
                s["host"],
                s["amqpPort"],
                self.name,
                login,
                heartbeat=0,
                socket_timeout=TIMEOUT,
                stack_timeout=TIMEOUT,
            )
        )

    def disconnect(self):
        if self._connection and self._connection.is_open:
            # pika notices only now that the server has gone.
            with contextlib.suppress(pika.exceptions.AMQPConnectionError):
                self._connection.close()
        self._connection = self._channel = None
        self._consumers = []

    @property
    def connection(self):
        self._connection = self._connection or self.connect()
        return self._connection

    @property
    def channel(self):
        if not self._channel or not self._channel.is_open:
            self._channel = self.connection.channel()
        return self._channel

    def api(self, method, path, body=None):
        return self.server.api(method, path, body or None)

    def set_permissions(self, configure, write, read, user=None):
        rights = {"configure": configure, "write": write, "read": read}
        self.api("PUT", f"permissions/{self.name}/{user or self.user}", rights)

    def set_policy(self, name, pattern, definition):
        policy = {"pattern": pattern, "definition": definition, "apply-to": "queues"}
        self.api("PUT", f"policies/{self.name}/{quote(name, safe='')}", policy)

    def declare_queue(self, name, kind="classic", arguments=None):
        self.channel.queue_declare(
            name, durable=True, arguments={"x-queue-type": kind} | (arguments or {})
        )

    def declare_exchange(self, name, kind="direct"):
        self.channel.exchange_declare(name, kind, durable=True)

    def bind(self, queue, exchange, routing_key):
        self.channel.queue_bind(queue, exchange, routing_key)

    def delete_queue(self, name):
        self.channel.queue_delete(name)

    def declare_dlq(
        self, source, dlq, kind="classic", dlq_arguments=None, source_arguments=None
    ):
        exchange = f"{source}.dlx"
        route = {
            "x-dead-letter-exchange": exchange,
            "x-dead-letter-routing-key": source,
        }
        self.declare_exchange(exchange)
        self.declare_queue(dlq, kind, dlq_arguments)
        self.bind(dlq, exchange, source)
        self.declare_queue(source, "classic", route | (source_arguments or {}))

    def publish(self, routing_key, messages, exchange=""):
        # One commit is much quicker than pika's blocking confirms, which wait for each message.
        with self.connection.channel() as channel:
            channel.tx_select()
            for item in messages:
                channel.basic_publish(exchange, routing_key, item.body, item.properties)
            channel.tx_commit()

    def dead_letter(self, source, dlq, messages):
        self.publish(source, messages)
        self.reject_all(source, dlq)

    def reject_all(self, source, dlq):
        expected = self.total(dlq)
        while self.ready(source):
            expected += len(
                self._receive(
                    source,
                    lambda channel: channel.basic_nack(0, multiple=True, requeue=False),
                )
            )
        wait_for(lambda: self.total(dlq) >= expected, f"{expected} messages in {dlq}")

    def _ask(self, queue, expression):
        """Evaluates Erlang with the queue's name as N and its record as Q."""
        return self.server.evaluate(f"""
            N = rabbit_misc:r({erlang_binary(self.name)}, queue, {erlang_binary(queue)}),
            {{ok, Q}} = rabbit_amqqueue:lookup(N),
            {expression}""")

    def counts(self, queue):
        """Ready and unacknowledged messages, asked of the queue's process."""
        ready, unacked = self._ask(queue, COUNTS).strip("{}").split(",")
        return int(ready), int(unacked)

    def flush(self, queue):
        """Makes a classic queue write its dead letters to disk, which it otherwise does once it is idle."""
        self._ask(queue, FLUSH)

    def files_of(self, queue):
        """The contents of a classic queue's files, by path."""
        (folder,) = (
            path.parent
            for path in self.server.folder.rglob(".queue_name")
            if path.read_text().split()[1:4:2] == [self.name, queue]
        )
        return {path: path.read_bytes() for path in folder.iterdir()}

    def ready(self, queue):
        return self.counts(queue)[0]

    def unacked(self, queue):
        return self.counts(queue)[1]

    def total(self, queue):
        return sum(self.counts(queue))

    def _receive(self, queue, settle=None):
        count, held = self.counts(queue)
        count = min(count, MAX_PREFETCH)
        messages = []
        if count == 0:
            return messages
        with self.connection.channel() as channel:
            channel.basic_qos(prefetch_count=count)
            for method, properties, body in channel.consume(
                queue, inactivity_timeout=TIMEOUT
            ):
                if method is None:
                    raise ServerError(
                        f"{queue} delivered {len(messages)} of {count} messages"
                    )
                messages.append(
                    Message(
                        body,
                        properties,
                        method.exchange,
                        method.routing_key,
                        method.redelivered,
                    )
                )
                if len(messages) == count:
                    break
            channel.cancel()
            if settle:
                settle(channel)
                # A quorum queue can lose what is settled just before the channel closes.
                wait_for(lambda: self.unacked(queue) <= held, f"{queue} to settle")
        wait_for(
            lambda: self.unacked(queue) <= held, f"{queue} to take its messages back"
        )
        return messages

    def peek(self, queue):
        # A queue takes messages back some time after their channel has closed.
        if all(name != queue for _, name, _ in self._consumers):
            wait_for(
                lambda: not self.unacked(queue), f"{queue} to take its messages back"
            )
        return self._receive(queue)

    def bodies(self, queue):
        return [item.body for item in self.peek(queue)]

    def take(self, queue):
        messages = []
        while batch := self._receive(
            queue, lambda channel: channel.basic_ack(0, multiple=True)
        ):
            messages += batch
        return messages

    def spend_deliveries(self, queue, times):
        for _ in range(times):
            self.peek(queue)

    def await_statistics(self, queue):
        def current():
            shown = self.api("GET", f"queues/{self.name}/{quote(queue, safe='')}")
            return (
                shown.get("messages_ready"),
                shown.get("messages_unacknowledged"),
            ) == self.counts(queue)

        wait_for(
            lambda: self._ask(queue, EMITTED) == "true", f"{queue} to emit statistics"
        )
        wait_for(current, f"the statistics of {queue}")

    def start_consumer(self, queue, prefetch=1):
        ready, held = self.counts(queue)
        channel = self.connection.channel()
        channel.basic_qos(prefetch_count=prefetch)
        channel.basic_consume(queue, lambda *_: None)
        self._consumers.append((channel, queue, held))
        wait_for(
            lambda: self.unacked(queue) >= held + min(ready, prefetch),
            f"deliveries from {queue}",
        )

    def stop_consumers(self):
        self.connection.process_data_events()
        while self._consumers:
            channel, queue, held = self._consumers.pop()
            channel.close()
            wait_for(
                lambda queue=queue, held=held: self.unacked(queue) <= held,
                f"{queue} to take its messages back",
            )

    def _for_other_connections(self, action):
        own = erlang_binary(self.server.settings["user"])
        return int(
            self.server.evaluate(f"""
            length([{action} || C <- rabbit_networking:connections(),
                [{{_, {erlang_binary(self.name)}}}, {{_, User}}, {{_, State}}] <-
                    [catch rabbit_networking:connection_info(C, [vhost, user, state])],
                User =/= {own}, State =/= closing, State =/= closed])""")
        )

    def connections(self):
        return self._for_other_connections("C")

    def close_connections(self):
        self._for_other_connections(
            'catch rabbit_networking:close_connection(C, "closed by the test")'
        )

    def set_memory_alarm(self, on):
        # A connection that has published is blocked during an alarm, also for reading.
        if on:
            self.disconnect()
        self._alarm = on
        self.server.set_alarm(on)

    def restart(self, kill=False):
        self.disconnect()
        self.server.stop(kill)
        self._alarm = False
        self.server.resume()
        for queue in self.api("GET", f"queues/{self.name}?disable_stats=true"):
            wait_for(lambda queue=queue: self._responds(queue["name"]), queue["name"])

    def _responds(self, queue):
        with contextlib.suppress(ServerError, ValueError):
            return bool(self.counts(queue))
        return False


def to_json(value):
    if isinstance(value, Message):
        properties = {
            name: getattr(value.properties, name)
            for name in vars(pika.BasicProperties())
        }
        return {
            "body": base64.b64encode(value.body).decode(),
            "headers": value.headers,
            "properties": {
                name: item
                for name, item in properties.items()
                if item is not None and name != "headers"
            },
            "exchange": value.exchange,
            "routingKey": value.routing_key,
            "redelivered": value.redelivered,
        }
    if isinstance(value, datetime.datetime):
        return calendar.timegm(value.utctimetuple())
    return value.decode("latin-1") if isinstance(value, bytes) else str(value)


def from_json(value):
    if value.keys() == {"$body", "headers", "properties"}:
        return message(
            base64.b64decode(value["$body"]), value["headers"], **value["properties"]
        )
    return value


def serve():
    vhosts = {}

    def perform(name, method, arguments):
        if method != "create":
            vhost = vhosts.pop(name) if method == "delete" else vhosts[name]
            return getattr(vhost, method)(*arguments)
        vhost = Vhost()
        vhosts[vhost.name] = vhost
        login = {"vhost": vhost.name, "user": vhost.user, "password": vhost.password}
        return vhost.server.settings | login

    try:
        for line in sys.stdin:
            try:
                response = {"result": perform(*json.loads(line, object_hook=from_json))}
            except (ServerError, OSError, pika.exceptions.AMQPError) as error:
                response = {"error": repr(error)}
            print(json.dumps(response, default=to_json), flush=True)
    finally:
        for vhost in vhosts.values():  # of a test that crashed
            vhost.delete()


if __name__ == "__main__":
    serve()
