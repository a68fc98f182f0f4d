"""Helpers for all Python programs. load-tests/README.md explains the notes."""

import itertools
import os
import signal
import socket
import subprocess
import sys
import threading
import time

URL = f"redis://127.0.0.1:{os.environ['PORT']}"
EVIDENCE = os.environ["EVIDENCE"]


def note(*words):
    with open(EVIDENCE, "a") as file:
        file.write(" ".join(map(str, words)) + "\n")


def noted(*words):
    with open(EVIDENCE) as file:
        return file.read().splitlines().count(" ".join(words))


def expect(what, wanted, found):
    if wanted != found:
        raise AssertionError(f"{what}: {found!r} instead of {wanted!r}")


def wait_for(what, condition):
    for _ in range(900):
        if condition():
            return
        time.sleep(0.1)
    raise AssertionError(f"timed out waiting for {what}")


def supervise(*arguments):
    """Runs a worker and restarts it when it exits, as systemd would."""

    def keep_running():
        while True:
            note("error the worker ended with code", subprocess.call([sys.executable, *arguments]))
            time.sleep(0.5)

    threading.Thread(target=keep_running, daemon=True).start()


def run(check, take_turn, errors, pause=0.05):
    """Checks the features, runs the loop until the drill stops it, and checks the features again."""
    check("before")
    note("ready")
    for turn in itertools.count():
        if os.path.exists(EVIDENCE + ".stop"):
            break
        try:
            take_turn(turn)
        except errors as error:
            note("error", repr(error))
        time.sleep(pause)
    check("after")
    note("finished")
    signal.pause()


def serve(title, calls, stores):
    """Executes the requests of the drill, which load/programs/LibraryClient describes."""
    drill = socket.create_connection(("127.0.0.1", int(os.environ["DRILL"])))
    drill.sendall(f"{title}\n{' '.join(calls)}\n{' '.join(stores)}\n".encode())
    for line in drill.makefile():
        store, verb, *words = line.split()
        try:
            result = (calls[verb] if store == "call" else getattr(stores[store], verb))(*words)
            results = result if isinstance(result, list) else [result]
            reply = " ".join(["ok", *("-" if each is None else str(each) for each in results)])
        except Exception as error:
            reply = f"error {error!r}"
        drill.sendall(f"{reply}\n".encode())
