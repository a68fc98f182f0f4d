/// The phases of the fast route of a write ([WritePhase]), each with its own state. Most writes need only
/// [Replication]. `leaderless.operation.WriteMachine` chooses the next phase, and explains when the other phases are
/// needed.
@NullMarked
package io.murmur.leaderless.operation.write;

import org.jspecify.annotations.NullMarked;
