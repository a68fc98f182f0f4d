/// Records outages between nodes for operators: how long they lasted, what was written meanwhile, what was fetched
/// afterwards, which keys were written or decided on both sides, and when both nodes held the same data again.
///
/// [OutageLog] receives events, and keeps an [Outage] for each interruption. [OutageHistory] is what a data directory
/// stores of them. [ConflictOutcome] is the current state of a key that both sides had written. No protocol depends on
/// this package.
@NullMarked
package io.murmur.leaderless.outage;

import org.jspecify.annotations.NullMarked;
