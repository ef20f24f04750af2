# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the queues of tests apart on a shared server."""

import secrets


def unique_name() -> str:
    """Letters that spell nothing. The program infers a queue's role from its name, and
    hexadecimal digits can spell "dead" or a retry delay such as "1234567d".
    """
    return "".join(secrets.choice("bcfghjkmnvwxyz") for _ in range(8))
