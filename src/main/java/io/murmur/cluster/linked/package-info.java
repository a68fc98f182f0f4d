/// The rules of links between clusters: which clusters may be linked, and when a link may be used. The design is in
/// `src/docs/internals/links.md`.
///
/// A cluster describes itself in a [Greeting]. [LinkRules] judges greetings. Each process also sends a
/// [RegionHeartbeat], from which `RemoteNodes` decides whether to admit it. [LinkView] turns both into the state that
/// the protocols read, and into the [LinkHealth] that operators see. The data crosses in `leaderless.antientropy.link`.
@NullMarked
package io.murmur.cluster.linked;

import org.jspecify.annotations.NullMarked;
