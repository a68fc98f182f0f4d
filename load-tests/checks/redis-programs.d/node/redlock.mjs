// Redlock in a paxos namespace: three clients compete for one lock. Each uses the cluster as its only server.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import Redlock, { ExecutionError } from "redlock";
import { connection, note, noteError, run, version } from "./evidence.mjs";

const WAITING = { retryCount: 3000, retryDelay: 20, retryJitter: 10 };
note("version Redlock", version("redlock"));
const clients = [1, 2, 3].map(() => new Redis(connection).on("error", noteError));
const redlocks = clients.map((client) => new Redlock([client], { retryCount: 0 }));

async function check(round) {
  const name = `locks:redlock-${round}`;
  const [first, second] = redlocks;
  let lock = await first.acquire([name], 600_000);
  await assert.rejects(second.acquire([name], 600_000), ExecutionError);
  lock = await lock.extend(1_200_000);
  assert.ok((await clients[1].ttl(name)) > 1100);

  const waiter = second.acquire([name], 500, WAITING);
  assert.equal(await Promise.race([waiter, sleep(300, "waits")]), "waits");
  await lock.release();
  const expiring = await waiter;
  lock = await first.acquire([name], 600_000, WAITING);
  await assert.rejects(expiring.release(), ExecutionError);
  await lock.release();

  // The routine outlasts its first lease, so the library must extend it.
  await first.using([name], 3000, { automaticExtensionThreshold: 2000 }, async (signal) => {
    await sleep(3500);
    assert.ok(!signal.aborted);
    await assert.rejects(second.acquire([name], 1000), ExecutionError);
  });
  assert.equal(await clients[1].exists(name), 0);
}

async function hold(number, turn) {
  const lock = await redlocks[number].acquire(["locks:redlock"], 10_000, WAITING);
  note("enter redlock");
  await sleep(5);
  note("leave redlock");
  note("done", `${number}-${turn}`);
  await lock.release();
}

await run(check, (turn) => Promise.all(redlocks.map((_, number) => hold(number, turn).catch(noteError))));
