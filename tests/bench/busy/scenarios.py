# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What can happen to the copies of a redrive, and the cases that each broker runs."""

from dataclasses import dataclass, replace
from enum import Enum, auto

ROUNDS = 10
STATISTICS_INTERVAL = 5  # seconds, RabbitMQ's default


class Fate(Enum):
    """Of the copies, in the last consumer group. Any other group processes them."""

    PROCESSED = auto()
    FAILED = auto()
    WAITING = auto()
    EXPIRED = auto()


class Check(Enum):
    CANARY = "canary"
    WINDOW_CANARY = "canary with the window's wait"
    VERIFY = "verify"


@dataclass(frozen=True)
class Scenario:
    name: str
    fate: Fate
    is_busy: bool = False
    groups: tuple[str, ...] = ("billing",)
    handling_s: int = 0
    is_quorum: bool = False
    counts_late_s: int = 0
    phase_s: int = 0  # delays the redrive

    def but(self, detail, **changes):
        return replace(self, name=f"{self.name}, {detail}", **changes)

    def busy(self):
        return self.but("busy", is_busy=True)


HEALTHY = Scenario("healthy", Fate.PROCESSED)
FAILING = Scenario("failing", Fate.FAILED)
STOPPED = Scenario("stopped consumer", Fate.WAITING)
EXPIRY = Scenario("expiry", Fate.EXPIRED)
SLOW = FAILING.but("after 20 s", handling_s=20)
SLOWER = FAILING.but("after 45 s", handling_s=45)


def both_checks(*scenarios):
    return [(s, check) for s in scenarios for check in (Check.CANARY, Check.VERIFY)]


def common():
    hazards = (STOPPED, SLOWER, EXPIRY)
    return [
        *[(HEALTHY.busy(), Check.CANARY), (FAILING.busy(), Check.CANARY)] * ROUNDS,
        *both_checks(HEALTHY, SLOW, *hazards, *(each.busy() for each in hazards)),
        (HEALTHY.busy(), Check.VERIFY),
        (SLOWER, Check.WINDOW_CANARY),
    ]


def second_group():
    groups = ("billing", "audit")
    return both_checks(
        *(each.but("second group", groups=groups) for each in (HEALTHY, STOPPED, SLOW))
    )


def quorum_queues():
    cases = both_checks(*(s.but("quorum", is_quorum=True) for s in (HEALTHY, SLOWER)))
    for phase in range(STATISTICS_INTERVAL):
        slow, stopped = (
            each.but(f"quorum, phase {phase} s", is_quorum=True, phase_s=phase)
            for each in (SLOWER, STOPPED)
        )
        cases += [(slow, Check.WINDOW_CANARY), (stopped, Check.VERIFY)]
    return cases


def late_counts():
    cases = []
    for late in (15, 60):
        healthy, failing, stopped = (
            each.but(f"counts {late} s late", counts_late_s=late)
            for each in (HEALTHY, FAILING, STOPPED)
        )
        cases += both_checks(healthy, failing, stopped)
        cases.append((stopped, Check.WINDOW_CANARY))
    return cases


CASES = {
    "queen": second_group() + common(),
    "rabbitmq": quorum_queues() + common(),
    "kafka": second_group() + common(),
    "sqs": late_counts() + common(),
}
