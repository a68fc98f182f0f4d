/// Checks that the cost of a command is proportional to its work, and shows how the command affects the latency of
/// another client (`load-tests/run large-commands`).
///
/// Each [Item] runs at two sizes on one `raft` cluster. [Trial] measures its steps, and [CostTable] compares them.
/// Start reading at [Cost].
@NullMarked
package io.murmur.load.cost;

import org.jspecify.annotations.NullMarked;
