// BullMQ: a queue, two workers, and the events that bring results.
import assert from "node:assert/strict";
import { FlowProducer, Queue, QueueEvents, Worker } from "bullmq";
import { connection, note, noteError, run, version, waitFor } from "./evidence.mjs";

let ticks = 0;
const jobs = {
  work: (job) => note("done", job.data),
  echo: (job) => job.data,
  now: () => Date.now(),
  tick: () => ticks++,
  total: async (job) => Object.values(await job.getChildrenValues()).reduce((a, b) => a + b),
  flaky: (job) => (job.attemptsMade < 2 ? Promise.reject(new Error("fails on purpose")) : job.attemptsMade),
};

note("version BullMQ", version("bullmq"));
const queue = new Queue("jobs", { connection });
const events = new QueueEvents("jobs", { connection, lastEventId: "0" });
const flows = new FlowProducer({ connection });
const options = { connection, lockDuration: 10_000, stalledInterval: 5_000, maxStalledCount: 5 };
const workers = [1, 2].map(() => new Worker("jobs", async (job) => jobs[job.name](job), options));
[queue, events, flows, ...workers].forEach((each) => each.on("error", noteError));
const result = async (job) => (await job).waitUntilFinished(events, 60_000);

async function check(round) {
  assert.deepEqual(await result(queue.add("echo", { text: "grüß", list: [1.5] })), { text: "grüß", list: [1.5] });
  const due = Date.now() + 1000;
  assert.ok((await result(queue.add("now", {}, { delay: 1000 }))) >= due, "the delayed job has waited");
  assert.equal(await result(queue.add("flaky", {}, { attempts: 3, backoff: 100 })), 2);
  await assert.rejects(result(queue.add("flaky", {}, { attempts: 2 })), /fails on purpose/);
  const children = [1, 2, 3].map((data) => ({ name: "echo", queueName: "jobs", data }));
  assert.equal(await result((await flows.add({ name: "total", queueName: "jobs", children })).job), 6);

  ticks = 0;
  await queue.upsertJobScheduler("tick", { every: 300 });
  await waitFor("a repeated job", () => ticks >= 3);
  await queue.removeJobScheduler("tick");

  const idle = new Queue(round, { connection });
  await idle.addBulk([3, 1, 2, 1].map((data) => ({ name: "echo", data, opts: { priority: data, jobId: `j${data}` } })));
  assert.deepEqual((await idle.getPrioritized()).map((job) => job.data), [1, 2, 3]);
  await idle.obliterate();
  assert.equal(await idle.count(), 0);
  await idle.close();
}

await run(check, async (turn) => {
  // With an id a job is added once, though ioredis sends the command again after a lost connection.
  await queue.add("work", turn, { jobId: `turn-${turn}`, delay: turn % 5 === 0 ? 500 : 0 });
  note("accepted", turn);
});
