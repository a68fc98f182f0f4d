package io.murmur.backup.load;

/// Formats key names and counts for the output of commands.
public final class KeyNames {

    private static final int CHARACTERS_MAX = 80;

    private KeyNames() {}

    /// Returns a count of keys with the correct plural, such as "1 key" or "2 keys".
    public static String count(long keys) {
        return count(keys, "key");
    }

    /// Returns a count followed by a noun, with an "s" appended unless the count is 1.
    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /// Shortens a long name, and masks its control characters.
    public static String printable(String name) {
        String shortened = name.length() > CHARACTERS_MAX ? name.substring(0, CHARACTERS_MAX) + "..." : name;
        return maskControlCharacters(shortened);
    }

    /// Replaces control characters with `?`, so that a text that quotes a key cannot control the terminal.
    public static String maskControlCharacters(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
