/// The persistent state of a node's bootstrap: its phase, the proposal that it voted for, and the cluster that it
/// belongs to.
///
/// Start with [BootstrapRecord]. The encoding is specified in `src/main/java/io/murmur/cluster/FORMATS.md`, "Bootstrap
/// record". The package `cluster.bootstrap` decides when the phase changes.
///
/// Invariants:
///
/// - The phase only moves forward: from blank through voted or proposed to member, or from blank or proposed through
///   barred to member.
/// - A data directory votes for at most one proposal in its lifetime.
@NullMarked
package io.murmur.cluster.bootstrap.durable;

import org.jspecify.annotations.NullMarked;
