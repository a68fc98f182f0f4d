package io.murmur.engine.keys;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.engine.collection.Ranks;
import io.murmur.engine.hash.Hash;
import io.murmur.engine.hash.HashPayload;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Content.Head;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.SinglePage;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.set.Members;
import io.murmur.engine.sortedset.Ranking;
import io.murmur.engine.stream.StreamPayload;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Converts between the rows of a key and its value as clients see it.
public final class Contents {

    private Contents() {}

    /// Returns the whole value of a key, or null if the key does not exist.
    ///
    /// @param valueBytesMax see [io.murmur.engine.keyspace.Invocation]
    public static @Nullable Content of(Workspace workspace, Key key, int valueBytesMax) {
        Item item = workspace.find(key);
        if (item == null) {
            return null;
        }
        if (!(item.content() instanceof Head(var type, _))) {
            return new Content.Text(item.content().value());
        }
        Elements elements = Elements.of(workspace, key, type);
        SequencedMap<Value, Value> entries = new LinkedHashMap<>();
        return switch (type) {
            case STRING -> {
                StoredString string = new StoredString(workspace, key, valueBytesMax);
                yield new Content.Text(Value.ofOwned(string.read(0, string.length())));
            }
            case STREAM -> StreamPayload.contentOf(workspace, elements);
            case LIST ->
                new Content.Items(elements.slice(0, elements.size()).stream()
                        .map(element -> Value.ofOwned(element.value()))
                        .toList());
            case HASH -> HashPayload.contentOf(new Hash(workspace, elements));
            case SET -> {
                new Members(elements).all().forEach(element -> entries.put(Value.ofOwned(element), Value.EMPTY));
                yield new Content.Elements(KeyType.SET, entries);
            }
            case SORTED_SET -> {
                Ranking ranking = new Ranking(elements);
                ranking.slice(new Ranks(0, ranking.size()))
                        .forEach(element -> entries.put(element.member(), DumpReader.score(element.score())));
                yield new Content.Elements(KeyType.SORTED_SET, entries);
            }
        };
    }

    /// Returns a single row that holds a whole string, list, set, hash or sorted set.
    public static Item itemOf(Content content, long expiresAt) {
        return switch (content) {
            case Content.Text(var value) -> Item.text(value.bytes()).withExpiry(expiresAt);
            case Content.ExpiringHash(var values, var fields) -> HashPayload.itemOf(values, fields, expiresAt);
            case Content.Elements(var type, var values)
            when type == KeyType.HASH -> HashPayload.itemOf(values, Collections.emptyMap(), expiresAt);
            case Content.Elements(var type, var members) ->
                type == KeyType.SET ? Members.itemOf(members.keySet(), expiresAt) : Ranking.itemOf(members, expiresAt);
            case Content.Items(var items) -> {
                SinglePage page = new SinglePage();
                items.forEach(item -> page.add(Value.EMPTY.bytes(), item.bytes()));
                yield new Item(page.toHead(CollectionType.LIST, Value.EMPTY.bytes()), expiresAt);
            }
            case StreamContent _, Content.Unsupported _ ->
                throw new IllegalArgumentException("this content does not fit into a single row");
        };
    }
}
