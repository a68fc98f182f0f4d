package io.murmur.server.redis.command;

/// Executes one command. For invalid arguments, a handler may throw [io.murmur.resp.CommandError], whose message
/// becomes the error reply.
@FunctionalInterface
public interface CommandHandler {

    void handle(Call call);
}
