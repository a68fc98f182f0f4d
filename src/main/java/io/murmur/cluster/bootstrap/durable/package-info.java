/// What a node keeps of the bootstrap of its cluster: its standing, the proposal it voted for, the cluster it
/// is in.
///
/// Bytes: `src/docs/formats.md`, "Bootstrap record". Invariants: a standing moves forward only (blank, voted or
/// proposed, member; blank or proposed, barred, member); a data directory votes for one proposal in its life. Entry
/// class: [BootstrapRecord]. What is not here: when a standing changes (`cluster.bootstrap`).
@NullMarked
package io.murmur.cluster.bootstrap.durable;

import org.jspecify.annotations.NullMarked;
