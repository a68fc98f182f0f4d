/// Causal sessions: whichever node a client uses, it never reads data older than what it has already seen.
///
/// The server records what a client has seen, and adds it to the client's operations. Coordinators and replicas do the
/// rest (`leaderless.operation`). Entry classes: [io.murmur.server.redis.causal.CausalSession],
/// [io.murmur.server.redis.causal.SessionToken].
///
/// Source: Terry et al., "Session Guarantees for Weakly Consistent Replicated Data" (1994).
@NullMarked
package io.murmur.server.redis.causal;

import org.jspecify.annotations.NullMarked;
