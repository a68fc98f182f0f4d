/// Dispatches commands to their handlers. This package does not know what any command does.
///
/// [io.murmur.server.redis.command.CommandRegistry] connects the rows of `commands.txt` with the handlers. It rejects
/// invalid requests, and requests that the connection's user may not send. A handler sees its command as a
/// [io.murmur.server.redis.command.Call].
///
/// The handlers are in the neighbouring packages, such as `data`, `collection`, `sortedset` and `admin`. The
/// permission rules are in `io.murmur.access.rules`, and the commands that manage users are in `server.redis.users`.
@NullMarked
package io.murmur.server.redis.command;

import org.jspecify.annotations.NullMarked;
