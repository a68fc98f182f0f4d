"""Imports a Redis that is being written, moves the writer to Murmur, and checks that no write is lost.

Exit code 0 if the import succeeds, every acknowledged write is in Murmur once, and the writer paused for less than a
second.
"""

import argparse
import binascii
import contextlib
import os
import random
import socket
import subprocess
import sys
import tempfile
import threading
import time

COUNTERS = 100
ROUND_WRITES = 20
SLOTS = 16384


class Refused(Exception):
    """An error reply."""


class Client:
    """A connection to one server."""

    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=120)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input = self.socket.makefile("rb")

    def pipeline(self, commands):
        out = bytearray()
        for command in commands:
            out += b"*%d\r\n" % len(command)
            for word in command:
                text = str(word).encode()
                out += b"$%d\r\n%s\r\n" % (len(text), text)
        self.socket.sendall(out)
        return [self.reply() for _ in commands]

    def ask(self, *command):
        return checked(self.pipeline([command]))[0]

    def reply(self):
        line = self.input.readline()
        kind, rest = line[:1], line[1:-2]
        if kind == b"$":
            return None if rest == b"-1" else self.input.read(int(rest) + 2)[:-2].decode("latin-1")
        if kind == b"*":
            return [self.reply() for _ in range(int(rest))]
        if not kind:
            raise EOFError("the server has closed the connection")
        return int(rest) if kind == b":" else Refused(rest.decode()) if kind == b"-" else rest.decode()


class Servers:
    """Sends each command to the server of its hash tag, or of its first key."""

    def __init__(self, ports):
        self.clients = [Client(port) for port in ports]

    def index(self, command):
        key = command[2] if command[0] == "XGROUP" else command[-2] if command[0] == "XREADGROUP" else command[1]
        tag = key[key.index("{") + 1 : key.index("}")] if "{" in key else key
        return binascii.crc_hqx(tag.encode(), 0) % SLOTS * len(self.clients) // SLOTS

    def pipeline(self, commands):
        places = [self.index(command) for command in commands]
        replies = [
            iter(client.pipeline([command for command, at in zip(commands, places) if at == i]))
            for i, client in enumerate(self.clients)
        ]
        return [next(replies[at]) for at in places]


def checked(replies):
    for reply in replies:
        if isinstance(reply, Refused):
            raise reply
    return replies


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def await_true(what, condition):
    for _ in range(1200):
        with contextlib.suppress(OSError, Refused):
            if condition():
                return
        time.sleep(0.1)
    sys.exit(f"gave up waiting for {what}")


def start(stack, command, log):
    process = subprocess.Popen(command, stdout=stack.enter_context(open(log, "w")), stderr=subprocess.STDOUT)
    stack.callback(process.wait)
    stack.callback(process.kill)


