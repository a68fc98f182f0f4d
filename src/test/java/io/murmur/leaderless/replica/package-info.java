/// Tests of key listings: pages of the index of one replica, and their merge.
@NullMarked
package io.murmur.leaderless.replica;

import org.jspecify.annotations.NullMarked;
