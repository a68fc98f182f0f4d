/// Tests the start scripts, but not the programs that they start.
///
/// [LauncherTest] runs `bin/murmur` with fake `java` and `mvn` commands. [LoadTestLauncherTest] runs `load-tests/run`.
@NullMarked
package io.murmur.rules.launcher;

import org.jspecify.annotations.NullMarked;
