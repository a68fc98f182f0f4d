/// Tests of the packaged program. They use real processes on this machine and real clients, and they kill processes.
///
/// The tests run after the jar is built (`mvn verify`). They start nodes through `bin/murmur` on free loopback ports,
/// and stop every process that they start.
@NullMarked
package io.murmur.it;

import org.jspecify.annotations.NullMarked;
