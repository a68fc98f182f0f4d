package io.murmur.engine.keyspace;

import io.murmur.resp.Reply;

/// Carries out one command. For arguments that are not valid it throws [io.murmur.resp.CommandError] with the text
/// of the error, before it changes anything.
@FunctionalInterface
public interface Command {

    Reply run(Invocation call);
}
