# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A producer and its consumers, with their own queue and DLQ. They record what they do with each order."""

import itertools
import json
import secrets
import threading
import time
from collections import Counter

from consumer_case import ProgramCase
from scenarios import Fate

ORDERS = 5  # the dead letters to redrive
TICK_S, LIVE_PER_TICK, TICKS_PER_FAILURE = 2, 10, 2
RETURN_AFTER_EXPIRY_S = 40


class Application(ProgramCase):
    """A broker adds setUp() and these methods, which run on one thread:

    send(orders)
    receive(group)          a list of (message, payload)
    settle(group, results)  iterates over (message, whether it was processed); each step runs the handler
    """

    orders, tries = ORDERS, 1
    expiry_s = 20
    is_sequential = False  # a slow message holds up its consumer

    def __init__(self, scenario):
        super().__init__()
        self.scenario = scenario
        self.failed = Counter()
        self.processed = {group: set() for group in scenario.groups}
        self.in_hand = {group: [] for group in scenario.groups}
        self.is_seeded = self.is_stopped = self.has_expired = False
        self.sent_at = self.failure = None
        self.ending = threading.Event()

    @classmethod
    def start_server(cls):
        """For a broker that the environment does not name."""

    def subscribe(self, group):
        pass

    def unsubscribe(self, group):
        pass

    def take_long(self, message):
        """Called when slow work on a message begins."""

    def expire(self):
        """Removes the waiting messages, where the test server does not."""

    def fails_at_once(self):
        """Otherwise a failed message waits for its timeout, where the broker has one."""
        return not self.is_seeded

    def await_tick(self):
        self.ending.wait(TICK_S)

    def start(self):
        """Returns when every group has given up on the orders. From then on, the scenario applies."""
        thread = threading.Thread(target=self.work)
        thread.start()
        self.addCleanup(thread.join)
        self.addCleanup(self.ending.set)
        self.wait_for(lambda: self.is_seeded or self.failure, "the failures", TICK_S)
        self.check_running()

    def check_running(self):
        if self.failure:
            raise self.failure

    def processed_by_all(self):
        return len(set.intersection(*self.processed.values()))

    def failed_copies(self):
        return self.failed[self.scenario.groups[-1]] - self.orders * self.tries

    def work(self):
        try:
            for group in self.scenario.groups:
                self.subscribe(group)
            self.produce(["live"] + ["order"] * self.orders)
            for number in itertools.count():
                self.await_tick()
                if self.ending.is_set():
                    break
                self.tick(number)
        except Exception as error:  # noqa: BLE001 - check_running() raises it
            self.failure = error

    def tick(self, number):
        if self.scenario.is_busy:
            last = "live" if number % TICKS_PER_FAILURE else "unrelated"
            self.produce(["live"] * (LIVE_PER_TICK - 1) + [last])
        groups = self.scenario.groups
        for group in groups[:-1] if self.is_stopped else groups:
            self.consume(group)
        if self.scenario.fate is Fate.EXPIRED and self.sent_at:
            self.follow_expiry(time.monotonic() - self.sent_at - self.expiry_s)

    def follow_expiry(self, overdue_s):
        """In a busy application, the consumer comes back afterwards."""
        if overdue_s > 0 and not self.has_expired:
            self.expire()
            self.has_expired = True
        is_due = self.scenario.is_busy and overdue_s > RETURN_AFTER_EXPIRY_S
        if is_due and self.is_stopped:
            self.subscribe(self.scenario.groups[-1])
            self.is_stopped = False

    def produce(self, kinds):
        self.send([{"id": secrets.token_hex(6), "kind": kind} for kind in kinds])

    def consume(self, group):
        """A message is settled a tick after its delivery at the earliest, so a busy queue is never empty."""
        now, in_hand = time.monotonic(), self.in_hand[group]
        due = [each for each in in_hand if each[0] <= now]
        if self.is_sequential and len(due) < len(in_hand):
            return
        in_hand[:] = [each for each in in_hand if each[0] > now]
        if due:
            self.settle(group, ((m, self.handle(group, order)) for _, m, order in due))
        is_last = group == self.scenario.groups[-1]
        if is_last and not self.is_seeded and self.have_all_failed():
            self.is_seeded = True
            if self.scenario.fate in (Fate.WAITING, Fate.EXPIRED):
                self.unsubscribe(group)
                self.is_stopped = True
                return
        for message, payload in self.receive(group):
            order = json.loads(payload)
            is_copy = is_last and self.is_seeded and order["kind"] == "order"
            duration = self.scenario.handling_s if is_copy else 0
            if duration:
                self.take_long(message)
            in_hand.append((now + duration, message, order))

    def have_all_failed(self):
        return all(
            self.failed[g] >= self.orders * self.tries for g in self.scenario.groups
        )

    def handle(self, group, order):
        if order["kind"] != "order":
            return order["kind"] == "live"
        is_last = group == self.scenario.groups[-1]
        if not self.is_seeded or (is_last and self.scenario.fate is Fate.FAILED):
            self.failed[group] += 1
            return False
        self.processed[group].add(order["id"])
        return True
