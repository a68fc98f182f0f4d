/// Tests of a group's replicas and callers. Each test runs one schedule of messages and syncs.
@NullMarked
package io.murmur.consensus.group;

import org.jspecify.annotations.NullMarked;
