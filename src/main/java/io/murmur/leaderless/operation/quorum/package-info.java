/// Quorums: how many replicas a request needs, which have answered, and what to send to the others.
@NullMarked
package io.murmur.leaderless.operation.quorum;

import org.jspecify.annotations.NullMarked;
