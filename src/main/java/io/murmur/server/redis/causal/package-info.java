/// Causal sessions for leaderless namespaces. Within a session, a client never reads data that is older than data it
/// has already seen, whichever node it uses.
///
/// The server records the events that a client has seen in a [io.murmur.server.redis.causal.CausalSession], and
/// attaches them to the client's operations. Coordinators and replicas enforce the guarantee
/// (`leaderless.operation`). A [io.murmur.server.redis.causal.SessionToken] moves a session to another connection.
/// This package also records the writes that `WAIT` waits for.
///
/// Source: Terry et al., "Session Guarantees for Weakly Consistent Replicated Data" (1994).
@NullMarked
package io.murmur.server.redis.causal;

import org.jspecify.annotations.NullMarked;
