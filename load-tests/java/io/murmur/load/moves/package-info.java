/// Adds, removes and replaces nodes under load, with a network partition in the middle of a plan (`load-tests/run
/// membership-changes`). Checks that no acknowledged write is lost, and measures client latency and how fast replicas
/// move.
///
/// Start reading at [MovesTest]. [MovesDrill] runs the stages, and [Traffic] runs the clients and checks their
/// results.
///
/// In each namespace, six clients set, delete and read, and six increment counters. They fail over to the next node.
/// The stages `4 is killed` and `4 starts` come before the plan resumes, so their p99 is not checked.
@NullMarked
package io.murmur.load.moves;

import org.jspecify.annotations.NullMarked;
