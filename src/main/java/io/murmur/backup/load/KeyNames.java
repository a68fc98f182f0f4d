package io.murmur.backup.load;

/// Prepares the names of keys for the output of a command.
public final class KeyNames {

    private static final int CHARACTERS_MAX = 80;

    private KeyNames() {}

    /// "1 key" or "2 keys".
    public static String count(long keys) {
        return count(keys, "key");
    }

    /// The same for another noun whose plural ends in "s".
    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /// A name that is short, and cannot control a terminal.
    public static String printable(String name) {
        String shortened = name.length() > CHARACTERS_MAX ? name.substring(0, CHARACTERS_MAX) + "..." : name;
        return masked(shortened);
    }

    /// A text that may quote a key, without control characters.
    public static String masked(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
