package io.murmur.backup.restore;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Selects the keys of a backup to restore, and gives them their new names.
///
/// @param namespaces the namespaces of the backup that can contain selected keys
/// @param from the prefix of the selected names, or the whole name for [Kind#KEY]
/// @param to the text that replaces `from` in the restored names
/// @param databases the selected databases, as a bit mask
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

    /// Returns the prefix that all keys of a namespace share. It is empty for the default namespace.
    public static Value prefixOf(String namespace) {
        return namespace.equals(DEFAULT) ? Value.EMPTY : Value.of(namespace + ":");
    }

    /// Returns whether the whole backup is selected. Only then are users and scripts restored too.
    boolean isFull() {
        return kind == Kind.ALL && databases == Key.ALL_DATABASES;
    }

    /// Returns whether the selection consists of whole namespaces.
    boolean hasWholeNamespaces() {
        return kind == Kind.ALL || kind == Kind.NAMESPACE;
    }

    /// Returns the key under its new name, or null if the key is not selected.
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

    /// Returns the namespace that the cluster must have for the keys from the given namespace of the backup.
    /// Returns [#DEFAULT] if a new prefix moves the keys out of their namespace. Such keys go to whichever
    /// namespace their new names select.
    String expectedNamespaceFor(String namespace) {
        if (from.equals(to)) {
            return namespace;
        } else if (kind == Kind.NAMESPACE) {
            // The new prefix is the name of the new namespace followed by a colon.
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
