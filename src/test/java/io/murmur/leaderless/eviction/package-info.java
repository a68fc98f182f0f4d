@NullMarked
package io.murmur.leaderless.eviction;

import org.jspecify.annotations.NullMarked;
