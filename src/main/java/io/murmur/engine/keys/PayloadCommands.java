package io.murmur.engine.keys;

import io.murmur.bytes.BytesReader;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpLimits;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.engine.collection.Ranks;
import io.murmur.engine.hash.Hash;
import io.murmur.engine.hash.HashPayload;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Content.Head;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.set.Members;
import io.murmur.engine.sortedset.Ranking;
import io.murmur.engine.stream.StreamPayload;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Function;

/// Implements `DUMP` and `RESTORE`, with the payload format of Redis.
final class PayloadCommands {
    private PayloadCommands() {}

    static Reply dump(Invocation call, Function<Content, byte[]> writer) {
        Item item = call.keys().find(call.key(1));
        if (item == null) {
            return Replies.NULL;
        }
        return Reply.bulk(writer.apply(
                item.content() instanceof Head(var type, _)
                        ? contentOf(call, type)
                        : new Content.Text(item.content().value())));
    }

    private static Content contentOf(Invocation call, CollectionType type) {
        Elements elements = Elements.of(call.keys(), call.key(1), type);
        SequencedMap<Value, Value> held = new LinkedHashMap<>();
        return switch (type) {
            case STRING -> new Content.Text(Objects.requireNonNull(call.text(call.key(1))));
            case STREAM -> StreamPayload.contentOf(call.keys(), elements);
            case LIST ->
                new Content.Items(elements.slice(0, elements.size()).stream()
                        .map(one -> Value.ofOwned(one.value()))
                        .toList());
            case HASH -> HashPayload.contentOf(new Hash(call.keys(), elements));
            case SET -> {
                new Members(elements).all().forEach(one -> held.put(Value.ofOwned(one), Value.EMPTY));
                yield new Content.Elements(KeyType.SET, held);
            }
            case SORTED_SET -> {
                Ranking ranking = new Ranking(elements);
                ranking.slice(new Ranks(0, ranking.size()))
                        .forEach(one -> held.put(one.member(), DumpReader.score(one.score())));
                yield new Content.Elements(KeyType.SORTED_SET, held);
            }
        };
    }

    static Reply restore(Invocation call) {
        Workspace keys = call.keys();
        Key key = call.key(1);
        RestoreOptions options = RestoreOptions.of(call.request());
        if (options.hasBothEvictionOptions()) {
            throw Invocation.syntaxError();
        } else if (!options.replaces() && keys.has(key)) {
            throw new CommandError("BUSYKEY", "Target key name already exists.");
        }
        long expiresAt = options.expiryOf(call.request(), keys.wallMillis(), Item.NEVER);
        int bytesMax = Math.clamp(keys.gatherableBytes(), 0, Integer.MAX_VALUE);
        Content content = DumpReader.readAnyType(
                call.request().at(3), new DumpLimits(bytesMax, bytesMax / Workspace.OVERHEAD_BYTES));
        Runnable store = prepare(call, content);
        if (Math.min(expiresAt, HashPayload.lastExpiryOf(content)) <= keys.wallMillis()) {
            // The restored key would already have expired, so only the old value is removed.
            call.delete(key);
        } else {
            keys.delete(key);
            store.run();
            keys.setExpiry(key, expiresAt);
            keys.emitEvent(Notice.GENERIC, "restore", key);
        }
        return Replies.OK;
    }

    /// Builds the value, and returns an action that stores it. All steps that can fail happen here, before anything
    /// is changed.
    private static Runnable prepare(Invocation call, Content content) {
        return switch (content) {
            case Content.Text(var value) -> {
                call.checkStringLength(value.length());
                yield () -> StoredString.put(call.keys(), call.key(1), value.bytes(), Item.NEVER);
            }
            case Content.Items(var items) -> {
                Elements list = empty(call, CollectionType.LIST);
                items.forEach(item -> list.insert(list.size(), item.bytes()));
                yield list::save;
            }
            case Content.Elements(var type, var held)
            when type == KeyType.HASH -> HashPayload.prepare(call, held, Collections.emptyMap());
            case Content.ExpiringHash(var held, var expiresAt) -> HashPayload.prepare(call, held, expiresAt);
            case Content.Elements(var type, var held) -> filled(call, type, held)::save;
            case StreamContent stream -> StreamPayload.prepare(call.keys(), empty(call, CollectionType.STREAM), stream);
            case Content.Unsupported(var what) ->
                throw new CommandError("NOTSUPPORTED", "the payload holds " + what + ", which Murmur does not keep");
        };
    }

    private static Elements empty(Invocation call, CollectionType type) {
        return Elements.replacing(call.keys(), call.key(1), type);
    }

    private static Elements filled(Invocation call, KeyType type, SequencedMap<Value, Value> held) {
        if (type == KeyType.SET) {
            Members set = new Members(empty(call, CollectionType.SET));
            held.keySet().forEach(member -> set.add(member.bytes()));
            return set.elements();
        }
        Ranking ranking = new Ranking(empty(call, CollectionType.SORTED_SET));
        held.forEach((member, score) ->
                ranking.put(member.bytes(), Double.longBitsToDouble(new BytesReader(score.bytes()).i64())));
        return ranking.elements();
    }
}
