# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A team's producer and consumer of encrypted orders, built on cryptography, jwcrypto and protobuf."""

import json
import os
import subprocess
from base64 import b64decode, b64encode

from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from google.protobuf import descriptor_pb2, message_factory
from jwcrypto.common import base64url_encode
from jwcrypto.jwe import JWE
from jwcrypto.jwk import JWK

KEY = bytes(range(32))
SECRET = "hushhush"  # part of every text that must stay off the disk
PROTOS = {
    "common/customer.proto": "package common; message Customer { string id = 1; string name = 2; }",
    "shop/order.proto": """package shop; import "common/customer.proto";
        message Refund { bool full = 1; }
        message Order { int32 version = 1; string ref = 2; common.Customer customer = 3; int64 total = 4; }""",
}


def order(number, customer="unknown", version=7):
    return {
        "version": version,
        "ref": f"{SECRET}-{number:03}",
        "customer": {"id": customer, "name": f"Zoë {SECRET}"},
        "total": 2**53 + 1 + number,
    }


def as_json(value):
    return json.dumps(value, ensure_ascii=False).encode()


def order_class(folder):
    """Writes PROTOS and their descriptor set, order.desc."""
    for name, text in PROTOS.items():
        (folder / name).parent.mkdir()
        (folder / name).write_text(f'syntax = "proto3"; {text}')
    command = ("protoc", "--include_imports", "-oorder.desc", "shop/order.proto")
    subprocess.run(command, cwd=folder, check=True)
    files = descriptor_pb2.FileDescriptorSet.FromString(
        (folder / "order.desc").read_bytes()
    )
    return message_factory.GetMessages(files.file)["shop.Order"]


class Bare:
    """The nonce, the cipher text and the tag."""

    def __init__(self, key=KEY):
        self.key = key

    def seal(self, plain):
        nonce = os.urandom(12)
        return nonce + AESGCM(self.key).encrypt(nonce, plain, None)

    def open(self, sealed):
        return AESGCM(self.key).decrypt(sealed[:12], sealed[12:], None)

    def nonce(self, sealed):
        return sealed[:12]


class Envelope:
    """`names` are those of the nonce, the cipher text and, if it is separate, the tag."""

    def __init__(self, names, key=KEY, in_hex=False, nonce_size=12):
        self.names, self.cipher, self.nonce_size = (
            names.split(),
            AESGCM(key),
            nonce_size,
        )
        self.write = bytes.hex if in_hex else lambda data: b64encode(data).decode()
        self.read = (
            bytes.fromhex if in_hex else lambda text: b64decode(text, validate=True)
        )

    def seal(self, plain):
        nonce = os.urandom(self.nonce_size)
        data = self.cipher.encrypt(nonce, plain, None)
        parts = (nonce, data[:-16], data[-16:]) if self.names[2:] else (nonce, data)
        return as_json(
            {"kid": "k1"} | dict(zip(self.names, map(self.write, parts), strict=True))
        )

    def open(self, sealed):
        members = json.loads(sealed)
        nonce, *parts = (self.read(members.pop(name)) for name in self.names)
        assert (members, len(nonce)) == ({"kid": "k1"}, self.nonce_size), sealed
        return self.cipher.decrypt(nonce, b"".join(parts), None)

    def nonce(self, sealed):
        return json.loads(sealed)[self.names[0]]


class Jwe:
    def __init__(self, key=KEY, **header):
        self.key = JWK(kty="oct", k=base64url_encode(key))
        self.header = {"alg": "dir", "enc": f"A{len(key) * 8}GCM", **header}

    def seal(self, plain):
        token = JWE(plain, json.dumps(self.header), recipient=self.key)
        return token.serialize(compact=True).encode()

    def open(self, sealed):
        token = JWE()
        token.deserialize(sealed.decode(), self.key)
        assert token.jose_header == self.header, sealed
        return token.payload

    def nonce(self, sealed):
        return sealed.split(b".")[2]


def files_with_secret(folder):
    """Looks for UTF-8, UTF-16, and Base64 at each alignment."""
    plain = SECRET.encode()
    forms = [plain, SECRET.encode("utf-16-le")[:-1]]
    forms += [b64encode(plain[start : start + 6]) for start in range(3)]
    return [
        str(file.relative_to(folder))
        for file in folder.rglob("*")
        if file.is_file() and any(map(file.read_bytes().__contains__, forms))
    ]
