package io.murmur.backup.archive;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The description of one backup. It lists all chunks that a restore needs.
///
/// A backup consists of [Part]s, a part consists of [Layer]s, and a layer is stored in chunk files. Besides keys, a
/// backup holds *fences*: the highest fencing token that each key has seen. Fences and the replies of `KV.ONCE` are
/// stored like keys, in parts of their own.
///
/// @param name the name of the backup. It is unique in the archive, and later backups have names that sort later.
/// @param sequence the sequence number of the cluster's previous backup plus one, or 1 for the first backup
/// @param uploadedBytes the number of bytes that this backup added to the target, after compression
/// @param parts the parts that contain keys. Empty parts are omitted.
public record Manifest(
        String name, String clusterId, long sequence, ClusterState state, long uploadedBytes, List<Part> parts) {

    /// The suffix that marks parts with fences. It cannot clash with a namespace, because namespace names contain
    /// no colon.
    private static final String FENCES_SUFFIX = ":fences";

    private static final String REPLIES_SUFFIX = ":replies";

    /// The keys of one partition of a namespace, or the fences or replies of that partition.
    ///
    /// @param keys the number of keys or fences
    /// @param bytes the size of the keys and values, before compression
    /// @param layers the layers, oldest first. An entry overrides all entries for the same key in older layers.
    public record Part(String namespace, int partition, long keys, long bytes, List<Layer> layers) {

        public Part {
            layers = List.copyOf(layers);
        }

        /// Returns whether this part holds keys or fences of the named namespace.
        public boolean belongsTo(String name) {
            return namespace.equals(name) || namespace.equals(fencesName(name));
        }

        boolean holdsReplies() {
            return namespace.endsWith(REPLIES_SUFFIX);
        }

        boolean holdsFences() {
            return namespace.endsWith(FENCES_SUFFIX);
        }
    }

    /// A sequence of keys and deletions in ascending key order, stored in one or more chunk files.
    ///
    /// @param bytes the total length of the chunks, before compression
    /// @param chunks the hashes of the chunks, in order
    public record Layer(long bytes, List<String> chunks) {

        private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

        public Layer {
            chunks = List.copyOf(chunks);
            if (chunks.isEmpty() || !chunks.stream().allMatch(HASH.asMatchPredicate())) {
                throw new IllegalArgumentException("a layer needs chunks that are named by hashes");
            }
        }
    }

    public Manifest {
        parts = List.copyOf(parts);
    }

    /// Returns the name under which the fences of a namespace are stored, in place of the namespace's name.
    public static String fencesName(String namespace) {
        return namespace + FENCES_SUFFIX;
    }

    /// Returns the name under which the [ReplyEntry]s of a namespace are stored.
    public static String repliesName(String namespace) {
        return namespace + REPLIES_SUFFIX;
    }

    public boolean hasReplies() {
        return parts.stream().anyMatch(Part::holdsReplies);
    }

    public long keys() {
        return parts.stream()
                .filter(part -> !part.holdsFences() && !part.holdsReplies())
                .mapToLong(Part::keys)
                .sum();
    }

    public long fences() {
        return parts.stream().filter(Part::holdsFences).mapToLong(Part::keys).sum();
    }

    /// Returns the size of all keys and values, before compression.
    public long bytes() {
        return parts.stream().mapToLong(Part::bytes).sum();
    }

    /// Returns the names of all chunk files that this backup needs.
    public Stream<String> chunkFiles() {
        return parts.stream()
                .flatMap(part -> part.layers().stream())
                .flatMap(layer -> layer.chunks().stream())
                .map(SealedFiles::chunkFile);
    }
}
