package io.murmur.client.commands;

import io.murmur.client.reply.Reply;

/// Executes commands. All methods for data types are built on [#call].
public interface CommandSender {
    /// Executes any command, such as `call("OBJECT", "ENCODING", "scores")`.
    ///
    /// @param words the command's name and arguments, each a string, a byte array, a number or a UUID
    Reply call(Object... words);
}
