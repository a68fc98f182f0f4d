package io.murmur.server.redis.pubsub;

import io.murmur.engine.keyspace.Notice;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.machine.Key;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.pubsub.Topic;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Locale;

/// Publishes the keyspace events of commands in leaderless (`active` and `passive`) namespaces. The node that
/// received the command publishes them.
public final class KeyEvents {

    /// The letters of the classes of keyspace events that the engine can publish for leaderless keys.
    private static final String EVENT_CLASSES = "g$lhszn";

    private final Broker broker;
    private final boolean isSilent;

    public KeyEvents(Broker broker) {
        this(broker, false);
    }

    private KeyEvents(Broker broker, boolean isSilent) {
        this.broker = broker;
        this.isSilent = isSilent;
    }

    /// Returns an instance that publishes nothing, for writes that clients cannot see.
    public KeyEvents silenced() {
        return new KeyEvents(broker, true);
    }

    /// Publishes the events for one acknowledged write of a command.
    public void onWritten(Request request, ClientOperation.Put put, Outcome.Written outcome) {
        if (isSilent || !broker.events().publishesAny()) {
            return;
        }
        Key key = put.key();
        boolean hasChanged = outcome.number() > 0;
        // The letter is the event class of `notify-keyspace-events`: $ string, h hash, s set, z sorted set, g
        // generic.
        switch (commandName(request)) {
            case "incr", "decr", "incrby", "decrby" -> broker.publishKeyEvent('$', "incrby", key);
            case "hset", "hmset" -> broker.publishKeyEvent('h', "hset", key);
            case "hincrby" -> broker.publishKeyEvent('h', "hincrby", key);
            case "hdel" -> publishIf(hasChanged, 'h', "hdel", key);
            case "sadd" -> publishIf(hasChanged, 's', "sadd", key);
            case "srem" -> publishIf(hasChanged, 's', "srem", key);
            case "zadd", "zincrby" ->
                broker.publishKeyEvent('z', put.mutation() instanceof AddToElement ? "zincr" : "zadd", key);
            case "zrem" -> publishIf(hasChanged, 'z', "zrem", key);
            case "pfadd" -> publishIf(hasChanged, '$', "pfadd", key);
            case "pfmerge" -> broker.publishKeyEvent('$', "pfadd", key);
            case "flushall", "flushdb", "persist", "rename", "move", "copy", "restore", "restore-asking" -> {
                // A flush has no events. The other commands may write several times, or write without any effect.
                // Their events are published with their reply, in onAnswered().
            }
            default -> publishWholeKeyWrite(key, put.mutation(), outcome.existed());
        }
    }

    private void publishWholeKeyWrite(Key key, Mutation mutation, boolean existed) {
        switch (mutation) {
            case Mutation.Set(_, long expiry) -> {
                broker.publishKeyEvent('$', "set", key);
                publishIf(expiry > 0, 'g', "expire", key);
            }
            case Mutation.Delete() -> publishIf(existed, 'g', "del", key);
            case Mutation.Expire(long expiry) ->
                publishIf(existed, 'g', expiry == Lifetime.ENDLESS ? "persist" : "expire", key);
            case TypeChange _, WriteContent _, Mutation.Recorded _ -> {}
        }
    }

    /// Publishes the events of `RENAME`, `MOVE`, `PERSIST`, `COPY` and `RESTORE`. Called when a command that has
    /// written gets a reply that is not an error.
    ///
    /// @param firstKey the key of the command's first write, which is the target if the command copies or moves a
    ///     key
    /// @param lastKey the key of the command's last write, which is the source if the command moves a key
    public void onAnswered(Request request, Reply reply, Key firstKey, Key lastKey) {
        if (isSilent || !broker.wantsEvents('g')) {
            return;
        }
        String name = commandName(request);
        switch (name) {
            case "rename", "move" -> {
                broker.publishKeyEvent('g', name + "_from", lastKey);
                broker.publishKeyEvent('g', name + "_to", firstKey);
            }
            case "persist" -> publishIf(!reply.equals(Replies.ZERO), 'g', name, firstKey);
            case "copy" -> broker.publishKeyEvent('g', "copy_to", firstKey);
            case "restore", "restore-asking" -> broker.publishKeyEvent('g', "restore", firstKey);
            default -> {}
        }
    }

    public boolean wantsEvents(char eventClass) {
        return broker.wantsEvents(eventClass);
    }

    /// Returns the letters of the engine's event classes that are switched on.
    public String wantedClasses() {
        StringBuilder wanted = new StringBuilder();
        EVENT_CLASSES.chars().filter(letter -> wantsEvents((char) letter)).forEach(wanted::appendCodePoint);
        return wanted.toString();
    }

    /// Publishes the keyspace events and messages of a command that the engine has executed.
    public void publish(List<Notice> notices) {
        if (isSilent) {
            return;
        }
        for (Notice notice : notices) {
            switch (notice) {
                case Notice.KeyEvent(var kind, var event, var key) -> broker.publishKeyEvent(kind, event, key);
                case Notice.Published(var channel, var payload, var isSharded) -> {
                    var _ = broker.publish(
                            new Topic(isSharded ? Topic.Kind.SHARD_CHANNEL : Topic.Kind.CHANNEL, channel),
                            payload.bytes());
                }
            }
        }
    }

    private void publishIf(boolean condition, char eventClass, String event, Key key) {
        if (condition) {
            broker.publishKeyEvent(eventClass, event, key);
        }
    }

    private static String commandName(Request request) {
        // KV.DELAYS wraps another command, whose name is its first argument.
        return request.text(request.is(0, "KV.DELAYS") ? 1 : 0).toLowerCase(Locale.ROOT);
    }
}
