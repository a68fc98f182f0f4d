/// Commands on keys that a consensus group holds, and transactions.
///
/// [GroupRouter] finds the group of a command's keys. [GroupSender] sends the command there, where the engine executes
/// it. [GroupTransactions] does the same for `WATCH` and `EXEC`, and [GroupListing] for commands that go through all
/// keys. Nothing here knows what a command does, or which protocol a group runs.
@NullMarked
package io.murmur.server.redis.group;

import org.jspecify.annotations.NullMarked;
