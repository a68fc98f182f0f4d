// Keyv with its adapter for Redis. It sends its calls on many keys as MULTI, and reports errors only as events.
import assert from "node:assert/strict";
import KeyvRedis, { createClient } from "@keyv/redis";
import Keyv from "keyv";
import { connection, note, run, serve, version, waitFor } from "./evidence.mjs";

const HOUR = 3_600_000;
note("version Keyv", version("keyv"), "with @keyv/redis", version("@keyv/redis"));
const client = await createClient({ socket: connection }).on("error", () => {}).connect();

// Returns a cache whose calls throw the errors that Keyv emits during them.
function open(namespace) {
  let failure;
  const keyv = new Keyv(new KeyvRedis(client), { namespace }).on("error", (error) => (failure = error));
  const strictly = (name) => async (...words) => {
    failure = undefined;
    const result = await keyv[name](...words);
    if (failure) throw failure;
    return result;
  };
  const names = ["set", "get", "has", "delete", "setMany", "getMany", "hasMany", "deleteMany", "clear"];
  return { ...Object.fromEntries(names.map((name) => [name, strictly(name)])), iterator: () => keyv.iterator() };
}

const [scratch, cache] = [open("calls"), open("cache")];
const entries = (keys, value) => keys.map((key) => ({ key, value, ttl: HOUR }));

// Stores two values, and returns their keys and a missing one.
async function fill(key) {
  await scratch.set(`${key}-1`, "a");
  await scratch.set(`${key}-2`, "b");
  return [1, 2, 3].map((number) => `${key}-${number}`);
}

const calls = {
  async set(key) {
    await scratch.set(key, { name: "ann" });
    assert.deepEqual([await scratch.get(key), await scratch.has(key)], [{ name: "ann" }, true]);
    await scratch.set(key, "brief", 200);
    await waitFor("the expiry", async () => !(await scratch.has(key)));
  },
  async delete(key) {
    const keys = await fill(key);
    assert.deepEqual([await scratch.delete(keys[0]), await scratch.delete(keys[2])], [true, false]);
    assert.deepEqual(await scratch.getMany(keys), [undefined, "b", undefined]);
  },
  async setMany(key) {
    const keys = await fill(key);
    await scratch.setMany([...entries(keys.slice(1), "c"), { key, value: "d" }]);
    assert.deepEqual(await scratch.getMany([...keys, key]), ["a", "c", "c", "d"]);
  },
  hasMany: async (key) => assert.deepEqual(await scratch.hasMany(await fill(key)), [true, true, false]),
  async deleteMany(key) {
    const keys = await fill(key);
    assert.ok(await scratch.deleteMany(keys));
    assert.deepEqual(await scratch.getMany(keys), [undefined, undefined, undefined]);
  },
  async iterator(key) {
    const keys = await fill(key);
    const found = new Map();
    for await (const [each, value] of scratch.iterator()) found.set(each, value);
    assert.deepEqual(keys.map((each) => found.get(each)), ["a", "b", undefined]);
  },
  async clear(key) {
    const keys = await fill(key);
    await scratch.clear();
    assert.deepEqual(await scratch.getMany(keys), [undefined, undefined, undefined]);
  },
};

if (process.env.DRILL) {
  await serve("Keyv", calls, {
    cache: {
      async create(value, ...keys) {
        await (keys.length === 1 ? cache.set(keys[0], value, HOUR) : cache.setMany(entries(keys, value)));
        return keys;
      },
      update: (value, key) => cache.set(key, value),
      read: (...keys) => cache.getMany(keys),
      delete: (...keys) => (keys.length === 1 ? cache.delete(keys[0]) : cache.deleteMany(keys)),
      clear: () => cache.clear(),
    },
  });
}

async function check(round) {
  for (const [name, call] of Object.entries(calls)) await call(`${round}-${name}`);
}

await run(check, async (turn) => {
  const keys = [1, 2, 3].map((number) => `turn-${turn}-${number}`);
  await cache.setMany(entries(keys, turn));
  await cache.deleteMany(keys.slice(1));
  assert.deepEqual(await cache.getMany(keys), [turn, undefined, undefined]);
  note("done", turn);
});
