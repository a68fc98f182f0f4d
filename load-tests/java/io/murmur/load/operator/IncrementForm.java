package io.murmur.load.operator;

import java.util.List;

/// The ways in which a [Client] adds 1 to a new field. All but the first are used only in leaderless namespaces, where
/// the first replica executes them.
enum IncrementForm {
    PLAIN,
    /// Two fractions in a transaction.
    TRANSACTION,
    /// Two fractions in a script.
    SCRIPT,
    /// An increment and an expiry time for its field, in a transaction.
    EXPIRING;

    private static final List<IncrementForm> IN_TURN = List.of(PLAIN, TRANSACTION, PLAIN, SCRIPT, EXPIRING);
    private static final String TWO_FRACTIONS = "redis.call('HINCRBYFLOAT', KEYS[1], ARGV[1], '0.1')"
            + " return redis.call('HINCRBYFLOAT', KEYS[1], ARGV[1], '0.9')";
    private static final long FAR_MILLIS = 4_000_000_000_000L;

    static IncrementForm of(Kind kind, int field) {
        return kind.hasLog() ? PLAIN : IN_TURN.get(Math.floorMod(field, IN_TURN.size()));
    }

    /// Returns the reply of `HPEXPIRETIME` for a field that exists.
    String expiryOf(int field) {
        return Long.toString(this == EXPIRING ? FAR_MILLIS + field : -1);
    }

    /// Returns the commands, of which only the last one has an effect.
    List<List<String>> commands(String key, int field) {
        String name = Integer.toString(field);
        return switch (this) {
            case PLAIN -> List.of(List.of("HINCRBY", key, name, "1"));
            case SCRIPT -> List.of(List.of("EVAL", TWO_FRACTIONS, "1", key, name));
            case TRANSACTION ->
                transaction(List.of("HINCRBYFLOAT", key, name, "0.3"), List.of("HINCRBYFLOAT", key, name, "0.7"));
            case EXPIRING ->
                transaction(
                        List.of("HINCRBY", key, name, "1"),
                        List.of("HPEXPIREAT", key, expiryOf(field), "FIELDS", "1", name));
        };
    }

    private static List<List<String>> transaction(List<String> first, List<String> second) {
        return List.of(List.of("MULTI"), first, second, List.of("EXEC"));
    }
}
