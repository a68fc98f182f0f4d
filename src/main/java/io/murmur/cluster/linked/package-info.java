/// The rules of links between clusters: which clusters may be linked, and when a link may be used. The design is in
/// `src/docs/internals/links.md`.
///
/// A cluster describes itself in a [Greeting]. [LinkRules] judges greetings, and [LinkView] turns them into the state
/// that the protocols read. The data crosses in `leaderless.antientropy.link`.
@NullMarked
package io.murmur.cluster.linked;

import org.jspecify.annotations.NullMarked;
