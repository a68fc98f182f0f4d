package io.murmur.engine.keyspace;

import io.murmur.resp.Reply;

/// The implementation of one command. If the arguments are invalid, it throws [io.murmur.resp.CommandError] before it
/// changes anything.
@FunctionalInterface
public interface Command {

    Reply run(Invocation call);
}
