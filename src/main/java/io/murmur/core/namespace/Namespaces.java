package io.murmur.core.namespace;

import io.murmur.core.machine.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the namespace of a key by its prefix up to the first `:`. Keys without a configured prefix belong to the
/// default namespace. A namespace holds in all numbered databases. Immutable.
public final class Namespaces implements NamespaceSource {

    private static final byte SEPARATOR = ':';

    private final Namespace fallback;
    private final List<Namespace> named;
    private final List<Namespace> all;
    private final List<byte[]> prefixes;
    private final boolean isChanging;
    private final byte @Nullable [] reserved;

    /// @param fallback the default namespace
    /// @param named the other namespaces, with distinct names
    public Namespaces(Namespace fallback, List<Namespace> named) {
        this(fallback, named, false, null);
    }

    private Namespaces(Namespace fallback, List<Namespace> named, boolean isChanging, @Nullable String reserved) {
        this.isChanging = isChanging;
        this.reserved = reserved == null ? null : prefixOf(reserved);
        this.fallback = fallback;
        this.named = List.copyOf(named);
        this.all = Stream.concat(Stream.of(fallback), this.named.stream()).toList();
        this.prefixes = new ArrayList<>(named.size());
        for (Namespace namespace : this.named) {
            prefixes.add(prefixOf(namespace.name()));
        }
    }

    private static byte[] prefixOf(String name) {
        return (name + (char) SEPARATOR).getBytes(StandardCharsets.UTF_8);
    }

    /// The same namespaces while their quorums, or the number of replicas, change.
    ///
    /// @param reserved a namespace that is being added, whose keys nobody may use meanwhile; null if there is none
    public Namespaces changing(@Nullable String reserved) {
        return new Namespaces(fallback, named, true, reserved);
    }

    @Override
    public Namespaces current() {
        return this;
    }

    /// Whether some keys must not be used at the moment.
    public boolean hasReserved() {
        return reserved != null;
    }

    /// Whether a key will belong to a namespace that is being added.
    public boolean isReserved(Key key) {
        return reserved != null && hasPrefix(key, reserved);
    }

    /// The least W at which a write may have been acknowledged, unless its client asked for less.
    public int writeQuorumMin() {
        return isChanging
                ? 1
                : all.stream().mapToInt(Namespace::writeQuorum).min().orElse(1);
    }

    /// The same of W and R.
    public int quorumMin() {
        return Math.min(
                writeQuorumMin(),
                all.stream().mapToInt(Namespace::readQuorum).min().orElse(1));
    }

    public Namespace fallback() {
        return fallback;
    }

    public List<Namespace> named() {
        return named;
    }

    /// Whether any namespace uses sloppy quorums.
    public boolean anySloppy() {
        return fallback.sloppy() || named.stream().anyMatch(Namespace::sloppy);
    }

    /// The greatest write quorum of all sloppy namespaces; 0 if there is none.
    public int sloppyWriteQuorumMax() {
        int most = fallback.sloppy() ? fallback.writeQuorum() : 0;
        for (Namespace namespace : named) {
            most = Math.max(most, namespace.sloppy() ? namespace.writeQuorum() : 0);
        }
        return most;
    }

    /// The greatest read quorum of all namespaces.
    public int readQuorumMax() {
        int most = fallback.readQuorum();
        for (Namespace namespace : named) {
            most = Math.max(most, namespace.readQuorum());
        }
        return most;
    }

    /// All namespaces in a fixed order, the default one first.
    public List<Namespace> all() {
        return all;
    }

    @Override
    public Namespace of(Key key) {
        return all.get(placeOf(key));
    }

    /// The place of the key's namespace in [#all].
    public int placeOf(Key key) {
        for (int i = 0; i < prefixes.size(); i++) {
            if (hasPrefix(key, prefixes.get(i))) {
                return i + 1;
            }
        }
        return 0;
    }

    private static boolean hasPrefix(Key key, byte[] prefix) {
        byte[] bytes = key.bytes();
        int to = key.nameAt() + prefix.length;
        return bytes.length >= to && Arrays.equals(bytes, key.nameAt(), to, prefix, 0, prefix.length);
    }
}
