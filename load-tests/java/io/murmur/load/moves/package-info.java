/// Lets nodes join, leave and be replaced under load, with a network partition in the middle of a plan. Checks that
/// nothing acknowledged is lost, and measures what clients feel and how fast replicas move.
///
/// Entry: [MovesTest] (`load-tests/run membership-changes`). [MovesDrill] has the sequence, [Traffic] the clients and
/// their judgement.
///
/// In each namespace, six clients set, delete and read, and six increment counters. They fail over to the next node.
/// The stages `4 is killed` and `4 starts` come before the plan resumes, so their p99 is not checked.
@NullMarked
package io.murmur.load.moves;

import org.jspecify.annotations.NullMarked;
