# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""moto's server, with FIFO sequence numbers that increase as they do on SQS.

moto draws them at random, which would make any order derived from them meaningless.
"""

import itertools

from moto import server
from moto.sqs.models import SQSBackend

numbers = itertools.count(10**19)
send_message = SQSBackend.send_message


def send_in_sequence(*args, **kwargs):
    message = send_message(*args, **kwargs)
    if message.sequence_number:
        message.sequence_number = str(next(numbers))
    return message


if __name__ == "__main__":
    SQSBackend.send_message = send_in_sequence
    server.main(["-H", "127.0.0.1", "-p", "0"])
