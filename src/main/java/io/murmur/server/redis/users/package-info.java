/// Implements the commands for logging in (`AUTH`, `HELLO`), and the `ACL` commands that list and change users.
///
/// Start reading at [UserCommands]. The package `io.murmur.server.redis.command` checks the permissions of a user for
/// each command.
@NullMarked
package io.murmur.server.redis.users;

import org.jspecify.annotations.NullMarked;
