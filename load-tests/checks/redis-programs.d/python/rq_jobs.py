"""RQ: this process enqueues, and `rq worker` runs the jobs."""

from datetime import timedelta

import redis
import rq
from evidence import URL, expect, note, noted, run, supervise, wait_for
from rq.scheduler import RQScheduler

queue = rq.Queue(connection=redis.Redis.from_url(URL))


def flaky(name, failures):
    note("tried", name)
    if noted("tried", name) <= failures:
        raise ValueError("fails on purpose")
    return noted("tried", name)


def schedule():
    """Instead of --with-scheduler, which replaces a scheduler that has lost its connection only after ten minutes."""
    scheduler = RQScheduler([queue], queue.connection)
    wait_for("the lock of the last scheduler to expire, within 61 s", scheduler.acquire_locks)
    scheduler.work()


def result(job):
    wait_for(job.description, lambda: job.is_finished)
    return job.latest_result().return_value


def check(round):
    expect("a result", 5, result(queue.enqueue(sum, [2, 3])))
    delayed = queue.enqueue_in(timedelta(seconds=2), note, "delayed", round)
    dependent = queue.enqueue(noted, "delayed", round, depends_on=delayed)
    expect("runs of the delayed job before the one that depends on it", 1, result(dependent))
    expect("attempts", 3, result(queue.enqueue(flaky, f"flaky-{round}", 2, retry=rq.Retry(max=2))))
    failed = queue.enqueue(flaky, f"failed-{round}", 1)
    wait_for("the failed job", lambda: failed in queue.failed_job_registry)
    queue.failed_job_registry.requeue(failed.id)
    expect("attempts of the requeued job", 2, result(failed))
    expect("a worker is registered", True, rq.Worker.count(queue=queue) > 0)


def take_turn(turn):
    name = f"job-{turn}"
    queue.enqueue(note, "done", name, job_id=name, retry=rq.Retry(max=3))
    note("accepted", name)


def main():
    note("version RQ", rq.VERSION)
    supervise("-c", "from rq.cli import main; main()", "worker", "--url", URL)
    supervise("-c", "import rq_jobs; rq_jobs.schedule()")
    # The worker forks for each job, so it takes fewer than the others.
    run(check, take_turn, redis.RedisError, pause=0.25)
