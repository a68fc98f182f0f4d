package io.murmur.cli.load;

/// Prepares the names of keys for the output of a command.
public final class KeyNames {

    private static final int CHARACTERS_MAX = 80;

    private KeyNames() {}

    /// A name that is short, and cannot control a terminal.
    public static String printable(String name) {
        String shortened = name.length() > CHARACTERS_MAX ? name.substring(0, CHARACTERS_MAX) + "..." : name;
        return shortened.replaceAll("\\p{Cc}", "?");
    }
}
