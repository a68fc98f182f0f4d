"""Writes keys to Murmur, records each acknowledged write, and checks or deletes the recorded keys.

  ledger.py write FILE PREFIX HOST:PORT   writes until it is ended, and appends "KEY VALUE TIME" to FILE after each OK
  ledger.py check FILE HOST:PORT...       fails unless every key has its value; the servers share the reads
  ledger.py delete FILE HOST:PORT         deletes the keys, and fails unless they are gone

REDISCLI_AUTH has the password, and AUTHORITIES the file of the certificate authority, or nothing for no TLS.
"""

import itertools
import os
import secrets
import socket
import ssl
import sys
import time

SERVICE_NAME = os.environ.get("SERVICE_NAME", "murmur.prod")
SECONDS_BETWEEN_WRITES = 0.1
# A new connection lets the service choose another pod.
WRITES_PER_CONNECTION = 50
PIPELINE_LENGTH = 200


class ErrorReply(Exception):
    pass


class Connection:
    def __init__(self, address, timeout):
        host, port = address.rsplit(":", 1)
        self.socket = socket.create_connection((host, port), timeout)
        if authorities := os.environ["AUTHORITIES"]:
            tls = ssl.create_default_context(cafile=authorities)
            self.socket = tls.wrap_socket(self.socket, server_hostname=SERVICE_NAME)
        self.replies = self.socket.makefile("rb")
        self.call("AUTH", "default", os.environ["REDISCLI_AUTH"])

    def call(self, *command):
        return self.pipeline([command])[0]

    def pipeline(self, commands):
        lines = []
        for command in commands:
            lines.append(f"*{len(command)}\r\n")
            lines.extend(f"${len(word.encode())}\r\n{word}\r\n" for word in command)
        self.socket.sendall("".join(lines).encode())
        return [self.read_reply() for _ in commands]

    def read_reply(self):
        line = self.read_line()
        if line.startswith("-"):
            raise ErrorReply(line[1:])
        if line == "$-1":
            return None
        return self.read_line() if line.startswith("$") else line[1:]

    def read_line(self):
        line = self.replies.readline()
        if not line.endswith(b"\r\n"):
            raise ConnectionError("the server closed the connection")
        return line[:-2].decode()

    def for_each(self, command, keys):
        """Returns the replies to one command for each key."""
        replies = []
        for start in range(0, len(keys), PIPELINE_LENGTH):
            replies += self.pipeline([(command, key) for key in keys[start : start + PIPELINE_LENGTH]])
        return replies


def write(file, prefix, address):
    run = secrets.token_hex(4)
    keys = (f"{prefix}{run}-{number}" for number in itertools.count())
    with open(file, "a", buffering=1) as ledger:
        while True:
            try:
                connection = Connection(address, timeout=5)
                for key in itertools.islice(keys, WRITES_PER_CONNECTION):
                    value = secrets.token_hex(16)
                    if connection.call("SET", key, value) == "OK":
                        ledger.write(f"{key} {value} {time.time():.2f}\n")
                    time.sleep(SECONDS_BETWEEN_WRITES)
            except (OSError, ErrorReply) as failure:
                print(time.strftime("%T"), prefix, failure, file=sys.stderr)
                time.sleep(2 * SECONDS_BETWEEN_WRITES)


def read_ledger(file):
    with open(file) as ledger:
        values = dict(line.split()[:2] for line in ledger if line.endswith("\n"))
    if not values:
        sys.exit("No write was acknowledged.")
    return values


def check(file, *addresses):
    values = read_ledger(file)
    lost = []
    for index, address in enumerate(addresses):
        keys = list(values)[index :: len(addresses)]
        replies = Connection(address, timeout=60).for_each("GET", keys)
        lost += [f"{key} is {reply} at {address}" for key, reply in zip(keys, replies) if reply != values[key]]
    if lost:
        sys.exit(f"{len(lost)} of {len(values)} acknowledged writes are lost: {', '.join(lost[:10])}")
    print(f"All {len(values)} acknowledged writes are there.")


def delete(file, address):
    keys = list(read_ledger(file))
    connection = Connection(address, timeout=60)
    connection.for_each("DEL", keys)
    if any(connection.for_each("GET", keys)):
        sys.exit("A deleted key is still there.")
    print(f"Deleted {len(keys)} keys.")


if __name__ == "__main__":
    {"write": write, "check": check, "delete": delete}[sys.argv[1]](*sys.argv[2:])
