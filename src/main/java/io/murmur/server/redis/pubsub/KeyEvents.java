package io.murmur.server.redis.pubsub;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.machine.Key;
import io.murmur.pubsub.Broker;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Locale;

/// Publishes the keyspace events of commands in leaderless (`active` and `passive`) namespaces. The node that
/// received the command publishes them.
public final class KeyEvents {

    private final Broker broker;

    public KeyEvents(Broker broker) {
        this.broker = broker;
    }

    /// Publishes the events for one acknowledged write of a command.
    public void written(Request request, ClientOperation.Put put, Outcome.Written outcome) {
        if (!broker.events().publishesAny()) {
            return;
        }
        Key key = put.key();
        boolean hasChanged = outcome.number() > 0;
        // The letter is the event class of `notify-keyspace-events`: $ string, h hash, s set, z sorted set, g
        // generic.
        switch (nameOf(request)) {
            case "incr", "decr", "incrby", "decrby" -> broker.keyEvent('$', "incrby", key);
            case "hset", "hmset" -> broker.keyEvent('h', "hset", key);
            case "hincrby" -> broker.keyEvent('h', "hincrby", key);
            case "hdel" -> publishIf(hasChanged, 'h', "hdel", key);
            case "sadd" -> publishIf(hasChanged, 's', "sadd", key);
            case "srem" -> publishIf(hasChanged, 's', "srem", key);
            case "zadd", "zincrby" ->
                broker.keyEvent('z', put.mutation() instanceof AddToElement ? "zincr" : "zadd", key);
            case "zrem" -> publishIf(hasChanged, 'z', "zrem", key);
            case "pfadd" -> publishIf(hasChanged, '$', "pfadd", key);
            case "pfmerge" -> broker.keyEvent('$', "pfadd", key);
            case "flushall", "flushdb", "persist", "rename", "move", "copy", "restore", "restore-asking" -> {
                // A flush has no events. The other commands may write several times, or write without any effect.
                // Their events are published with their reply, in onAnswered().
            }
            default -> wholeKeyWritten(key, put.mutation(), outcome.existed());
        }
    }

    private void wholeKeyWritten(Key key, Mutation mutation, boolean existed) {
        switch (mutation) {
            case Mutation.Set(_, long end) -> {
                broker.keyEvent('$', "set", key);
                publishIf(end > 0, 'g', "expire", key);
            }
            case Mutation.Delete() -> publishIf(existed, 'g', "del", key);
            case Mutation.Expire(long end) ->
                publishIf(existed, 'g', end == Lifetime.ENDLESS ? "persist" : "expire", key);
            case TypeChange _ -> {}
        }
    }

    /// Publishes the events of `RENAME`, `MOVE`, `PERSIST`, `COPY` and `RESTORE`. Called when a command that has
    /// written gets a reply that is not an error.
    ///
    /// @param first the key of the command's first write, which is the target if the command copies or moves a key
    /// @param last the key of the command's last write, which is the source if the command moves a key
    public void answered(Request request, Reply reply, Key first, Key last) {
        if (!broker.wantsEvents('g')) {
            return;
        }
        String name = nameOf(request);
        switch (name) {
            case "rename", "move" -> {
                broker.keyEvent('g', name + "_from", last);
                broker.keyEvent('g', name + "_to", first);
            }
            case "persist" -> publishIf(!reply.equals(Replies.ZERO), 'g', name, first);
            case "copy" -> broker.keyEvent('g', "copy_to", first);
            case "restore", "restore-asking" -> broker.keyEvent('g', "restore", first);
            default -> {}
        }
    }

    private void publishIf(boolean hasHappened, char kind, String event, Key key) {
        if (hasHappened) {
            broker.keyEvent(kind, event, key);
        }
    }

    private static String nameOf(Request request) {
        // KV.DELAYS wraps another command, whose name is its first argument.
        return request.text(request.is(0, "KV.DELAYS") ? 1 : 0).toLowerCase(Locale.ROOT);
    }
}
