// The loop of the Node.js programs that find a node themselves: every acknowledged write must be readable, whichever
// node serves the client.
import assert from "node:assert/strict";
import { note, run } from "./evidence.mjs";

export const addresses = (variable) =>
  process.env[variable].split(",").map((port) => ({ host: "127.0.0.1", port: Number(port) }));

// `call` sends the command that its arguments make up.
export async function writeAndRead(key, call) {
  const acknowledged = [];
  let last;

  async function check() {
    const stored = new Set(await call("SMEMBERS", key));
    assert.deepEqual(acknowledged.filter((member) => !stored.has(member)), []);
  }

  await run(check, async (turn) => {
    await call("SADD", key, String(turn));
    acknowledged.push(String(turn));
    assert.equal(Number(await call("SISMEMBER", key, String(turn))), 1);
    note("done", turn);
    note("gap", Date.now() - (last ?? Date.now()));
    last = Date.now();
  });
}
