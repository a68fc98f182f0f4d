// Helpers for all Node.js programs. load-tests/README.md explains the notes.
import { AssertionError } from "node:assert";
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

export const connection = { host: "127.0.0.1", port: Number(process.env.PORT) };
export const note = (...words) => appendFileSync(process.env.EVIDENCE, words.join(" ") + "\n");
export const noteError = (error) => note("error", JSON.stringify(error.message));
export const version = (name) =>
  JSON.parse(readFileSync(new URL(`node_modules/${name}/package.json`, import.meta.url))).version;

export async function waitFor(what, condition) {
  for (let tries = 0; !(await condition()); tries++) {
    if (tries === 600) throw new Error(`timed out waiting for ${what}`);
    await sleep(100);
  }
}

// Checks the features, runs the loop until the drill stops it, and checks the features again.
export async function run(check, takeTurn) {
  await check("before");
  note("ready");
  for (let turn = 0; !existsSync(process.env.EVIDENCE + ".stop"); turn++) {
    try {
      await takeTurn(turn);
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      noteError(error);
    }
    await sleep(50);
  }
  await check("after");
  note("finished");
}

// Executes the requests of the drill, which load/programs/LibraryClient describes, and then exits.
export async function serve(title, calls, stores) {
  const drill = connect(Number(process.env.DRILL), "127.0.0.1");
  drill.write([title, Object.keys(calls).join(" "), Object.keys(stores).join(" "), ""].join("\n"));
  for await (const line of createInterface({ input: drill })) {
    const [store, verb, ...words] = line.split(" ");
    try {
      const result = await (store === "call" ? calls : stores[store])[verb](...words);
      drill.write(["ok", ...[result].flat().map((word) => word ?? "-")].join(" ") + "\n");
    } catch (error) {
      drill.write(`error ${JSON.stringify(error.message ?? error)}\n`);
    }
  }
  process.exit();
}
