"""Imports a Redis that is being written, moves the writer to Murmur, and checks that no write is lost.

Exit code 0 if the import succeeds, every acknowledged write is in Murmur once, Murmur runs the last version of a
function, and the writer paused for less than a second. With --file, exit code 0 if Redis finds the same data and
function in the exported file as in the imported one.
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


def free_ports(count):
    with contextlib.ExitStack() as stack:
        probes = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [probe.getsockname()[1] for probe in probes]


def await_true(what, condition):
    for _ in range(1200):
        with contextlib.suppress(OSError, EOFError, Refused):
            if condition():
                return
        time.sleep(0.1)
    sys.exit(f"gave up waiting for {what}")


def start(stack, command, log):
    process = subprocess.Popen(command, stdout=stack.enter_context(open(log, "a")), stderr=subprocess.STDOUT)
    stack.callback(process.wait)
    stack.callback(process.kill)
    return process


def start_redis(stack, work, count, *settings):
    free = free_ports(2 * count)
    ports, buses = free[:count], free[count:]
    for port, bus in zip(ports, buses):
        os.mkdir(f"{work}/{port}")
        cluster = ["--cluster-enabled", "yes", "--cluster-port", str(bus)] if count > 1 else []
        options = ["--port", str(port), "--bind", "127.0.0.1", "--dir", f"{work}/{port}", "--save", "", *settings]
        start(stack, [os.environ.get("REDIS_SERVER", "redis-server"), *options, *cluster], f"{work}/{port}.log")
        await_true("Redis", lambda: Client(port).ask("PING"))
    if count > 1:
        for i, port in enumerate(ports):
            Client(port).ask("CLUSTER", "ADDSLOTS", *[slot for slot in range(SLOTS) if slot * count // SLOTS == i])
            Client(port).ask("CLUSTER", "MEET", "127.0.0.1", ports[0], buses[0])
        await_true("Redis Cluster", lambda: all("state:ok" in Client(port).ask("CLUSTER", "INFO") for port in ports))
    return ports


class Murmur:
    """Three nodes. The commands of bin/murmur ask the first one, and the writer uses the second."""

    def __init__(self, stack, work):
        self.stack, self.work = stack, work
        ports = free_ports(12)
        plain, redis, http, internal = (ports[i::4] for i in range(4))
        members = ", ".join(f'"n{node}=127.0.0.1:{port}"' for node, port in enumerate(internal))
        for node in range(3):
            with open(f"{work}/n{node}.conf", "w") as conf:
                conf.write(f"""murmur {{
                  node {{ name = n{node}, data = "{work}/n{node}" }}
                  ports {{ single = {plain[node]}, redis = {redis[node]}, http = {http[node]} }}
                  ports.internal = {internal[node]}
                  cluster.nodes = [{members}]
                  namespaces.default.protocol = raft
                }}""")
        self.port, self.address = plain[1], ["--address", f"127.0.0.1:{http[0]}"]
        self.plain, self.nodes = plain, [self.start(node) for node in range(3)]
        await_true("Murmur", lambda: all(Client(port).ask("DBSIZE") == 0 for port in plain))

    def start(self, node):
        name = f"{self.work}/n{node}"
        return start(self.stack, ["bin/murmur", "node", "--config", f"{name}.conf"], f"{name}.log")

    def kill_each(self):
        """Kills and restarts one node after the other, so that the leader and the importer's node are among them."""
        for node, port in enumerate(self.plain):
            time.sleep(2)
            print(f"Killing n{node}.", flush=True)
            self.nodes[node].kill()
            self.nodes[node].wait()
            self.nodes[node] = self.start(node)
            await_true(f"n{node}", lambda: Client(port).ask("EXISTS", "absent") == 0)


def creation(n):
    """Returns the commands that create key number n. Half of the keys are strings."""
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


def batches(keys):
    return (range(first, min(keys, first + 1000)) for first in range(0, keys, 1000))


def fill(redis, keys):
    for numbers in batches(keys):
        checked(redis.pipeline([command for n in numbers for command in creation(n)]))


def load_function(ports, version):
    """Loads a function that returns its version."""
    source = f"#!lua name=drill\nredis.register_function('version', function() return {version} end)"
    for port in ports:
        Client(port).ask("FUNCTION", "LOAD", "REPLACE", source)


