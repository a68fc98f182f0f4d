/// Small models of deleted keys and lost data. The tests visit every reachable state.
@NullMarked
package io.murmur.leaderless.replica.model;

import org.jspecify.annotations.NullMarked;
