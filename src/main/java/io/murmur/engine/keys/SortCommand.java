package io.murmur.engine.keys;

import io.murmur.engine.collection.CollectionReplies;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.sortedset.Ranking;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reals;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Parses and executes one `SORT key [BY pattern] [LIMIT offset count] [GET pattern]... [ASC | DESC] [ALPHA] [STORE
/// key]`. `ALPHA` compares bytes and ignores the locale.
final class SortCommand {
    /// An element with its sort key, which is a number or, with `ALPHA`, a text.
    private record SortEntry(
            Value element, double number, @Nullable Value text) {}

    private static final Comparator<SortEntry> ORDER = Comparator.comparingDouble(SortEntry::number)
            .thenComparing(entry -> entry.text() != null)
            .thenComparing(entry -> Objects.requireNonNullElse(entry.text(), Value.EMPTY));

    private final Invocation call;
    private final List<SortPattern> getPatterns = new ArrayList<>();

    private SortPattern byPattern = SortPattern.ELEMENT;
    private boolean isSorting = true;
    private boolean isDescending;
    private boolean isAlphabetic;
    private long offset;
    private long count = -1;
    private @Nullable Key destination;

    SortCommand(Invocation call, boolean mayStore) {
        this.call = call;
        Request request = call.request();
        for (int index = 2; index < request.size(); index++) {
            if (request.is(index, "ASC") || request.is(index, "DESC")) {
                isDescending = request.is(index, "DESC");
            } else if (request.is(index, "ALPHA")) {
                isAlphabetic = true;
            } else if (call.hasOption(index, "LIMIT", 2)) {
                offset = request.number(++index);
                count = request.number(++index);
            } else if (mayStore && call.hasOption(index, "STORE", 1)) {
                destination = call.key(++index);
            } else if (call.hasOption(index, "BY", 1)) {
                sortBy(SortPattern.parse(request.bytesAt(++index)));
            } else if (call.hasOption(index, "GET", 1)) {
                requireAccessToAllKeys("GET");
                getPatterns.add(SortPattern.parse(request.bytesAt(++index)));
            } else {
                throw Invocation.syntaxError();
            }
        }
    }

    private void sortBy(SortPattern pattern) {
        byPattern = pattern;
        if (pattern.refersToKeys()) {
            requireAccessToAllKeys("BY");
        } else {
            // A pattern without `*`, such as `BY nosort`, turns sorting off.
            isSorting = false;
        }
    }

    /// Checks that the user may read all keys. This is required because a pattern can name any key.
    private void requireAccessToAllKeys(String option) {
        String rules = " " + call.client().userRules() + " ";
        if (!rules.isBlank() && !rules.contains(" ~* ") && !rules.contains(" %R~* ")) {
            throw new CommandError(option + " option of SORT denied due to insufficient ACL permissions.");
        }
    }

    Reply run() {
        List<Reply> replies = new ArrayList<>();
        for (byte[] element : selectElements()) {
            if (getPatterns.isEmpty()) {
                replies.add(Reply.bulk(element));
            }
            getPatterns.forEach(pattern -> replies.add(CollectionReplies.bulkOrNull(pattern.lookUp(call, element))));
        }
        if (destination == null) {
            return new Reply.Array(replies);
        }
        Elements list = Elements.replacing(call.workspace(), destination, CollectionType.LIST);
        replies.forEach(entry ->
                list.insert(list.size(), entry instanceof Reply.Bulk bulk ? bulk.bytes() : Value.EMPTY.bytes()));
        list.save("sortstore");
        return Reply.number(list.size());
    }

    /// Returns the elements that `LIMIT` selects, in sorted order.
    private List<byte[]> selectElements() {
        Item item = call.workspace().find(call.key(1));
        CollectionType type =
                item != null && item.content() instanceof Content.Head head ? head.type() : CollectionType.LIST;
        Elements source = Elements.of(call.workspace(), call.key(1), type);
        long size = type == CollectionType.SORTED_SET ? new Ranking(source).size() : source.size();
        long from = Math.clamp(offset, 0, size);
        long to = count < 0 ? size : from + Math.min(count, size - from);
        if (!isSorting && type == CollectionType.SET) {
            // A set has no order. Sort it alphabetically, as Redis does in scripts and for STORE.
            byPattern = SortPattern.ELEMENT;
            isAlphabetic = true;
        } else if (!isSorting) {
            return isDescending
                    ? slice(source, type, size - to, size - from).reversed()
                    : slice(source, type, from, to);
        }
        List<SortEntry> entries =
                slice(source, type, 0, size).stream().map(this::toSortEntry).toList();
        Comparator<SortEntry> order = isAlphabetic ? ORDER : ORDER.thenComparing(SortEntry::element);
        return entries.stream()
                .sorted(isDescending ? order.reversed() : order)
                .skip(from)
                .limit(to - from)
                .map(entry -> entry.element().bytes())
                .toList();
    }

    private static List<byte[]> slice(Elements source, CollectionType type, long from, long to) {
        Function<Element, byte[]> member = switch (type) {
            case LIST -> Element::value;
            case SET -> HashedNames::memberOf;
            case SORTED_SET -> element -> Ranking.decode(element).member().bytes();
            case HASH, STREAM, STRING -> throw CommandError.wrongType();
        };
        return source.slice(from, to).stream().map(member).toList();
    }

    private SortEntry toSortEntry(byte[] element) {
        byte[] weight = byPattern.refersToKeys() ? byPattern.lookUp(call, element) : element;
        return new SortEntry(
                Value.ofOwned(element),
                weight == null || isAlphabetic ? 0 : parseWeight(weight),
                weight != null && isAlphabetic ? Value.ofOwned(weight) : null);
    }

    /// Parses a weight as Redis does in C: leading spaces are allowed, a zero byte ends the text, and an empty text
    /// is 0.
    private static double parseWeight(byte[] weight) {
        String text = new String(weight, StandardCharsets.US_ASCII).split("\0", 2)[0];
        return text.isEmpty()
                ? 0
                : Reals.parse(
                        Value.of(text.stripLeading()).bytes(), "One or more scores can't be converted into double");
    }
}
