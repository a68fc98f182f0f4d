/// Tests of the engine on leaderless keys, and their fixtures.
@NullMarked
package io.murmur.leaderless.execution;

import org.jspecify.annotations.NullMarked;
