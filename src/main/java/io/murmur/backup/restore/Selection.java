package io.murmur.backup.restore;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Selects the keys of a backup to restore, and gives them their new names.
///
/// @param namespaces the namespaces of the backup that can contain selected keys
/// @param oldPrefix the prefix of the selected names, or the whole name for [Kind#KEY]
/// @param newPrefix the text that replaces `oldPrefix` in the restored names
/// @param databaseMask the selected databases, as a bit mask
public record Selection(Kind kind, List<String> namespaces, Value oldPrefix, Value newPrefix, int databaseMask) {

    public static final String DEFAULT_NAMESPACE = "default";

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
        return namespace.equals(DEFAULT_NAMESPACE) ? Value.EMPTY : Value.of(namespace + ":");
    }

    /// Returns whether the whole backup is selected. Only then are users and scripts restored too.
    boolean isFull() {
        return kind == Kind.ALL && databaseMask == Key.ALL_DATABASES;
    }

    /// Returns whether the selection consists of whole namespaces.
    boolean hasWholeNamespaces() {
        return kind == Kind.ALL || kind == Kind.NAMESPACE;
    }

    /// Returns whether the selection consists of whole namespaces with all their databases, under their own names.
    boolean keepsNamespaces() {
        return hasWholeNamespaces() && databaseMask == Key.ALL_DATABASES && oldPrefix.equals(newPrefix);
    }

    /// Returns the key under its new name, or null if the key is not selected.
    @Nullable
    DumpedKey apply(DumpedKey dumpedKey) {
        Key key = dumpedKey.key();
        byte[] name = key.name();
        if (!key.isInAnyOf(databaseMask)
                || !startsWith(name, oldPrefix)
                || (kind == Kind.KEY && name.length != oldPrefix.length())) {
            return null;
        } else if (oldPrefix.equals(newPrefix)) {
            return dumpedKey;
        }
        int suffixLength = name.length - oldPrefix.length();
        byte[] renamed = Arrays.copyOf(newPrefix.bytes(), newPrefix.length() + suffixLength);
        System.arraycopy(name, oldPrefix.length(), renamed, newPrefix.length(), suffixLength);
        return new DumpedKey(
                Key.inDatabase(key.database(), renamed),
                dumpedKey.expiresAt(),
                dumpedKey.payload(),
                dumpedKey.siblings(),
                dumpedKey.siblingExpiries());
    }

    /// Returns the namespace that the cluster must have for the keys from the given namespace of the backup.
    /// Returns [#DEFAULT_NAMESPACE] if a new prefix moves the keys out of their namespace. Such keys go to
    /// whichever namespace their new names select.
    String expectedNamespaceFor(String namespace) {
        if (oldPrefix.equals(newPrefix)) {
            return namespace;
        } else if (kind == Kind.NAMESPACE) {
            // The new prefix is the name of the new namespace followed by a colon.
            return newPrefix.length() == 0
                    ? DEFAULT_NAMESPACE
                    : newPrefix.toString().substring(0, newPrefix.toString().length() - 1);
        }
        return startsWith(newPrefix.bytes(), prefixOf(namespace)) ? namespace : DEFAULT_NAMESPACE;
    }

    /// Returns whether the new names of the keys lead into one of these namespaces.
    boolean receives(String namespace, Collection<String> all) {
        String receiver = all.stream()
                .filter(name -> !name.equals(DEFAULT_NAMESPACE) && startsWith(newPrefix.bytes(), prefixOf(name)))
                .findAny()
                .orElse(DEFAULT_NAMESPACE);
        return !oldPrefix.equals(newPrefix) && receiver.equals(namespace);
    }

    private static boolean startsWith(byte[] name, Value prefix) {
        return name.length >= prefix.length()
                && Arrays.equals(name, 0, prefix.length(), prefix.bytes(), 0, prefix.length());
    }
}
