package io.murmur.engine.keys;

import io.murmur.capacity.IdleTime;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.hash.Hash;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.set.Members;
import io.murmur.engine.sortedset.Ranking;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.function.Predicate;

/// Implements `OBJECT` and `MEMORY USAGE`.
///
/// Murmur stores all collections in the same format. `OBJECT ENCODING` therefore reports the encoding that Redis 7.4
/// would choose if it loaded the key.
final class ObjectCommands {
    // The thresholds at which Redis switches encodings with its default configuration.
    private static final int EMBEDDED_BYTES_MAX = 44;
    private static final int PACKED_BYTES_MAX = 64;
    private static final int PACKED_ELEMENTS_MAX = 512;
    private static final int PACKED_MEMBERS_MAX = 128;
    private static final int PACKED_LIST_BYTES_MAX = 8 << 10;
    private static final int PACKED_ELEMENT_BYTES = 2;
    private static final int SAMPLES_DEFAULT = 5;

    private ObjectCommands() {}

    static Reply runObject(Invocation call) {
        if (call.hasOption(1, "IDLETIME", 1)) {
            return idleTime(call, call.key(2));
        }
        boolean isEncoding = call.hasOption(1, "ENCODING", 1);
        if (!isEncoding && !call.hasOption(1, "REFCOUNT", 1)) {
            throw call.subcommandError();
        }
        Item item = call.workspace().find(call.key(2));
        return item == null ? Replies.NULL : isEncoding ? Reply.bulk(encodingOf(call, item)) : Reply.number(1);
    }

    /// Executes `OBJECT IDLETIME` in a transaction or a script, where only this replica can be asked.
    private static Reply idleTime(Invocation call, Key key) {
        if (call.workspace().find(key) == null) {
            return Replies.NULL;
        }
        IdleTime time = call.workspace().environment().capacity().idleTime(key);
        return time == null ? new Reply.Failure("NOTSUPPORTED", IdleTime.NOT_TRACKED) : Reply.number(time.seconds());
    }

    private static String encodingOf(Invocation call, Item item) {
        if (!(item.content() instanceof Content.Head(var type, _))) {
            byte[] text = item.content().value().bytes();
            return Members.isInteger(text) ? "int" : text.length <= EMBEDDED_BYTES_MAX ? "embstr" : "raw";
        }
        Elements elements = Elements.of(call.workspace(), call.key(2), type);
        return switch (type) {
            case LIST -> isPackedList(elements) ? "listpack" : "quicklist";
            case STREAM -> "stream";
            case STRING -> "raw";
            case SET ->
                isSmall(elements, PACKED_ELEMENTS_MAX, element -> Members.isInteger(HashedNames.memberOf(element)))
                        ? "intset"
                        : isSmall(
                                        elements,
                                        PACKED_MEMBERS_MAX,
                                        element -> HashedNames.memberOf(element).length <= PACKED_BYTES_MAX)
                                ? "listpack"
                                : "hashtable";
            case HASH -> {
                Hash hash = new Hash(call.workspace(), elements);
                boolean isPacked = hash.size() <= PACKED_ELEMENTS_MAX && hash.allMatch(ObjectCommands::isShort);
                yield !isPacked ? "hashtable" : item.fieldExpiry().hasAny() ? "listpackex" : "listpack";
            }
            case SORTED_SET ->
                isSmall(
                                elements,
                                // Each member of a sorted set is stored as two elements.
                                2 * PACKED_MEMBERS_MAX,
                                element -> Ranking.decode(element).member().length() <= PACKED_BYTES_MAX)
                        ? "listpack"
                        : "skiplist";
        };
    }

    /// Returns whether the collection has at most `max` elements, and all of them satisfy `fits`.
    private static boolean isSmall(Elements elements, int max, Predicate<Element> fits) {
        return elements.size() <= max && elements.visit(0, elements.size(), false, (_, element) -> fits.test(element));
    }

    /// Returns whether Redis would store the list as a listpack. The size is an estimate, so the result may differ
    /// from Redis for a list near the limit.
    private static boolean isPackedList(Elements list) {
        long[] bytes = {0};
        return isSmall(list, PACKED_LIST_BYTES_MAX / PACKED_ELEMENT_BYTES, element -> {
            bytes[0] += PACKED_ELEMENT_BYTES + element.value().length;
            return bytes[0] <= PACKED_LIST_BYTES_MAX;
        });
    }

    private static boolean isShort(Hash.NamedField element) {
        return Math.max(element.name().length(), element.field().value().length()) <= PACKED_BYTES_MAX;
    }

    /// Executes `MEMORY USAGE key [SAMPLES count]`, which estimates the size of the key's rows in bytes.
    static Reply runMemory(Invocation call) {
        if (!call.hasOption(1, "USAGE", 1)) {
            throw call.subcommandError();
        }
        long samples = SAMPLES_DEFAULT;
        for (int index = 3; index < call.request().size(); index += 2) {
            samples = call.hasOption(index, "SAMPLES", 1) ? call.request().number(index + 1) : -1;
            if (samples < 0) {
                throw Invocation.syntaxError();
            }
        }
        Key key = call.key(2);
        Item item = call.workspace().find(key);
        if (item == null) {
            return Replies.NULL;
        }
        long pageBytes = item.content() instanceof Content.Head(var type, _)
                ? Elements.of(call.workspace(), key, type).bytesInPages(samples == 0 ? Long.MAX_VALUE : samples)
                : 0;
        return Reply.number(key.length() + item.weight() + pageBytes);
    }
}
