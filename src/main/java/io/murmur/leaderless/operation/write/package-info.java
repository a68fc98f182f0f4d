/// The phases of a write, each with its own state. `leaderless.operation.WriteMachine` decides which phase follows.
@NullMarked
package io.murmur.leaderless.operation.write;

import org.jspecify.annotations.NullMarked;
