// rate-limiter-flexible: three limiters with a connection each share the points of a user.
import assert from "node:assert/strict";
import { Redis } from "ioredis";
import { RateLimiterRedis } from "rate-limiter-flexible";
import { connection, note, noteError, run, version, waitFor } from "./evidence.mjs";

const POINTS = 20;
note("version rate-limiter-flexible", version("rate-limiter-flexible"));
const limiters = [1, 2, 3].map(() => {
  const storeClient = new Redis(connection).on("error", noteError);
  return new RateLimiterRedis({ storeClient, points: POINTS, duration: 600 });
});

// When the limit is reached, the promise is rejected with a value that is not an Error.
const allows = (limiter, user) =>
  limiter.consume(user).then(() => true, (reason) => (reason instanceof Error ? Promise.reject(reason) : false));

async function allowed(user, requests) {
  const answers = await Promise.all(Array.from({ length: requests }, (_, i) => allows(limiters[i % 3], user)));
  return answers.filter(Boolean).length;
}

async function check(user) {
  assert.equal(await allowed(user, 100), POINTS);
  assert.equal((await limiters[0].get(user)).consumedPoints, 100);
  await limiters[1].reward(user, 85);
  assert.equal(await allowed(user, 10), 5);
  await limiters[2].block(user, 1);
  await waitFor("the end of the block", () => allows(limiters[0], user));
  assert.ok(await limiters[0].delete(user));
}

// Each user asks for 30 points. A retried command may consume a point twice, but never grants an extra one.
let granted = 0;
await run(check, async (turn) => {
  if (turn % 10 === 0) granted = 0;
  granted += await allowed(`user-${Math.floor(turn / 10)}`, 3);
  assert.ok(granted > 0 && granted <= POINTS, `${granted} requests of a user were allowed`);
  note("done", turn);
});
