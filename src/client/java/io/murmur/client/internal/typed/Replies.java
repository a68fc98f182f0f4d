package io.murmur.client.internal.typed;

import io.murmur.client.data.ClaimedEntries;
import io.murmur.client.data.GeoMatch;
import io.murmur.client.data.GeoPoint;
import io.murmur.client.data.PendingEntry;
import io.murmur.client.data.PendingSummary;
import io.murmur.client.data.Popped;
import io.murmur.client.data.ScanPage;
import io.murmur.client.data.ScoredMember;
import io.murmur.client.data.StreamEntry;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Converts RESP3 replies to the results of typed methods. All collections are unmodifiable.
public final class Replies {
    private Replies() {}

    public static boolean flag(Reply reply) {
        return reply.asLong() > 0;
    }

    public static boolean isPresent(Reply reply) {
        return !reply.isNull();
    }

    public static String text(Reply reply) {
        return Objects.requireNonNull(reply.asText());
    }

    public static @Nullable Long longOrNull(Reply reply) {
        return reply.isNull() ? null : reply.asLong();
    }

    public static @Nullable Double doubleOrNull(Reply reply) {
        return reply.isNull() ? null : reply.asDouble();
    }

    /// Converts an expiry time in milliseconds, which is negative if there is none.
    public static @Nullable Instant instant(Reply reply) {
        return reply.asLong() < 0 ? null : Instant.ofEpochMilli(reply.asLong());
    }

    public static <V> @Nullable V value(ValueEncoding<V> encoding, Reply reply) {
        return reply.isNull() ? null : presentValue(encoding, reply);
    }

    public static <V> V presentValue(ValueEncoding<V> encoding, Reply reply) {
        return encoding.decodeValue(Objects.requireNonNull(reply.asBytes()));
    }

    public static List<Boolean> flags(Reply reply) {
        return listOf(reply, Replies::flag);
    }

    public static List<Long> longs(Reply reply) {
        return listOf(reply, Reply::asLong);
    }

    public static List<@Nullable Long> longsOrNulls(Reply reply) {
        return listOf(reply, Replies::longOrNull);
    }

    public static List<@Nullable Double> doublesOrNulls(Reply reply) {
        return listOf(reply, Replies::doubleOrNull);
    }

    public static List<String> texts(Reply reply) {
        return listOf(reply, Replies::text);
    }

    public static List<@Nullable String> textsOrNulls(Reply reply) {
        return listOf(reply, Reply::asText);
    }

    public static Set<String> textSet(Reply reply) {
        return Collections.unmodifiableSet(new LinkedHashSet<>(texts(reply)));
    }

    public static <V> List<V> values(ValueEncoding<V> encoding, Reply reply) {
        return listOf(reply, element -> presentValue(encoding, element));
    }

    public static <V> List<@Nullable V> valuesOrNulls(ValueEncoding<V> encoding, Reply reply) {
        return listOf(reply, element -> value(encoding, element));
    }

    public static <V> Set<V> valueSet(ValueEncoding<V> encoding, Reply reply) {
        return Collections.unmodifiableSet(new LinkedHashSet<>(values(encoding, reply)));
    }

    public static <V> Map<String, V> fields(ValueEncoding<V> encoding, Reply reply) {
        return mapOf(reply, value -> presentValue(encoding, value));
    }

    public static Map<String, Reply> properties(Reply reply) {
        return Collections.unmodifiableMap(reply.asMap());
    }

    public static List<Map<String, Reply>> propertiesOfEach(Reply reply) {
        return listOf(reply, Replies::properties);
    }

    public static <V> List<ScoredMember<V>> scoredMembers(ValueEncoding<V> encoding, Reply reply) {
        return listOf(reply, pair -> scoredMember(encoding, pair, 0));
    }

    public static <V> @Nullable ScoredMember<V> scoredMemberOrNull(ValueEncoding<V> encoding, Reply reply) {
        return reply.asList().isEmpty() ? null : scoredMember(encoding, reply, 0);
    }

    public static <V> @Nullable Popped<V> poppedValue(ValueEncoding<V> encoding, Reply reply) {
        return reply.isNull() ? null : new Popped<>(text(at(reply, 0)), presentValue(encoding, at(reply, 1)));
    }

