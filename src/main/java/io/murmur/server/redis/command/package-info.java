/// Commands and their handlers, independent of what a command does.
///
/// [io.murmur.server.redis.command.CommandRegistry] connects the facts of `commands.txt` with the handlers, and answers
/// invalid requests and those that the user of the connection may not send. The rules for that are in
/// `io.murmur.access.rules`, the commands about users in `server.redis.users`. The handlers are in `server.redis.data`,
/// `collection`, `sortedset`, `admin` and others beside them.
@NullMarked
package io.murmur.server.redis.command;

import org.jspecify.annotations.NullMarked;
