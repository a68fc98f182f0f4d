// The reader for load-tests/run clients caching that uses the cache of node-redis. Arguments: a port, and the keys.

import { setTimeout } from "node:timers/promises";
import { createClient } from "redis";

const [port, ...keys] = process.argv.slice(2);
const db = createClient({ url: "redis://127.0.0.1:" + port, RESP: 3, clientSideCache: { ttl: 0, maxEntries: 0 } });
db.on("error", () => {}); // It reconnects by itself, with an empty cache.
await db.connect();

const last = new Map();
let reads = 0;
console.log("ready");
while (keys.some((key) => last.get(key)?.value !== "end")) {
  for (const key of keys) {
    const millis = Date.now();
    const value = await db.get(key).catch(() => undefined);
    if (value === undefined) {
      continue;
    }
    const before = last.get(key);
    if (before && before.value !== value) {
      console.log("served", key, before.value, before.millis);
    }
    last.set(key, { value, millis });
    reads++;
  }
  await setTimeout(1);
}
console.log("reads", reads);
db.destroy();
