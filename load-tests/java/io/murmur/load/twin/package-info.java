/// Sends the same random commands to leaderless keys and to a real Redis, and compares the replies. The commands never
/// overlap, so both must agree whatever faults came before. `load-tests/run faults sequential` adds the faults.
///
/// [RandomCommands] chooses the commands, [TwinClient] sends them and compares, and [ReplyTexts] removes the documented
/// differences.
@NullMarked
package io.murmur.load.twin;

import org.jspecify.annotations.NullMarked;
