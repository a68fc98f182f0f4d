// Generated from ../CommandSender.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.reply.Reply;
import java.util.concurrent.CompletableFuture;

/// Executes commands. All methods for data types are built on [#call].
public interface AsyncCommandSender {
    /// Executes any command, such as `call("OBJECT", "ENCODING", "scores")`.
    ///
    /// @param words the command's name and arguments, each a string, a byte array, a number or a UUID
    CompletableFuture<Reply> call(Object... words);
}
