// valkey-glide with the list of all plain ports, and its default options. It looks for the master only when the
// client is created, also with Redis. So the program creates a new client after an error.
import { GlideClient } from "@valkey/valkey-glide";
import { note, version } from "./evidence.mjs";
import { addresses, writeAndRead } from "./failover.mjs";

note("version valkey-glide", version("@valkey/valkey-glide"));
let db;
await writeAndRead("glide-list", async (...command) => {
  db ??= await GlideClient.createClient({ addresses: addresses("PLAIN_PORTS") });
  try {
    return await db.customCommand(command);
  } catch (error) {
    db.close();
    db = undefined;
    throw error;
  }
});
