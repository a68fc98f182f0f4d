// One step of load-tests/run redis-programs drain: drain.mjs STEP PORT PORT PORT
import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";
import { Queue, Worker } from "bullmq";

const JOBS_ON_DISK = 1000;
const JOBS_MAX = 20_000;
const [step, ...ports] = process.argv.slice(2);
const connections = ports.map((port) => ({ host: "127.0.0.1", port: Number(port), maxRetriesPerRequest: null }));
const openQueues = (prefix) => connections.map((connection) => new Queue("jobs", { connection, prefix }));

// Some jobs are delayed, have a priority, or fail once, so that all of the workers' scripts run.
function add(queues, number) {
  const options = [{ delay: 200 }, { priority: 3 }, { attempts: 2, backoff: 50 }, { attempts: 2 }][number % 20];
  return queues[number % queues.length].add("work", { number, text: "x".repeat(1000) }, options);
}

// Adds jobs in rounds, until there are enough or a whole round gets this error. Returns the accepted numbers.
async function fill(queues, count, refusal) {
  const accepted = new Set();
  for (let first = 0; first < count; first += 20) {
    const before = accepted.size;
    await Promise.all(
      Array.from({ length: 20 }, (_, offset) =>
        add(queues, first + offset).then(
          () => accepted.add(first + offset),
          (error) => assert.match(error.message, refusal),
        ),
      ),
    );
    if (accepted.size === before) break;
  }
  return accepted;
}

async function waitFor(what, condition) {
  const deadline = Date.now() + 120_000;
  while (!(await condition())) {
    assert.ok(Date.now() < deadline, `timed out: ${what}`);
    await delay(50);
  }
}

// Starts a worker at each node, and waits until the jobs are done. Every attempt to add a job must get the refusal.
async function drain(prefix, queues, jobs, refusal) {
  const done = [];
  const errors = [];
  async function work(job) {
    if (job.opts.attempts === 2 && job.attemptsMade === 0) throw new Error("fails on purpose");
    if (job.data.number % 10 === 0) await job.updateProgress(50);
    // This job outlasts its lock unless the worker renews it, and is seen by the check for stalled jobs.
    if (job.data.number === 7) await delay(8000);
    done.push(job.data.number);
  }
  const options = { prefix, concurrency: 8, lockDuration: 6000, stalledInterval: 1000 };
  const workers = connections.map((connection) => new Worker("jobs", work, { connection, ...options }));
  workers.forEach((worker) => worker.on("error", (error) => errors.push(error.message)));

  let refused = 0;
  await waitFor("all jobs are done", async () => {
    await assert.rejects(add(queues, JOBS_MAX + refused++), refusal);
    assert.deepEqual(errors, []);
    assert.deepEqual((await queues[0].getFailed(0, 0)).map((job) => job.failedReason), []);
    return (await queues[0].getCompletedCount()) >= jobs.size;
  });
  await Promise.all(workers.map((worker) => worker.close()));
  assert.deepEqual(done.sort(), [...jobs].sort(), "each accepted job has run once");
  assert.equal(await queues[0].getJobCountByTypes("waiting", "active", "delayed", "prioritized"), 0);
  console.log(`passed  ${step}: ${jobs.size} jobs drained, ${refused} further jobs refused`);
}

const queues = openQueues(step === "full-namespace" ? "limited" : "bull");
if (step === "full-namespace") {
  const jobs = await fill(queues, JOBS_MAX, /^OOM command not allowed/);
  assert.ok(jobs.size > 1000 && jobs.size < 2100, `2 MiB have taken ${jobs.size} jobs of 1 KB`);
  // BullMQ keeps completed jobs by default, so the namespace stays full until they are removed.
  await drain("limited", queues, jobs, /OOM command not allowed/);
  await queues[0].clean(0, 0, "completed");
  await waitFor("jobs are accepted again", () => add(queues, 5).catch(() => false));
} else if (step === "fill") {
  assert.equal((await fill(queues, JOBS_ON_DISK, /^$/)).size, JOBS_ON_DISK);
} else {
  await drain("bull", queues, new Set(Array(JOBS_ON_DISK).keys()), /DISKFULL/);
}
await Promise.all(queues.map((queue) => queue.close()));
