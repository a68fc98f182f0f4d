/// Tests the checks that are made on messages before they reach a state machine.
@NullMarked
package io.murmur.leaderless.operation.message;

import org.jspecify.annotations.NullMarked;
