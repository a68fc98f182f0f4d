/// The meaning of leaderless commands as an executable specification, and the runs that compare a simulated cluster
/// with it.
///
/// | guarantee | specification | run |
/// |---|---|---|
/// | G11: commands that do not overlap behave as on one Redis | [SequentialKey] | [SequentialRun] |
/// | G12: `TTL` tells the truth | [TruthfulExpiry] | [PartitionRun], [OverlapRun] |
/// | G13: counts are conserved | [ConservedCounts] | [OverlapRun] |
/// | G14: expiry is no delete, and the table of concurrent commands | [ConcurrentKey] | [PartitionRun] |
///
/// The specification uses only the engine and what clients see. It shares no code with `leaderless`.
@NullMarked
package io.murmur.sim.spec;

import org.jspecify.annotations.NullMarked;