    public static <V> @Nullable Popped<List<V>> poppedValues(ValueEncoding<V> encoding, Reply reply) {
        return reply.isNull() ? null : new Popped<>(text(at(reply, 0)), values(encoding, at(reply, 1)));
    }

    public static <V> @Nullable Popped<ScoredMember<V>> poppedMember(ValueEncoding<V> encoding, Reply reply) {
        return reply.isNull() ? null : new Popped<>(text(at(reply, 0)), scoredMember(encoding, reply, 1));
    }

    public static ScanPage<String> keyPage(Reply reply) {
        return new ScanPage<>(text(at(reply, 0)), texts(at(reply, 1)));
    }

    public static <V> ScanPage<V> valuePage(ValueEncoding<V> encoding, Reply reply) {
        return new ScanPage<>(text(at(reply, 0)), values(encoding, at(reply, 1)));
    }

    public static <V> ScanPage<Map.Entry<String, V>> fieldPage(ValueEncoding<V> encoding, Reply reply) {
        return new ScanPage<>(
                text(at(reply, 0)), List.copyOf(fields(encoding, at(reply, 1)).entrySet()));
    }

    public static <V> ScanPage<ScoredMember<V>> memberPage(ValueEncoding<V> encoding, Reply reply) {
        Reply membersAndScores = at(reply, 1);
        List<ScoredMember<V>> members = new ArrayList<>();
        for (int index = 0; index < membersAndScores.asList().size(); index += 2) {
            members.add(scoredMember(encoding, membersAndScores, index));
        }
        return new ScanPage<>(text(at(reply, 0)), List.copyOf(members));
    }

    public static <V> List<StreamEntry<V>> entries(ValueEncoding<V> encoding, Reply reply) {
        return listOf(reply, entry -> new StreamEntry<>(text(at(entry, 0)), fields(encoding, at(entry, 1))));
    }

    public static <V> Map<String, List<StreamEntry<V>>> entriesByKey(ValueEncoding<V> encoding, Reply reply) {
        return mapOf(reply, stream -> entries(encoding, stream));
    }

    public static <V> ClaimedEntries<V> claimedEntries(ValueEncoding<V> encoding, Reply reply) {
        return new ClaimedEntries<>(text(at(reply, 0)), entries(encoding, at(reply, 1)), texts(at(reply, 2)));
    }

    public static PendingSummary pendingSummary(Reply reply) {
        return new PendingSummary(
                at(reply, 0).asLong(),
                at(reply, 1).asText(),
                at(reply, 2).asText(),
                mapOf(at(reply, 3), Reply::asLong));
    }

    public static List<PendingEntry> pendingEntries(Reply reply) {
        return listOf(
                reply,
                entry -> new PendingEntry(
                        text(at(entry, 0)),
                        text(at(entry, 1)),
                        Duration.ofMillis(at(entry, 2).asLong()),
                        at(entry, 3).asLong()));
    }

    public static List<@Nullable GeoPoint> pointsOrNulls(Reply reply) {
        return listOf(reply, position -> position.isNull() ? null : point(position));
    }

    public static <V> List<GeoMatch<V>> matches(ValueEncoding<V> encoding, Reply reply) {
        return listOf(
                reply,
                match -> new GeoMatch<>(
                        presentValue(encoding, at(match, 0)), at(match, 1).asDouble(), point(at(match, 2))));
    }

    private static GeoPoint point(Reply reply) {
        return new GeoPoint(at(reply, 0).asDouble(), at(reply, 1).asDouble());
    }

    /// Converts the member at an index of a list, and the score that follows it.
    private static <V> ScoredMember<V> scoredMember(ValueEncoding<V> encoding, Reply list, int index) {
        return new ScoredMember<>(
                presentValue(encoding, at(list, index)), at(list, index + 1).asDouble());
    }

    private static Reply at(Reply list, int index) {
        return list.asList().get(index);
    }

    private static <T extends @Nullable Object> List<T> listOf(Reply reply, Function<Reply, T> convert) {
        return reply.asList().stream().map(convert).toList();
    }

    private static <T> Map<String, T> mapOf(Reply reply, Function<Reply, T> convert) {
        Map<String, T> map = new LinkedHashMap<>();
        reply.asMap().forEach((name, value) -> map.put(name, convert.apply(value)));
        return Collections.unmodifiableMap(map);
    }
}
