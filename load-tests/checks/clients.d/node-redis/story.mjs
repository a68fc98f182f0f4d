// Tests node-redis for load-tests/run clients. Arguments: a key prefix, and the addresses of nodes.

import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { createCluster, ErrorReply } from "redis";

const KEYS = 300;
const [prefix, ...addresses] = process.argv.slice(2);
const passed = (step) => console.log("passed", step);
const { version } = createRequire(import.meta.url)("redis/package.json");

const isVersion4 = version.startsWith("4.");

async function connect() {
  const cluster = createCluster({
    rootNodes: addresses.map((address) => ({ url: "redis://" + address })),
    topologyRefreshOnReconnectionAttemptStrategy: 500, // By default it waits 5 s before it asks who serves instead.
    // Otherwise version 4 queues commands until a lost node is back.
    defaults: isVersion4 ? { disableOfflineQueue: true, socket: { reconnectStrategy: false } } : {},
  });
  cluster.on("error", () => {}); // An error that nobody listens to would end the process.
  await cluster.connect();
  return cluster;
}
let db = await connect();
console.log("client node-redis", version);
assert.equal(await db.exists(prefix + "nosuch"), 0);
assert.equal(db.masters.length, 3);
passed("connect");

const keys = Array.from({ length: KEYS }, (_, i) => `${prefix}key:${i}`);
const values = keys.map((key) => "value of " + key);
for (const key of keys) {
  assert.equal(await db.set(key, "value of " + key), "OK");
}
assert.deepEqual(await Promise.all(keys.map((key) => db.get(key))), values);
passed("keys");

// A pipeline of node-redis goes to one node, so its keys must be in one slot.
const [a, b, c] = ["a", "b", "c"].map((name) => `{${prefix}several}${name}`);
assert.deepEqual(await db.multi().set(a, "1").get(a).get(c).execAsPipeline(), ["OK", "1", null]);
passed("pipeline");

assert.equal(await db.mSet({ [a]: "1", [b]: "2" }), "OK");
assert.deepEqual(await db.mGet([a, b, c]), ["1", "2", null]);
assert.equal(await db.del([a, b, c]), 2);
passed("several");

await db.pSetEx(prefix + "brief", 200, "v");
assert.ok(await db.expire(keys[0], 100));
assert.ok((await db.ttl(keys[0])) >= 98);
while (await db.exists(prefix + "brief"));
passed("expiry");

const n = prefix + "n";
assert.deepEqual([await db.incr(n), await db.incrBy(n, 10), await db.decr(n)], [1, 11, 10]);
passed("counters");

assert.equal(await db.hSet(prefix + "hash", { x: "1", y: "2" }), 2);
assert.deepEqual({ ...(await db.hGetAll(prefix + "hash")) }, { x: "1", y: "2" });
assert.equal(await db.sAdd(prefix + "set", ["x", "y"]), 2);
assert.deepEqual((await db.sMembers(prefix + "set")).sort(), ["x", "y"]);
assert.equal(await db.zAdd(prefix + "scores", [{ score: 2, value: "x" }, { score: 1.5, value: "y" }]), 2);
assert.deepEqual(await db.zRange(prefix + "scores", 0, -1), ["y", "x"]);
passed("collections");

// Scans all keys that match a pattern, node by node and page by page, or, in version 4, key by key.
async function found(pattern) {
  const all = [];
  for (const master of db.masters) {
    const node = await db.nodeClient(master);
    for await (const page of node.scanIterator({ MATCH: pattern, COUNT: 100 })) {
      all.push(...[page].flat());
    }
  }
  return all.sort();
}
assert.deepEqual(await found(prefix + "key:*"), [...keys].sort());
passed("scan");

await assert.rejects(db.lSet(prefix + "list", 0, "x"), /protocol = raft/);
assert.equal(await db.get(keys[1]), values[1]);
passed("refusal");

const session = prefix + "session";
await db.hSet(session, { user: "ada" });
assert.ok(await db.expire(session, 1800));
await db.hSet(session, { cart: "3 things" });
assert.deepEqual({ ...(await db.hGetAll(session)) }, { user: "ada", cart: "3 things" });
assert.ok((await db.ttl(session)) > 1700);
assert.equal(await db.del(session), 1);
passed("session");

let allowed = 0;
for (let i = 0; i < 5; i++) {
  const call = await db.incr(prefix + "limit");
  if (call === 1) {
    await db.expire(prefix + "limit", 60);
  }
  allowed += call <= 3 ? 1 : 0;
}
assert.equal(allowed, 3);
passed("limiter");

for (let i = 0; i < 20; i++) {
  await db.set(`${prefix}cache:${i}`, "v");
}
for (const key of await found(prefix + "cache:*")) {
  assert.equal(await db.del(key), 1);
}
assert.deepEqual(await found(prefix + "cache:*"), []);
passed("cache");

// A node is killed and restarted during this loop. The program must retry interrupted commands itself.
async function patiently(command) {
  for (;;) {
    try {
      return await command();
    } catch (error) {
      if (error instanceof ErrorReply) {
        throw error;
      }
      if (isVersion4) {
        // Version 4 never refreshes the slot map here, so reconnect.
        await db.disconnect().catch(() => {});
        db = await connect().catch(() => db);
      }
    }
  }
}
for (let turn = 0; !(await patiently(() => db.exists(prefix + "end"))); turn++) {
  const key = keys[turn % KEYS];
  assert.equal(await patiently(() => db.set(key, String(turn))), "OK");
  assert.equal(await patiently(() => db.get(key)), String(turn));
  console.log("turn");
}
passed("outage");
await (db.close ?? db.quit).call(db);
