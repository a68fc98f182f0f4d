/// The rules of links between clusters: which clusters may be linked, and when a link may be used. The design is in
/// `src/docs/internals/links.md`.
///
/// A cluster describes itself in a [Greeting]. [LinkRules] judges greetings. Each process also sends a
/// [RegionHeartbeat], from which `RemoteNodes` decides whether to admit it. [LinkView] turns both into the state that
/// the protocols read, and into the [LinkHealth] that operators see. The data crosses in `leaderless.antientropy.link`.
///
/// `murmur rebuild-region` turns a region into an empty replacement of itself, and keeps its consensus data:
///
/// 1. [RebuildRules] checks the source, and `membership.epochs.RegionRebuilds` claims it. One epoch then gives the
///    region a new id for links, marks it as copying, and links it with the source and with the source's other
///    regions. Its former ids count as unlinked.
/// 2. Each node stores that epoch and restarts with an empty database and a new incarnation
///    (`membership.rejoin.RegionRenewal`, `storage.StoreRenewal`). A node that learns of it only after the first copy
///    is refilled like one that has lost its disk. `membership.peers.RebuildFence` isolates the nodes that have not
///    restarted yet.
/// 3. Each other region finds the new id at the address of its link, and replaces the link
///    ([LinkRules#isSuccessor]). Only that address counts, so a copy elsewhere cannot take the link over.
/// 4. The region takes its first copy from the source, like any new region. The events of the old incarnations stay in
///    the clocks, and their gaps become void as after a lost disk.
@NullMarked
package io.murmur.cluster.linked;

import org.jspecify.annotations.NullMarked;
