// ioredis in Sentinel mode: every acknowledged write must be readable, whichever node is the master.
import assert from "node:assert/strict";
import { Redis } from "ioredis";
import { note, run, version } from "./evidence.mjs";

note("version ioredis", version("ioredis"));
const sentinels = process.env.SENTINELS.split(",").map((port) => ({ host: "127.0.0.1", port: Number(port) }));
const db = new Redis({ sentinels, name: "mymaster" });
// Connection errors are only reported here. Commands wait for the next connection.
db.on("error", (error) => console.error(error.message));
const acknowledged = [];
let last;

async function check() {
  assert.equal((await db.role())[0], "master");
  const stored = new Set(await db.smembers("ioredis"));
  assert.deepEqual(acknowledged.filter((turn) => !stored.has(String(turn))), []);
}

await run(check, async (turn) => {
  await db.sadd("ioredis", turn);
  acknowledged.push(turn);
  assert.equal(await db.sismember("ioredis", turn), 1);
  note("done", turn);
  note("gap", Date.now() - (last ?? Date.now()));
  last = Date.now();
});
