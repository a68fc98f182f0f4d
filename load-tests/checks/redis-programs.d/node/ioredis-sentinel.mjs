// ioredis in Sentinel mode, with its default options.
import assert from "node:assert/strict";
import { Redis } from "ioredis";
import { note, version } from "./evidence.mjs";
import { addresses, writeAndRead } from "./failover.mjs";

note("version ioredis", version("ioredis"));
const db = new Redis({ sentinels: addresses("SENTINELS"), name: "mymaster" });
// Connection errors are only reported here. Commands wait for the next connection.
db.on("error", (error) => console.error(error.message));
assert.equal((await db.role())[0], "master");
await writeAndRead("ioredis", (...command) => db.call(...command));
