// Checks that two programs can use the same keys in separate databases.
import { Redis } from "ioredis";

const port = Number(process.argv[2]);
const shop = new Redis({ port, db: 3 });
const blog = new Redis({ port, db: 4 });
await shop.set("title", "shop");
await blog.set("title", "blog");
const read = [await shop.get("title"), await blog.get("title"), await shop.dbsize()];
await blog.flushdb();
read.push(await shop.get("title"));
shop.disconnect();
blog.disconnect();
if (JSON.stringify(read) !== '["shop","blog",1,"shop"]') {
  console.error(read);
  process.exit(1);
}
