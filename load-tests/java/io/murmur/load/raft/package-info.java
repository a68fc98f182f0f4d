/// Tests the guarantees of `raft` and `paxos` namespaces on real nodes that are killed, paused and cut off
/// (`load-tests/run raft-faults`). All operations must be linearizable, no acknowledged write may be lost, no write
/// may be applied twice, and clients of other nodes may wait only briefly.
///
/// Start reading at [RaftFaults]. [RaftDrill] injects one [NodeFault] after another, while [RecordingClient]s send
/// [RandomSteps] and record their history. [StageResult] checks the history with
/// [io.murmur.lab.linear.LinearizabilityChecker].
@NullMarked
package io.murmur.load.raft;

import org.jspecify.annotations.NullMarked;
