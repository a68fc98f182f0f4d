/// The requests to replicas ([ReplicaRequest]) and their replies ([ReplicaReply]). They are immutable values that
/// nodes send to each other.
@NullMarked
package io.murmur.leaderless.replica.message;

import org.jspecify.annotations.NullMarked;
