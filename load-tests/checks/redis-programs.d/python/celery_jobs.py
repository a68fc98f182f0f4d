"""Celery with Redis as broker and result backend: this process enqueues, and `celery worker` runs the jobs."""

import time

import celery
import kombu.exceptions
import redis
from evidence import URL, expect, note, run, supervise

app = celery.Celery("celery_jobs", broker=URL, backend=URL)
app.conf.update(task_acks_late=True, broker_transport_options={"visibility_timeout": 20})
if celery.VERSION < (5, 5):
    # Even with Redis, such a worker may stop taking tasks after a reconnect. It therefore exits and is restarted.
    app.conf.broker_connection_retry = False


@app.task(ignore_result=True)
def work(name):
    note("done", name)


@app.task
def total(numbers):
    return sum(numbers)


@app.task
def now():
    return time.time()


@app.task(bind=True, max_retries=2)
def flaky(self, failures):
    if self.request.retries < failures:
        raise self.retry(exc=ValueError("fails on purpose"), countdown=0.2)
    return self.request.retries


def check(_round):
    expect("a result", 5, total.delay([2, 3]).get(60))
    due = time.time() + 1
    expect("the delayed task has waited", True, now.apply_async(countdown=1).get(60) >= due)
    expect("retries", 2, flaky.delay(2).get(60))
    expect("a failure", ValueError, type(flaky.delay(3).get(60, propagate=False)))
    expect("a chord", 90, celery.chord(total.s([i, i]) for i in range(10))(total.s()).get(60))
    expect("workers that answer a broadcast", 1, len(app.control.ping(timeout=30, limit=1)))


def take_turn(turn):
    name = f"job-{turn}"
    work.delay(name)
    note("accepted", name)


def main():
    note("version Celery", celery.__version__)
    supervise("-m", "celery", "--app", "celery_jobs", "worker", "--concurrency", "2")
    run(check, take_turn, (redis.RedisError, kombu.exceptions.OperationalError))
