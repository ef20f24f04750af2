# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A codec for payloads encrypted with Fernet. Usage: fernet_codec.py KEY_FILE"""

import json
import sys
from base64 import b64decode, b64encode
from pathlib import Path

from cryptography.fernet import Fernet, InvalidToken

fernet = Fernet(Path(sys.argv[1]).read_bytes())

for line in sys.stdin:
    request = json.loads(line)
    answer = {"id": request["id"]}
    payload = b64decode(request["payload"])
    try:
        if request["op"] == "decode":
            payload = fernet.decrypt(payload)
        else:
            payload = fernet.encrypt(payload)
        answer["payload"] = b64encode(payload).decode()
    except InvalidToken:
        answer["error"] = "wrong key or damaged token"
    print(json.dumps(answer), flush=True)
