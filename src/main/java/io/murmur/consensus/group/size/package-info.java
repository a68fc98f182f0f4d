/// The sizes of a Raft group, and the eviction of its keys. See `src/docs/internals/size-limits.md`.
///
/// The leader keeps the sizes of the limited databases in a hidden row ([SizeCounter]), and evicts ([Evictions]). Every
/// replica reports that row to its node ([SizeReports]).
@NullMarked
package io.murmur.consensus.group.size;

import org.jspecify.annotations.NullMarked;
