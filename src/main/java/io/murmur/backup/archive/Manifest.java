package io.murmur.backup.archive;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The description of one backup. It lists all chunks that a restore needs.
///
/// @param name unique in its archive; later backups have greater names
/// @param sequence one more than that of the backup which this one was compared with
/// @param uploadedBytes what this backup added to the target, after compression
/// @param parts only those that have keys
public record Manifest(
        String name, String clusterId, long sequence, ClusterState state, long uploadedBytes, List<Part> parts) {

    /// No namespace has a colon in its name.
    private static final String FENCES = ":fences";

    /// The keys of one partition of a namespace, or its [fences][Manifest#fencesOf].
    ///
    /// @param bytes of keys and values, before compression
    /// @param layers oldest first; an entry replaces those of its key in earlier layers
    public record Part(String namespace, int partition, long keys, long bytes, List<Layer> layers) {

        public Part {
            layers = List.copyOf(layers);
        }

        /// Whether it has keys or fences of a namespace.
        public boolean isOf(String name) {
            return namespace.equals(name) || namespace.equals(fencesOf(name));
        }

        boolean hasFences() {
            return namespace.endsWith(FENCES);
        }
    }

    /// Keys and deletions in ascending order.
    ///
    /// @param bytes the length of all its chunks, before compression
    /// @param chunks their hashes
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

    /// The name under which the parts with the fences of a namespace are stored.
    public static String fencesOf(String namespace) {
        return namespace + FENCES;
    }

    public long keys() {
        return parts.stream()
                .filter(part -> !part.hasFences())
                .mapToLong(Part::keys)
                .sum();
    }

    public long fences() {
        return parts.stream().filter(Part::hasFences).mapToLong(Part::keys).sum();
    }

    /// The size of all keys and values, before compression.
    public long bytes() {
        return parts.stream().mapToLong(Part::bytes).sum();
    }

    /// The names of all chunk files.
    public Stream<String> files() {
        return parts.stream()
                .flatMap(part -> part.layers().stream())
                .flatMap(layer -> layer.chunks().stream())
                .map(SealedFiles::chunkFile);
    }
}
