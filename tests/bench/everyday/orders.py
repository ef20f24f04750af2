# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generated orders and their errors, in any shape."""

import base64
import dataclasses
import gzip
import json
import os
import random
import uuid
import zlib

OUTAGE = "HTTP 503 from the tax service"
NOUNS = [
    "account",
    "address",
    "basket",
    "carrier",
    "catalog",
    "contract",
    "coupon",
    "deposit",
    "invoice",
    "ledger",
    "mandate",
    "parcel",
    "pickup",
    "quota",
    "refund",
    "route",
    "seller",
    "tariff",
]
VERBS = [
    "apply",
    "approve",
    "book",
    "cancel",
    "close",
    "confirm",
    "load",
    "lock",
    "merge",
    "open",
    "publish",
    "release",
    "reserve",
    "resolve",
    "settle",
    "split",
    "verify",
]
STATES = [
    "archived",
    "blocked",
    "closed",
    "expired",
    "frozen",
    "locked",
    "merged",
    "retired",
    "suspended",
    "withdrawn",
]
WORDS = {
    "ascii": [
        "red",
        "green",
        "blue",
        "large",
        "small",
        "cotton",
        "steel",
        "paper",
        "boxed",
        "loose",
        "spare",
        "bundle",
    ],
    "latin": [
        "Größe",
        "Straße",
        "Rückgabe",
        "Gebühr",
        "Übergabe",
        "Empfänger",
        "expédiée",
        "reçu",
        "déjà",
        "côté",
    ],
    "cyrillic": [
        "заказ",
        "доставка",
        "получатель",
        "улица",
        "оплата",
        "склад",
        "возврат",
        "посылка",
        "курьер",
    ],
    "japanese": [
        "注文",
        "配送先",
        "倉庫",
        "請求書",
        "返品",
        "お客様",
        "支払い",
        "宅配便",
    ],
}
SHAPE = dict(
    pair.split("=") for pair in os.environ.get("DLO_SHAPE", "").split(",") if pair
)


def compact(value):
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


@dataclasses.dataclass
class Orders:
    """`fault` is type (a quantity is a string), trace or outage."""

    fault: str = "outage"
    lines: int = 3
    wrap: str = "none"
    text: str = "ascii"
    partitions: int = 8
    causes: int = 400
    frames: int = 90
    scale: float = 1.0

    def __post_init__(self):
        for key, value in SHAPE.items():
            setattr(self, key, type(getattr(self, key))(value))
        self.random = r = random.Random(int(os.environ.get("DLO_TEST_SEED", "1")))
        self.base = r.randrange(10**6, 9 * 10**6)
        self.parts = [
            compact(
                {
                    "sku": f"SKU-{r.randrange(10**5)}",
                    "qty": "@",
                    "name": " ".join(r.choices(WORDS[self.text], k=4)),
                    "price": {
                        "cents": r.randrange(99, 99999),
                        "currency": "EUR",
                        "tax": [{"kind": "vat", "rate": r.choice((7, 19))}],
                    },
                    "stock": {
                        "site": {
                            "code": f"W{r.randrange(40)}",
                            "bin": [r.randrange(99), r.randrange(99)],
                        },
                        "free": r.random() < 0.5,
                    },
                    "tags": r.sample(WORDS[self.text], 2),
                }
            )
            for _ in range(300)
        ]
        outer = (
            "org.springframework.messaging.MessageHandlingException: Listener threw exception"
            + self.stack("org.springframework", self.frames * 6 // 10)
        )
        kinds = r.sample(
            [(a, b, c) for a in NOUNS for b in VERBS for c in STATES],
            self.causes if self.fault == "trace" else 0,
        )
        self.traces = [
            f"{outer}\nCaused by: com.shop.{noun.title()}Exception: cannot {verb} {noun} of order @: it is {state}"
            + self.stack("com.shop", self.frames * 4 // 10)
            for noun, verb, state in kinds
        ]

    def stack(self, package, count):
        r = self.random
        classes = [
            r.choice(NOUNS).title() + r.choice(("Service", "Handler", "Adapter"))
            for _ in range(count)
        ]
        return "".join(
            f"\n\tat {package}.{r.choice(NOUNS)}.{c}.{r.choice(VERBS)}{r.choice(NOUNS).title()}({c}.java:{r.randrange(20, 900)})"
            for c in classes
        )

    def count(self, usual):
        return max(1, round(usual * self.scale))

    def payload(self, n):
        """JSON text. Negative numbers are healthy."""
        r, bad = (
            self.random,
            n * 7 % self.lines if self.fault == "type" and n >= 0 else -1,
        )
        lines = ",".join(
            part.replace('"@"', f'"{n % 9 + 1}"' if at == bad else str(at % 9 + 1))
            for at, part in enumerate(r.choices(self.parts, k=self.lines))
        )
        text = (
            f'{{"eventId":"{uuid.UUID(int=r.getrandbits(128), version=4)}","type":"order.placed","orderId":"A-{self.base + n}",'
            f'"placedAt":"2026-11-{n % 28 + 1:02}T10:{n % 60:02}:00Z","customer":{{"id":{r.randrange(10**6)},"country":"DE"}},"lines":[{lines}]}}'
        )
        if self.wrap == "none":
            return text
        pack = {
            "base64": bytes,
            "gzip": lambda data: gzip.compress(data, mtime=0),
            "zlib": zlib.compress,
        }[self.wrap]
        return f'"{base64.b64encode(pack(text.encode())).decode()}"'

    def error(self, n):
        if self.fault == "trace":
            return self.traces[n % self.causes].replace("@", f"A-{self.base + n}")
        return (
            f"data/lines/{n * 7 % self.lines}/qty must be integer"
            if self.fault == "type"
            else OUTAGE
        )
