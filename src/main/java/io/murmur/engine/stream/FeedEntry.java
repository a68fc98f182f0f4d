package io.murmur.engine.stream;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.engine.keyspace.Cause;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// An entry of a change feed. `src/docs/develop/changes.md` describes its fields.
///
/// @param millis the field `time`
/// @param transaction the field `tx`, or empty
/// @param isEnd whether this is the last entry of its transaction in this stream
public record FeedEntry(Effect effect, long millis, String transaction, boolean isEnd) {

    /// The size that an entry counts with beyond its effect.
    static final int OVERHEAD_BYTES = 80;

    private static final byte[] DATABASE = ascii("db");
    private static final byte[] KEY = ascii("key");
    private static final byte[] TIME = ascii("time");
    private static final byte[] CAUSE = ascii("cause");
    private static final byte[] EFFECT = ascii("effect");
    private static final byte[] VALUE = ascii("value");
    private static final byte[] TRANSACTION = ascii("tx");
    private static final byte[] END = ascii("end");
    private static final List<byte[]> NUMBERS = IntStream.range(0, Key.DATABASES)
            .mapToObj(number -> ascii(Integer.toString(number)))
            .toList();

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] numeral(int number) {
        return number < NUMBERS.size() ? NUMBERS.get(number) : ascii(Integer.toString(number));
    }

    /// Returns the id of the flush that begins here, or null if this entry is not the marker of a flush.
    public @Nullable String flush() {
        return effect.cause() == Cause.FLUSHED && effect.command().is(0, "ECHO")
                ? effect.command().text(1)
                : null;
    }

    /// Returns whether the transaction has entries in other streams too. The id of a transaction within one group
    /// is a position, which has only one hyphen.
    public boolean isAcrossGroups() {
        return transaction.indexOf('-') != transaction.lastIndexOf('-');
    }

    /// Returns the form in which a [FeedStream] and a backup store the entry. It lacks the names of the [#fields].
    public byte[] toStored() {
        BytesWriter out = new BytesWriter((int) effect.bytes() + transaction.length() + 2 * Long.BYTES);
        effect.writeTo(out.varint(millis).u8(isEnd ? 1 : 0).shared(ascii(transaction)));
        return out.toByteArray();
    }

    /// Reads the result of [#toStored].
    public static FeedEntry ofStored(byte[] stored) {
        return readFrom(new BytesReader(stored));
    }

    /// Reads the result of [#toStored].
    public static FeedEntry readFrom(BytesReader in) {
        long millis = in.varint();
        boolean isEnd = in.u8() != 0;
        String transaction = text(in.bytes());
        return new FeedEntry(Effect.readFrom(in), millis, transaction, isEnd);
    }

    /// Returns the fields, each followed by its value.
    public List<byte[]> fields() {
        Request command = effect.command();
        List<byte[]> fields = new ArrayList<>(2 * (command.size() + 7));
        Collections.addAll(
                fields,
                DATABASE,
                numeral(effect.key().database()),
                KEY,
                effect.key().name(),
                TIME,
                ascii(Long.toString(millis)));
        Collections.addAll(fields, CAUSE, ascii(effect.cause().word()), EFFECT, command.bytesAt(0));
        for (int i = 1; i < command.size(); i++) {
            Collections.addAll(fields, numeral(i), command.bytesAt(i));
        }
        Value lastValue = effect.lastValue();
        if (lastValue != null) {
            Collections.addAll(fields, VALUE, lastValue.bytes());
        }
        if (!transaction.isEmpty()) {
            Collections.addAll(fields, TRANSACTION, ascii(transaction));
        }
        if (isEnd) {
            Collections.addAll(fields, END, numeral(1));
        }
        return fields;
    }

    /// Reads the result of [#fields].
    ///
    /// @throws MalformedBytes if these are not the fields of a feed
    public static FeedEntry of(List<byte[]> fields) {
        Map<String, byte[]> named = new TreeMap<>();
        List<byte[]> words = new ArrayList<>();
        for (int i = 0; i + 1 < fields.size(); i += 2) {
            if (Arrays.equals(fields.get(i), words.isEmpty() ? EFFECT : numeral(words.size()))) {
                words.add(fields.get(i + 1));
            } else {
                named.put(text(fields.get(i)), fields.get(i + 1));
            }
        }
        try {
            Key key = Key.inDatabase(
                    Objects.checkIndex(Integer.parseInt(text(named.get("db"))), Key.DATABASES),
                    named.getOrDefault("key", new byte[0]));
            Cause cause = Cause.valueOf(text(named.get("cause")).toUpperCase(Locale.ROOT));
            byte[] value = named.get("value");
            Objects.checkIndex(0, words.size());
            var effect = new Effect(
                    key,
                    cause,
                    Request.ofBytes(words.toArray(byte[][]::new)),
                    value == null ? null : Value.ofOwned(value));
            return new FeedEntry(
                    effect, Long.parseLong(text(named.get("time"))), text(named.get("tx")), named.containsKey("end"));
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            throw new MalformedBytes("an entry lacks the fields of a change feed");
        }
    }

    /// Returns the time in the result of [#toStored], without reading the rest.
    public static long millisIn(BytesReader stored) {
        return stored.varint();
    }

    /// Returns the cause in the result of [#toStored], without reading the command.
    public static Cause causeIn(BytesReader stored) {
        var _ = stored.varint();
        int transactionBytes = stored.skip(1).count(stored.remaining());
        return Effect.causeIn(stored.skip(transactionBytes));
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.US_ASCII);
    }
}
