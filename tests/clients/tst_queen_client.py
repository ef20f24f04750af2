# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Queen's own client produces, fails and receives messages on the practice broker."""

import asyncio
import json
import unittest

import httpx
from program import Program
from queen import Queen

PARTITIONS = ("eu-1", "kunde ü 7")
COUNT = 5


class Wire(httpx.AsyncHTTPTransport):
    """Records the bytes of the client's pushes and pops.

    Python cannot write the number 1.10 and client 2.6 cannot send message headers,
    so both are added to its pushes here.
    """

    def __init__(self):
        super().__init__()
        self.headers = None
        self.pushed = []
        self.popped = []

    async def handle_async_request(self, request):
        if request.url.path.endswith("/push"):
            body = request.content.replace(b'"<1.10>"', b"1.10")
            if self.headers:
                member = b'"headers":' + json.dumps(self.headers).encode()
                body = body.replace(b'"payload":', member + b',"payload":')
            self.pushed += raw_values(body, "payload")
            request = httpx.Request(
                "POST",
                request.url,
                content=body,
                headers={"Content-Type": "application/json"},
            )
        response = await super().handle_async_request(request)
        if "/pop/" in request.url.path:
            self.popped += raw_values(await response.aread(), "data")
        return response


def raw_values(body, key):
    """The unparsed text of every member called `key`."""
    decoder = json.JSONDecoder()
    parts = [part.lstrip() for part in body.decode().split(f'"{key}":')[1:]]
    return [part[: decoder.raw_decode(part)[1]] for part in parts]


def order(number):
    return {
        "zeta": number,
        "version": 7,
        "big": 123456789012345678901234567890 + number,
        "price": "<1.10>",
        "tiny": 1e-7,
        "text": 'café \U0001f4e8 "quoted" \\ \n\t\x01 \u2028 </script>',
        "alpha": {"b": [1.0, None, {}], "a": -0.0},
    }


class QueenClientTest(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self):
        # unittest turns it on, and it records a stack for each callback.
        asyncio.get_running_loop().set_debug(False)

    async def pop(self, queen, partition, batch):
        queue = queen.queue("orders").partition(partition).group("billing")
        return await queue.subscription_mode("all").batch(batch).wait(False).pop()

    async def fail_all(self, queen, partition):
        """Fails each message until the broker moves it to the DLQ."""
        context = {"group": "billing", "error": "unknown version"}
        while messages := await self.pop(queen, partition, 1):
            result = await queen.ack(messages[0], False, context)
            self.assertTrue(result["success"], result)

    async def check_repair(self, profile, headers=None):
        program = Program(self)
        options = ("--profile", profile, "--letters", "0", "--no-consumers")
        url = program.serve(program.path, "--serve-practice", "0", *options)
        wire = Wire()
        queen = await self.enterAsyncContext(Queen(url, transport=wire))
        await queen.queue("orders").config({"retry_limit": 1}).create()
        for index, partition in enumerate(PARTITIONS):
            wire.headers = headers and headers | {"partition": partition}
            items = [{"data": order(index * COUNT + n)} for n in range(COUNT)]
            await queen.queue("orders").partition(partition).push(items)
            await self.fail_all(queen, partition)
        dead = await queen.queue("orders").dlq("billing").get()
        self.assertEqual(len(dead["messages"]), COUNT * len(PARTITIONS))

        program.repair("orders", {"version": 3}, ("--url", url))

        wire.popped.clear()
        for partition in PARTITIONS:
            messages = await self.pop(queen, partition, 100)
            expected = headers and headers | {"partition": partition}
            self.assertEqual([m.get("headers") for m in messages], [expected] * COUNT)
        self.assertIn("1.10", wire.pushed[0])
        repaired = [
            text.replace('"version":7', '"version":3', 1) for text in wire.pushed
        ]
        self.assertNotEqual(repaired, wire.pushed)
        self.assertEqual(wire.popped, repaired)
        # The client's DLQ call turns errors into an empty list, so ask directly.
        async with httpx.AsyncClient(trust_env=False, timeout=120) as http:
            state = (await http.get(f"{url}/_practice/state")).json()
        self.assertEqual(state["deadLetters"], 0)

    async def test_queen_1_3(self):
        await self.check_repair("pg-1.3")

    async def test_queen_1_4(self):
        await self.check_repair("pg-1.4")

    async def test_queen_1_6(self):
        await self.check_repair("pg-1.6")

    async def test_queen_2(self):
        await self.check_repair("raft-2")

    async def test_queen_with_headers(self):
        headers = {"type": "order.paid", "empty": "", "note": 'é "\\\n'}
        await self.check_repair("raft-2.7", headers)


if __name__ == "__main__":
    unittest.main()
