// valkey-glide on the cluster ports, with its default options.
import { GlideClusterClient } from "@valkey/valkey-glide";
import { note, version } from "./evidence.mjs";
import { addresses, writeAndRead } from "./failover.mjs";

note("version valkey-glide", version("@valkey/valkey-glide"));
const db = await GlideClusterClient.createClient({ addresses: addresses("CLUSTER_PORTS") });
await writeAndRead("glide-cluster", (...command) => db.customCommand(command));
