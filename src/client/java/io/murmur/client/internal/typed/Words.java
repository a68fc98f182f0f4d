package io.murmur.client.internal.typed;

import io.murmur.client.data.GeoPoint;
import io.murmur.client.data.ValueEncoding;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// Converts the arguments of typed methods to the words of commands.
public final class Words {
    private Words() {}

    /// Returns the words of a command. Collections and arrays of objects are flattened, and an enum stands for its
    /// name.
    public static Object[] of(Object... parts) {
        List<Object> words = new ArrayList<>();
        for (Object part : parts) {
            if (part instanceof Object[] array) {
                Arrays.stream(array).map(Words::wordOf).forEach(words::add);
            } else if (part instanceof Collection<?> collection) {
                words.addAll(collection);
            } else {
                words.add(wordOf(part));
            }
        }
        return words.toArray();
    }

    private static Object wordOf(Object part) {
        return part instanceof Enum<?> constant ? constant.name() : part;
    }

    /// Returns an option without arguments, or no word.
    public static List<String> when(boolean isWanted, String option) {
        return isWanted ? List.of(option) : List.of();
    }

    /// Returns a duration in whole milliseconds. A positive duration never becomes 0, which would mean "forever" as
    /// a timeout and "now" as a lifetime.
    public static long millis(Duration duration) {
        long millis = duration.toMillis();
        return millis != 0 ? millis : Integer.signum(duration.compareTo(Duration.ZERO));
    }

    /// Returns a duration as a decimal number of seconds.
    public static BigDecimal seconds(Duration duration) {
        return BigDecimal.valueOf(millis(duration), 3);
    }

    /// Returns a whole number without a fraction, because older nodes add only integers to leaderless scores.
    public static String number(double value) {
        long whole = (long) value;
        return Math.abs(value) < 1e15 && value == (double) whole ? Long.toString(whole) : Double.toString(value);
    }

    public static <V> List<byte[]> values(ValueEncoding<V> encoding, V[] values) {
        return Arrays.stream(values).map(encoding::encodeValue).toList();
    }

    /// Returns alternating names and values.
    public static <V> List<Object> pairs(ValueEncoding<V> encoding, Map<String, V> values) {
        List<Object> words = new ArrayList<>();
        values.forEach((name, value) -> Collections.addAll(words, name, encoding.encodeValue(value)));
        return words;
    }

    /// Returns alternating scores and members.
    public static <V> List<Object> scores(ValueEncoding<V> encoding, Map<V, Double> scores) {
        List<Object> words = new ArrayList<>();
        scores.forEach((member, score) -> Collections.addAll(words, number(score), encoding.encodeValue(member)));
        return words;
    }

    /// Returns the longitude, the latitude and the name of each member.
    public static <V> List<Object> positions(ValueEncoding<V> encoding, Map<V, GeoPoint> positions) {
        List<Object> words = new ArrayList<>();
        positions.forEach((member, point) ->
                Collections.addAll(words, point.longitude(), point.latitude(), encoding.encodeValue(member)));
        return words;
    }

    public static List<Object> center(GeoPoint center) {
        return List.of("FROMLONLAT", center.longitude(), center.latitude());
    }

    /// Returns `STREAMS`, then all keys, and then all ids.
    public static List<String> streams(Map<String, String> idsByKey) {
        List<String> words = new ArrayList<>(List.of("STREAMS"));
        List<String> ids = new ArrayList<>();
        idsByKey.forEach((key, id) -> {
            words.add(key);
            ids.add(id);
        });
        words.addAll(ids);
        return words;
    }
}
