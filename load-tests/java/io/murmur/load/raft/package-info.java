/// Tests what `raft` and `paxos` namespaces promise, with real nodes that are killed, stopped and cut off: all
/// operations fit into one order, nothing acknowledged is lost, nothing is done twice, and clients of other nodes
/// hardly wait.
///
/// [RaftDrill] carries out one [Hit] after the other, while [RecordingClient]s send [RandomSteps] and keep their
/// history. [StageResult] judges it with [io.murmur.linear.LinearizabilityChecker]. Entry: [RaftFaults].
@NullMarked
package io.murmur.load.raft;

import org.jspecify.annotations.NullMarked;
