/// Requests to replicas, and their replies. Immutable values that nodes send to each other.
@NullMarked
package io.murmur.leaderless.replica.message;

import org.jspecify.annotations.NullMarked;
