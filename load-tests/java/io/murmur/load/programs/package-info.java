/// Runs the programs of `load-tests/checks/redis-programs.d` with their real libraries while nodes are killed.
///
/// [Programs] is the command. Each program logs its actions as *notes* in a file. [Evidence] checks that file without
/// asking the server.
///
/// In leaderless namespaces, the [LeaderlessDrill] tells the programs what to write, and compares what they read with
/// a [StoreLedger].
@NullMarked
package io.murmur.load.programs;

import org.jspecify.annotations.NullMarked;
