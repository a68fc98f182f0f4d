// node-redis in Sentinel mode, with its default options.
import { createSentinel } from "redis";
import { note, version } from "./evidence.mjs";
import { addresses, writeAndRead } from "./failover.mjs";

note("version node-redis", version("redis"));
const db = createSentinel({ sentinelRootNodes: addresses("SENTINELS"), name: "mymaster" });
db.on("error", (error) => console.error(error.message));
await db.connect();
await writeAndRead("node-redis", (...command) => db.sendCommand(false, command));
