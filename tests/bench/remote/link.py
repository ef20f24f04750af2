# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Relays with a round-trip time that count the longest chain of request and response. A new connection costs one."""

import asyncio
import contextlib
import threading

HOST, ROUND_TRIP = "127.0.0.1", 0.05


class Link:
    def __init__(self):
        self.trips = 0
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    def to(self, target):
        """Returns the port that leads to the port `target`."""

        async def listen():
            server = await asyncio.start_server(
                lambda *ends: self.serve(*ends, target), HOST, 0, backlog=512
            )
            return server.sockets[0].getsockname()[1]

        return asyncio.run_coroutine_threadsafe(listen(), self.loop).result()

    async def serve(self, reader, writer, target):
        opened, handshake = self.loop.time() + ROUND_TRIP, self.trips + 1
        back_reader, back_writer = await asyncio.open_connection(HOST, target)
        # Kafka's responses name the broker's port, which must become ours.
        theirs, ours = (
            HOST.encode() + port.to_bytes(4)
            for port in (target, writer.get_extra_info("sockname")[1])
        )
        arrived = 0  # the trip of the latest request that has reached the server

        async def deliver(chunks, sink, is_request):
            nonlocal arrived
            while True:
                due, data, trip = await chunks.get()
                await asyncio.sleep(due - self.loop.time())
                if not data:
                    return sink.close()
                if is_request:
                    arrived = max(arrived, trip)
                else:
                    self.trips = max(self.trips, trip)
                if not sink.is_closing():
                    sink.write(data if is_request else data.replace(theirs, ours))

        async def forward(source, sink, is_request):
            chunks = asyncio.Queue()
            delivering = asyncio.create_task(deliver(chunks, sink, is_request))
            data = True
            while data:
                data = b""
                with contextlib.suppress(OSError):
                    data = await source.read(1 << 20)
                trip = max(self.trips, handshake) + 1 if is_request else arrived
                due = max(self.loop.time(), opened) + ROUND_TRIP / 2
                chunks.put_nowait((due, data, trip))
            await delivering

        await asyncio.gather(
            forward(reader, back_writer, True), forward(back_reader, writer, False)
        )
