# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The model of a Pydantic consumer. The practice broker imitates it on its queue `fulfilment`.

As a script, it rewrites the errors in tests/data/pydantic-orders.jsonl, with which that imitation is compared.
"""

import json
from pathlib import Path
from typing import Literal

from pydantic import AwareDatetime, BaseModel, StrictInt, ValidationError


class Item(BaseModel):
    sku: str
    quantity: StrictInt


class Order(BaseModel):
    orderId: str
    customerId: str
    status: Literal["PAID", "INVOICED"]
    placedAt: AwareDatetime
    totalCents: StrictInt
    items: list[Item]


def error_of(payload: str) -> str | None:
    try:
        Order.model_validate(json.loads(payload))
    except ValidationError as error:
        return str(error)
    return None


def main() -> None:
    file = Path(__file__).resolve().parents[1] / "data/pydantic-orders.jsonl"
    cases = [json.loads(line) for line in file.read_text().splitlines()]
    lines = [json.dumps(case | {"error": error_of(case["payload"])}) for case in cases]
    file.write_text("\n".join(lines) + "\n")


if __name__ == "__main__":
    main()
