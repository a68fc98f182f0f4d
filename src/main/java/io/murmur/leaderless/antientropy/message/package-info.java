/// The messages by which nodes find and fetch the differences of their replicas. Immutable values.
@NullMarked
package io.murmur.leaderless.antientropy.message;

import org.jspecify.annotations.NullMarked;
