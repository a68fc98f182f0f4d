// Tests ioredis for load-tests/run clients. Arguments: a key prefix, and the address of one node.

import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { Cluster } from "ioredis";

const KEYS = 300;
const [prefix, address] = process.argv.slice(2);
const [host, port] = address.split(":");
const passed = (step) => console.log("passed", step);
const { version } = createRequire(import.meta.url)("ioredis/package.json");

const db = new Cluster([{ host, port: Number(port) }]);
console.log("client ioredis", version);
assert.equal(await db.exists(prefix + "nosuch"), 0);
assert.equal(db.nodes("master").length, 3);
passed("connect");

const keys = Array.from({ length: KEYS }, (_, i) => `${prefix}key:${i}`);
const values = keys.map((key) => "value of " + key);
for (const key of keys) {
  assert.equal(await db.set(key, "value of " + key), "OK");
}
assert.deepEqual(await Promise.all(keys.map((key) => db.get(key))), values);
passed("keys");

// A pipeline of ioredis goes to one node, so its keys must be in one slot.
const [a, b, c] = ["a", "b", "c"].map((name) => `{${prefix}several}${name}`);
assert.deepEqual(await db.pipeline().set(a, "1").get(a).get(c).exec(), [[null, "OK"], [null, "1"], [null, null]]);
passed("pipeline");

assert.equal(await db.mset(a, "1", b, "2"), "OK");
assert.deepEqual(await db.mget(a, b, c), ["1", "2", null]);
assert.equal(await db.del(a, b, c), 2);
passed("several");

await db.set(prefix + "brief", "v", "PX", 200);
assert.equal(await db.expire(keys[0], 100), 1);
assert.ok((await db.ttl(keys[0])) >= 98);
while (await db.exists(prefix + "brief"));
passed("expiry");

const n = prefix + "n";
assert.deepEqual([await db.incr(n), await db.incrby(n, 10), await db.decr(n)], [1, 11, 10]);
passed("counters");

assert.equal(await db.hset(prefix + "hash", { x: "1", y: "2" }), 2);
assert.deepEqual({ ...(await db.hgetall(prefix + "hash")) }, { x: "1", y: "2" });
assert.equal(await db.sadd(prefix + "set", "x", "y"), 2);
assert.deepEqual((await db.smembers(prefix + "set")).sort(), ["x", "y"]);
assert.equal(await db.zadd(prefix + "scores", 2, "x", 1.5, "y"), 2);
assert.deepEqual(await db.zrange(prefix + "scores", 0, -1), ["y", "x"]);
passed("collections");

// Scans all keys that match a pattern, node by node and page by page.
async function found(pattern) {
  const all = [];
  for (const node of db.nodes("master")) {
    for await (const page of node.scanStream({ match: pattern, count: 100 })) {
      all.push(...page);
    }
  }
  return all.sort();
}
assert.deepEqual(await found(prefix + "key:*"), [...keys].sort());
passed("scan");

await assert.rejects(db.lset(prefix + "list", 0, "x"), /protocol = raft/);
assert.equal(await db.get(keys[1]), values[1]);
passed("refusal");

const session = prefix + "session";
await db.hset(session, { user: "ada" });
assert.ok(await db.expire(session, 1800));
await db.hset(session, { cart: "3 things" });
assert.deepEqual({ ...(await db.hgetall(session)) }, { user: "ada", cart: "3 things" });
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

// A node is killed and restarted during this loop.
for (let turn = 0; !(await db.exists(prefix + "end")); turn++) {
  const key = keys[turn % KEYS];
  assert.equal(await db.set(key, turn), "OK");
  assert.equal(await db.get(key), String(turn));
  console.log("turn");
}
passed("outage");
await db.quit();