def change(draw, keys):
    """Returns commands whose effect the import's own comparison checks."""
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
        self.servers, self.murmur, self.options = Servers(ports), murmur, options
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
            if refused and self.pause is None:
                self.cut_over.wait()
                self.servers = Servers([self.murmur.port])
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
    murmur = Murmur(stack, work)
    fill(Servers(ports), options.keys)
    load_function(ports, 1)
    writer = Writer(ports, murmur, options)
    writer.start()
    importer = subprocess.Popen(
        ["bin/murmur", "import", f"redis://127.0.0.1:{ports[0]}", *murmur.address, "--stop-writes"]
        + ["--cut-over-file", f"{work}/now"],
        stdout=subprocess.PIPE,
        text=True,
    )
    stack.callback(importer.kill)
    for line in importer.stdout:
        print(line, end="", flush=True)
        if options.kill and ("keys to import" in line or "has caught up" in line):
            murmur.kill_each()
        if "has caught up" in line:
            load_function(ports, 2)
            threading.Timer(3, lambda: open(f"{work}/now", "w").close()).start()
        elif "Point the clients at Murmur" in line:
            writer.cut_over.set()
    writer.done.set()
    writer.cut_over.set()
    writer.join()
    client = Client(murmur.port)
    wrong = [key for key, count in writer.counts.items() if client.ask("GET", key) != str(count)]
    print(f"{sum(writer.counts.values())} acknowledged increments; counters that are wrong: {wrong}")
    print("The writer never moved." if writer.pause is None else f"The writer paused for {writer.pause:.3f} s.")
    version = client.ask("FCALL", "version", 0)
    print(f"The function has version {version} of 2.")
    return importer.wait() == 0 and not wrong and version == 2 and writer.pause is not None and writer.pause < 1


def details(redis, numbers):
    """Returns the data that DEBUG DIGEST omits."""
    commands = [("PEXPIRETIME", f"key{n}") for n in numbers]
    commands += [("XINFO", "STREAM", f"key{n}", "FULL") for n in numbers if creation(n)[0][0] == "XADD"]
    return checked(redis.pipeline(commands))


def round_trip(stack, work, options):
    def redis_with(file):
        settings = ["--enable-debug-command", "local", "--dir", work, "--dbfilename", file]
        return Client(start_redis(stack, work, 1, *settings)[0])

    original = redis_with("original.rdb")
    fill(original, options.keys)
    load_function([original.socket.getpeername()[1]], 1)
    original.ask("SAVE")
    murmur = Murmur(stack, work)
    for command, file in (("import", "original.rdb"), ("export", "exported.rdb")):
        began = time.monotonic()
        subprocess.run(["bin/murmur", command, f"{work}/{file}", *murmur.address], check=True)
        print(f"The {command} took {time.monotonic() - began:.1f} s.", flush=True)
    copy = redis_with("exported.rdb")
    digests = [redis.ask("DEBUG", "DIGEST") for redis in (original, copy)]
    wrong = sum(details(original, numbers) != details(copy, numbers) for numbers in batches(options.keys))
    print(f"Digests: {digests}. Batches of keys with other expiry times or streams: {wrong}")
    has_function = copy.pipeline([("FCALL", "version", 0)]) == [1]
    print(f"The exported function works: {has_function}")
    return digests[0] == digests[1] and wrong == 0 and has_function


def main():
    parser = argparse.ArgumentParser(prog="load-tests/run redis-import", description=__doc__)
    parser.add_argument("--keys", type=int, default=1_000_000, help="default: a million")
    parser.add_argument("--rate", type=int, default=2_000, help="writes per second; default: 2,000")
    parser.add_argument("--cluster", action="store_true", help="three primaries of Redis Cluster")
    parser.add_argument("--kill", action="store_true", help="kills each node while keys load, and again afterwards")
    parser.add_argument("--file", action="store_true", help="imports and exports an RDB file instead")
    options = parser.parse_args()
    if options.file and (options.cluster or options.kill):
        parser.error("--file excludes --cluster and --kill")
    with tempfile.TemporaryDirectory() as work, contextlib.ExitStack() as stack:
        is_right = (round_trip if options.file else take_over)(stack, work, options)
    print("right" if is_right else "WRONG")
    sys.exit(0 if is_right else 1)


main()
