// rate-limiter-flexible: three limiters with a connection each share the points of a user.
import assert from "node:assert/strict";
import { Redis } from "ioredis";
import { RateLimiterRedis } from "rate-limiter-flexible";
import { connection, note, noteError, run, serve, version, waitFor } from "./evidence.mjs";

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

if (process.env.DRILL) {
  // All share one connection, so that the drill knows which node executes a call.
  const storeClient = limiters[0].client;
  const limiter = limiters[0];
  const unlimited = new RateLimiterRedis({ storeClient, points: 1e9, duration: 3_600, keyPrefix: "counters" });
  const points = async (result) => (await result)?.consumedPoints;
  const calls = {
    async consume(user) {
      assert.equal(await points(limiter.consume(user, POINTS - 1)), POINTS - 1);
      assert.deepEqual([await allows(limiter, user), await allows(limiter, user)], [true, false]);
    },
    penalty: async (user) => assert.equal(await points(limiter.penalty(user, 3)), 3),
    reward: async (user) => assert.equal(await points(limiter.reward(user, 3)), -3),
    set: async (user) => assert.equal(await points(limiter.set(user, 7, 60)), 7),
    async get(user) {
      await storeClient.set(limiter.getKey(user), 7, "EX", 60);
      const { consumedPoints, msBeforeNext } = await limiter.get(user);
      assert.deepEqual([consumedPoints, msBeforeNext > 0], [7, true]);
    },
    async block(user) {
      assert.equal((await limiter.block(user, 1)).remainingPoints, 0);
      await waitFor("the end of the block", async () => (await limiter.get(user)) === null);
    },
    async delete(user) {
      await storeClient.set(limiter.getKey(user), 7);
      assert.deepEqual([await limiter.delete(user), await limiter.get(user)], [true, null]);
    },
  };
  const counters = { count: (user) => points(unlimited.consume(user)), total: (user) => points(unlimited.get(user)) };
  await serve("rate-limiter-flexible", calls, { counters });
}

// Each user asks for 30 points. A retried command may consume a point twice, but never grants an extra one.
let granted = 0;
await run(check, async (turn) => {
  if (turn % 10 === 0) granted = 0;
  granted += await allowed(`user-${Math.floor(turn / 10)}`, 3);
  assert.ok(granted > 0 && granted <= POINTS, `${granted} requests of a user were allowed`);
  note("done", turn);
});
