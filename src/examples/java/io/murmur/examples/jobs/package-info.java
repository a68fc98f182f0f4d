/// A producer and a worker of a job queue. `src/docs/develop/job-queue.md` shows how to run them.
@NullMarked
package io.murmur.examples.jobs;

import org.jspecify.annotations.NullMarked;
