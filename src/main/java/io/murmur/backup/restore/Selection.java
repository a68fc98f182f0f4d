package io.murmur.backup.restore;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Which keys of a backup are restored, and under which names.
///
/// @param namespaces those of the backup that can have selected keys
/// @param from the beginning of the selected names
/// @param to what replaces that beginning
/// @param databases one bit for each
public record Selection(Kind kind, List<String> namespaces, Value from, Value to, int databases) {

    public static final String DEFAULT = "default";

    public enum Kind {
        ALL,
        NAMESPACE,
        PREFIX,
        KEY
    }

    public Selection {
        namespaces = List.copyOf(namespaces);
    }

    /// What all keys of a namespace begin with.
    public static Value prefixOf(String namespace) {
        return namespace.equals(DEFAULT) ? Value.EMPTY : Value.of(namespace + ":");
    }

    /// Whether users and scripts are restored too.
    boolean isFull() {
        return kind == Kind.ALL && databases == Key.ALL_DATABASES;
    }

    /// Whether namespaces are selected as a whole.
    boolean hasWholeNamespaces() {
        return kind == Kind.ALL || kind == Kind.NAMESPACE;
    }

    /// The key under its new name; null if it is not selected.
    @Nullable
    DumpedKey apply(DumpedKey dumped) {
        Key key = dumped.key();
        byte[] name = key.name();
        if (!key.isIn(databases) || !startsWith(name, from) || (kind == Kind.KEY && name.length != from.length())) {
            return null;
        } else if (from.equals(to)) {
            return dumped;
        }
        int rest = name.length - from.length();
        byte[] renamed = Arrays.copyOf(to.bytes(), to.length() + rest);
        System.arraycopy(name, from.length(), renamed, to.length(), rest);
        return new DumpedKey(Key.in(key.database(), renamed), dumped.expiresAt(), dumped.payload(), dumped.siblings());
    }

    /// The namespace in which the user expects the keys of a namespace of the backup. It is [#DEFAULT] if a new prefix
    /// takes them out of their namespace; they then go wherever their new names belong.
    String expectedFor(String namespace) {
        if (from.equals(to)) {
            return namespace;
        } else if (kind == Kind.NAMESPACE) {
            return to.length() == 0
                    ? DEFAULT
                    : to.toString().substring(0, to.toString().length() - 1);
        }
        return startsWith(to.bytes(), prefixOf(namespace)) ? namespace : DEFAULT;
    }

    private static boolean startsWith(byte[] name, Value prefix) {
        return name.length >= prefix.length()
                && Arrays.equals(name, 0, prefix.length(), prefix.bytes(), 0, prefix.length());
    }
}
