/// Replicas of a group and callers, one schedule for each test.
@NullMarked
package io.murmur.consensus.group;

import org.jspecify.annotations.NullMarked;