def start_redis(stack, work, count):
    ports, buses = [free_port() for _ in range(count)], [free_port() for _ in range(count)]
    for port, bus in zip(ports, buses):
        os.mkdir(f"{work}/{port}")
        cluster = ["--cluster-enabled", "yes", "--cluster-port", str(bus)] if count > 1 else []
        options = ["--port", str(port), "--bind", "127.0.0.1", "--dir", f"{work}/{port}", "--save", ""]
        start(stack, [os.environ.get("REDIS_SERVER", "redis-server"), *options, *cluster], f"{work}/{port}.log")
        await_true("Redis", lambda: Client(port).ask("PING"))
    if count > 1:
        for i, port in enumerate(ports):
            Client(port).ask("CLUSTER", "ADDSLOTS", *[slot for slot in range(SLOTS) if slot * count // SLOTS == i])
            Client(port).ask("CLUSTER", "MEET", "127.0.0.1", ports[0], buses[0])
        await_true("Redis Cluster", lambda: all("state:ok" in Client(port).ask("CLUSTER", "INFO") for port in ports))
    return ports


def start_murmur(stack, work):
    plain, http, internal = free_port(), free_port(), free_port()
    with open(f"{work}/node.conf", "w") as conf:
        conf.write(f"""murmur {{
          node {{ name = n1, data = "{work}/data" }}
          ports {{ single = {plain}, redis = {free_port()}, http = {http}, internal = {internal} }}
          cluster {{ nodes = ["n1=127.0.0.1:{internal}"], replicas = 1 }}
          namespaces.default.protocol = raft
        }}""")
    start(stack, ["bin/murmur", "node", "--config", f"{work}/node.conf"], f"{work}/node.log")
    await_true("Murmur", lambda: Client(plain).ask("DBSIZE") == 0)
    return plain, http


def creation(n):
    """The commands that create key number n. Half of the keys are strings."""
    key = f"key{n}"
    commands = {
        0: [("HSET", key, "name", f"user {n}", "visits", n)],
        1: [("RPUSH", key, "a", n, "c")],
        2: [("SADD", key, n, "member")],
        3: [("ZADD", key, n / 7, "a", -1, "b")],
        4: [("PFADD", key, n, "x")],
        5: [
            ("XADD", key, "*", "event", n),
            ("XGROUP", "CREATE", key, "workers", 0),
            ("XREADGROUP", "GROUP", "workers", "w1", "STREAMS", key, ">"),
        ],
    }.get(n % 12, [("SET", key, f"{n:0100}")])
    return commands + ([("EXPIRE", key, 86400)] if n % 5 == 0 else [])


def change(draw, keys):
    """Commands whose effect the import's own comparison checks."""
    n = draw.randrange(keys)
    key, queue = f"key{n}", f"{{queue{n % 5}}}"
    if draw.random() < 0.3:
        return draw.choice(
            [
                [("DEL", key), *creation(n)],
                [("SET", f"brief{n}", n, "PX", 300)],
                [("LPUSH", queue, n), ("RPOPLPUSH", queue, queue + "taken"), ("LTRIM", queue + "taken", 0, 99)],
                [("EXPIRE", key, 7200)],
            ]
        )
    return {
        0: [("HINCRBY", key, "visits", 1)],
        1: [("RPUSH", key, n)],
        2: [("SADD", key, draw.random()), ("SPOP", key)],
        3: [("ZINCRBY", key, 0.1, "a")],
        4: [("PFADD", key, draw.random())],
        5: [("XADD", key, "*", "event", n), ("XREADGROUP", "GROUP", "workers", "w2", "STREAMS", key, ">")],
    }.get(n % 12, [("APPEND", key, "x")])


class Writer(threading.Thread):
    """Writes to Redis until it refuses, and to Murmur from the cut-over on. It counts the acknowledged increments."""

    def __init__(self, ports, murmur, options):
        super().__init__(daemon=True)
        self.servers, self.murmur, self.options = Servers(ports), Servers([murmur]), options
        self.cut_over, self.done = threading.Event(), threading.Event()
        self.counts = {}
        self.pause = None

    def run(self):
        draw = random.Random(1)
        while not self.done.is_set():
            began = time.monotonic()
            # The session lives only as long as its renewals arrive.
            commands = [("INCR", f"counter{draw.randrange(COUNTERS)}"), ("INCR", "session"), ("EXPIRE", "session", 20)]
            while len(commands) < ROUND_WRITES:
                commands += change(draw, self.options.keys)
            refused = self.send(commands)
            if refused and self.servers is not self.murmur:
                self.cut_over.wait()
                self.servers = self.murmur
                self.send(refused)
                self.pause = time.monotonic() - began
            time.sleep(max(0, began + len(commands) / self.options.rate - time.monotonic()))

    def send(self, commands):
        """Returns the commands that were refused."""
        replies = self.servers.pipeline(commands)
        for command, reply in zip(commands, replies):
            if command[0] == "INCR" and not isinstance(reply, Refused):
                self.counts[command[1]] = self.counts.get(command[1], 0) + 1
        return [command for command, reply in zip(commands, replies) if "NOREPLICAS" in str(reply)]


def take_over(stack, work, options):
    ports = start_redis(stack, work, 3 if options.cluster else 1)
    plain, http = start_murmur(stack, work)
    redis = Servers(ports)
    for first in range(0, options.keys, 1000):
        checked(redis.pipeline([c for n in range(first, min(options.keys, first + 1000)) for c in creation(n)]))
    writer = Writer(ports, plain, options)
    writer.start()
    importer = subprocess.Popen(
        ["bin/murmur", "import", f"redis://127.0.0.1:{ports[0]}", "--address", f"127.0.0.1:{http}", "--stop-writes"]
        + ["--cut-over-file", f"{work}/now"],
        stdout=subprocess.PIPE,
        text=True,
    )
    stack.callback(importer.kill)
    for line in importer.stdout:
        print(line, end="", flush=True)
        if "has caught up" in line:
            threading.Timer(3, lambda: open(f"{work}/now", "w").close()).start()
        elif "Point the clients at Murmur" in line:
            writer.cut_over.set()
    writer.done.set()
    writer.cut_over.set()
    writer.join()
    murmur = Client(plain)
    wrong = [key for key, count in writer.counts.items() if murmur.ask("GET", key) != str(count)]
    print(f"{sum(writer.counts.values())} acknowledged increments; counters that are wrong: {wrong}")
    print("The writer never moved." if writer.pause is None else f"The writer paused for {writer.pause:.3f} s.")
    return importer.wait() == 0 and not wrong and writer.pause is not None and writer.pause < 1


def main():
    parser = argparse.ArgumentParser(prog="load-tests/import", description=__doc__)
    parser.add_argument("--keys", type=int, default=1_000_000, help="default: a million")
    parser.add_argument("--rate", type=int, default=2_000, help="writes per second; default: 2,000")
    parser.add_argument("--cluster", action="store_true", help="three primaries of Redis Cluster 7 or later")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as work, contextlib.ExitStack() as stack:
        is_right = take_over(stack, work, options)
    print("right" if is_right else "WRONG")
    sys.exit(0 if is_right else 1)


main()
