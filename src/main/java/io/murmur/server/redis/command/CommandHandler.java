package io.murmur.server.redis.command;

import io.murmur.access.rules.User;
import io.murmur.resp.Reply;

/// Executes one command. For invalid arguments, a handler may throw [io.murmur.resp.CommandError], whose message
/// becomes the error reply.
@FunctionalInterface
public interface CommandHandler {

    void handle(Call call);

    /// Returns whether a connection may pass consecutive requests for this handler in one call, see [Call#requests].
    default boolean takesBursts() {
        return false;
    }

    /// Returns the handler for a request that has been chosen to run alone on its connection. Only that handler may
    /// wait for something before it submits an operation. Later commands could otherwise overtake it.
    default CommandHandler whenAlone() {
        return this;
    }

    /// Wraps a handler so that only users with access to all keys can execute it.
    static CommandHandler needingAllKeys(Reply refusal, CommandHandler handler) {
        return call -> {
            User user = call.session().restrictedUser();
            if (user == null || user.mayUseAllKeys()) {
                handler.handle(call);
            } else {
                call.answer(refusal);
            }
        };
    }
}
