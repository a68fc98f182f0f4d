package io.murmur.engine.keys;

import io.murmur.bytes.BytesReader;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpLimits;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.engine.hash.HashPayload;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.LockText;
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
import java.util.SequencedMap;
import java.util.function.Function;

/// Implements `DUMP` and `RESTORE`, with the payload format of Redis.
final class PayloadCommands {
    private PayloadCommands() {}

    static Reply dump(Invocation call, Function<Content, byte[]> writer) {
        Content content = Contents.of(call.workspace(), call.key(1), call.valueBytesMax());
        return content == null ? Replies.NULL : Reply.bulk(writer.apply(content));
    }

    static Reply restore(Invocation call) {
        Workspace workspace = call.workspace();
        Key key = call.key(1);
        RestoreOptions options = RestoreOptions.parse(call.request());
        if (options.hasBothEvictionOptions()) {
            throw Invocation.syntaxError();
        } else if (!options.replaces() && workspace.has(key)) {
            throw new CommandError("BUSYKEY", "Target key name already exists.");
        }
        long expiresAt = options.expiryOf(call.request(), workspace.relativeBaseMillis(), Item.NEVER);
        int bytesMax = Math.clamp(workspace.availableMemoryBytes(), 0, Integer.MAX_VALUE);
        Content content = DumpReader.readAnyType(
                call.request().bytesAt(3), new DumpLimits(bytesMax, bytesMax / Workspace.OVERHEAD_BYTES));
        Runnable store = prepare(call, content, expiresAt);
        if (Math.min(expiresAt, HashPayload.lastExpiryOf(content)) <= workspace.wallMillis()) {
            // The restored key would already have expired, so only the old value is removed.
            call.delete(key);
        } else {
            workspace.delete(key);
            store.run();
            workspace.setExpiry(key, expiresAt);
            workspace.emitEvent(Notice.GENERIC, "restore", key);
        }
        return Replies.OK;
    }

    /// Builds the value, and returns an action that stores it. All steps that can fail happen here, before anything
    /// is changed.
    private static Runnable prepare(Invocation call, Content content, long keyExpiresAt) {
        return switch (content) {
            case Content.Text(var value) -> {
                call.checkStringLength(value.length());
                // A payload does not say whether its string is a lock, but a lock expires.
                yield keyExpiresAt != Item.NEVER && LockText.matches(value.bytes())
                        ? () -> LockText.put(call.workspace(), call.key(1), value.bytes(), Item.NEVER)
                        : () -> StoredString.put(call.workspace(), call.key(1), value.bytes(), Item.NEVER);
            }
            case Content.Items(var items) -> {
                Elements list = newCollection(call, CollectionType.LIST);
                items.forEach(item -> list.insert(list.size(), item.bytes()));
                yield list::save;
            }
            case Content.Elements(var type, var entries)
            when type == KeyType.HASH -> HashPayload.prepare(call, entries, Collections.emptyMap());
            case Content.ExpiringHash(var entries, var expiresAt) -> HashPayload.prepare(call, entries, expiresAt);
            case Content.Elements(var type, var entries) -> buildSetOrSortedSet(call, type, entries)::save;
            case StreamContent stream ->
                StreamPayload.prepare(call.workspace(), newCollection(call, CollectionType.STREAM), stream);
            case Content.Unsupported(var description) ->
                throw new CommandError(
                        "NOTSUPPORTED", "the payload holds " + description + ", which Murmur does not keep");
        };
    }

    private static Elements newCollection(Invocation call, CollectionType type) {
        return Elements.replacing(call.workspace(), call.key(1), type);
    }

    private static Elements buildSetOrSortedSet(Invocation call, KeyType type, SequencedMap<Value, Value> entries) {
        if (type == KeyType.SET) {
            Members set = new Members(newCollection(call, CollectionType.SET));
            entries.keySet().forEach(member -> set.add(member.bytes()));
            return set.elements();
        }
        Ranking ranking = new Ranking(newCollection(call, CollectionType.SORTED_SET));
        entries.forEach((member, score) ->
                ranking.put(member.bytes(), Double.longBitsToDouble(new BytesReader(score.bytes()).i64())));
        return ranking.elements();
    }
}
