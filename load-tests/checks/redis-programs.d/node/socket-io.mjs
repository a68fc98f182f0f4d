// Two Socket.IO servers with a client each. The servers reach each other by the Redis adapter only.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { createAdapter } from "@socket.io/redis-adapter";
import { Redis } from "ioredis";
import { Server } from "socket.io";
import { io } from "socket.io-client";
import { connection, note, noteError, run, version, waitFor } from "./evidence.mjs";

async function start(name) {
  const [publisher, subscriber] = [1, 2].map(() => new Redis(connection).on("error", noteError));
  const http = createServer();
  const server = new Server(http, { adapter: createAdapter(publisher, subscriber) });
  server.on("who", (answer) => answer(name));
  await once(http.listen(0, "127.0.0.1"), "listening");
  const client = io(`http://127.0.0.1:${http.address().port}`, { transports: ["websocket"] });
  const heard = [];
  client.on("news", (news) => heard.push(news)).on("who", (answer) => answer(name));
  await once(client, "connect");
  return { server, client, heard };
}

note("version Socket.IO", version("socket.io") + ", adapter", version("@socket.io/redis-adapter"));
const [a, b] = [await start("a"), await start("b")];
b.client.on("turn", (turn) => note("done", turn));

async function check(room) {
  await waitFor("both servers", async () => (await a.server.of("/").adapter.serverCount()) === 2);
  assert.equal((await a.server.fetchSockets()).length, 2);
  assert.deepEqual(await b.server.serverSideEmitWithAck("who"), ["a"]);
  assert.deepEqual((await a.server.timeout(10_000).emitWithAck("who")).sort(), ["a", "b"]);

  a.server.in(b.client.id).socketsJoin(room);
  await waitFor("the room", async () => (await a.server.in(room).fetchSockets()).length === 1);
  const news = [...Array(100).keys(), Buffer.from([0, 255, 13, 10])];
  news.forEach((each) => a.server.to(room).emit("news", each));
  await waitFor("the news", () => b.heard.length >= news.length);
  assert.deepEqual([a.heard, b.heard.splice(0)], [[], news]);
}

await run(check, (turn) => {
  a.server.emit("turn", turn);
  note("accepted", turn);
});
