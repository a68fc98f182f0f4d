/// Tests active replication with message transcripts that are easy to review.
///
/// Start at [TranscriptTest]. It runs the commands of each file in `src/test/resources/scenarios/active` on a
/// [TranscriptCluster], and compares the results with the file. The idea comes from `testdata` and `rafttest` in
/// etcd-io/raft.
@NullMarked
package io.murmur.leaderless.operation.transcript;

import org.jspecify.annotations.NullMarked;
