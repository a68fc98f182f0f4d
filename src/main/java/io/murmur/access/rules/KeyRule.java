package io.murmur.access.rules;

import io.murmur.resp.GlobPattern;
import io.murmur.resp.KeyPositions;
import java.nio.charset.StandardCharsets;

/// A pattern of keys that a user may read, write, or both.
record KeyRule(String pattern, boolean mayRead, boolean mayWrite, GlobPattern glob) {

    private static final String READ_WRITE_PREFIX = "~";

    static KeyRule of(String pattern, boolean mayRead, boolean mayWrite) {
        return new KeyRule(pattern, mayRead, mayWrite, new GlobPattern(pattern.getBytes(StandardCharsets.UTF_8)));
    }

    /// Returns whether this rule allows reading and writing every key.
    boolean allowsEverything() {
        return mayRead && mayWrite && pattern.equals(User.ANY);
    }

    boolean allows(byte[] key, KeyPositions.Use use) {
        return (mayRead || !use.reads()) && (mayWrite || !use.writes()) && glob.matches(key);
    }

    /// Returns whether this rule is a literal text and `*`, and lets a user read all keys that begin with `prefix`.
    boolean readsAllWithPrefix(String prefix) {
        String literal = pattern.replaceFirst("\\*+$", "");
        return mayRead
                && literal.length() < pattern.length()
                && prefix.startsWith(literal)
                && literal.chars().noneMatch(letter -> "*?[\\".indexOf(letter) >= 0);
    }

    /// Returns the rule in the syntax of `ACL SETUSER`.
    @Override
    public String toString() {
        return (mayRead && mayWrite ? READ_WRITE_PREFIX : mayRead ? "%R~" : "%W~") + pattern;
    }
}
