/// Tests of the Raft log. Each test runs one schedule of messages and syncs.
@NullMarked
package io.murmur.consensus.raft;

import org.jspecify.annotations.NullMarked;
