package io.murmur.backup.archive;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Encodes and decodes a [Manifest]. `src/main/java/io/murmur/backup/archive/FORMATS.md` describes the format.
///
/// The helper methods come in pairs of the same name: one writes to a [BytesWriter], and the other reads from a
/// [BytesReader].
final class ManifestFormat {

    private static final int HASH_BYTES = 32;

    /// The last of the plan arguments of a namespace that was left out. Earlier releases ignore it, because it is not
    /// a setting. It cannot be the name, which has no colon.
    private static final String SKIPPED = ":skipped";

    private ManifestFormat() {}

    static byte[] encode(Manifest manifest) {
        BytesWriter out = new BytesWriter(1 << 12);
        text(out, manifest.name());
        text(out, manifest.clusterId());
        out.varint(manifest.sequence()).i64(manifest.uploadedBytes());
        state(out, manifest.state());
        list(out, manifest.parts(), part -> part(out, part));
        // Without libraries, earlier releases can read the manifest.
        List<FeedPosition> feeds = manifest.state().feeds();
        if (!manifest.state().libraries().isEmpty() || !feeds.isEmpty()) {
            list(out, manifest.state().libraries(), source -> out.bytes(source.bytes()));
        }
        if (!feeds.isEmpty()) {
            list(out, feeds, feed -> {
                text(text(text(out, feed.namespace()), feed.stream()), feed.position())
                        .i64(feed.millis());
                list(out, feed.included(), transaction -> text(out, transaction));
            });
            ClusterState.Origin origin = manifest.state().origin();
            out.i64(origin.finishedMillis()).u8(origin.isByFollower() ? 1 : 0);
        }
        return out.toByteArray();
    }

    static Manifest read(SealedFiles files, String name) throws IOException {
        BytesReader in = new BytesReader(files.read(name));
        try {
            String backupName = text(in);
            String clusterId = text(in);
            long sequence = in.varint();
            long uploadedBytes = in.i64();
            ClusterState state = state(in);
            List<Manifest.Part> parts = list(in, ManifestFormat::part);
            List<Value> libraries = in.isAtEnd() ? List.of() : list(in, _ -> Value.ofOwned(in.bytes()));
            List<FeedPosition> feeds = in.isAtEnd()
                    ? List.of()
                    : list(
                            in,
                            _ -> new FeedPosition(
                                    text(in), text(in), text(in), in.i64(), list(in, ManifestFormat::text)));
            ClusterState.Origin origin =
                    in.isAtEnd() ? ClusterState.Origin.UNKNOWN : new ClusterState.Origin(in.i64(), in.u8() == 1);
            in.expectEnd();
            return new Manifest(
                    backupName,
                    clusterId,
                    sequence,
                    state.withLibraries(libraries).withFeeds(feeds, origin),
                    uploadedBytes,
                    parts);
        } catch (MalformedBytes | IllegalArgumentException malformed) {
            throw files.damaged(name, "is not a valid manifest: " + malformed.getMessage());
        }
    }

    private static void state(BytesWriter out, ClusterState state) {
        out.i64(state.startedAt().toEpochMilli());
        list(out, state.namespaces(), namespace -> {
            text(out, namespace.name());
            text(out, namespace.protocol());
            List<String> arguments = new ArrayList<>(namespace.planArguments());
            if (namespace.isSkipped()) {
                arguments.add(SKIPPED);
            }
            list(out, arguments, argument -> text(out, argument));
        });
        list(out, state.users(), user -> text(out, user));
        list(out, state.scripts(), script -> text(out, script));
        list(
                out,
                state.fencingTokens().entrySet(),
                token -> text(out, token.getKey()).varint(token.getValue()));
    }

    private static ClusterState state(BytesReader in) {
        Instant startedAt = Instant.ofEpochMilli(in.i64());
        List<ClusterState.Namespace> namespaces = list(in, ManifestFormat::namespace);
        List<String> users = list(in, ManifestFormat::text);
        List<String> scripts = list(in, ManifestFormat::text);
        Map<String, Long> tokens = list(in, _ -> Map.entry(text(in), in.varint())).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max));
        return new ClusterState(startedAt, namespaces, users, scripts, tokens);
    }

    private static ClusterState.Namespace namespace(BytesReader in) {
        String name = text(in);
        String protocol = text(in);
        List<String> arguments = list(in, ManifestFormat::text);
        boolean isSkipped = arguments.remove(SKIPPED);
        return new ClusterState.Namespace(name, protocol, arguments, isSkipped);
    }

    private static void part(BytesWriter out, Manifest.Part part) {
        text(out, part.namespace()).varint(part.partition()).varint(part.keys()).varint(part.bytes());
        list(out, part.layers(), layer -> {
            out.varint(layer.bytes());
            list(out, layer.chunks(), hash -> out.raw(HexFormat.of().parseHex(hash)));
        });
    }

    private static Manifest.Part part(BytesReader in) {
        // The fields are the namespace, the partition, the number of keys, their size, and the layers.
        return new Manifest.Part(
                text(in), in.count(Integer.MAX_VALUE), in.varint(), in.varint(), list(in, ManifestFormat::layer));
    }

    private static Manifest.Layer layer(BytesReader in) {
        return new Manifest.Layer(in.varint(), list(in, _ -> HexFormat.of().formatHex(in.raw(HASH_BYTES))));
    }

    static BytesWriter text(BytesWriter out, String text) {
        return out.bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(BytesReader in) {
        return new String(in.bytes(), StandardCharsets.UTF_8);
    }

    static <T> void list(BytesWriter out, Collection<T> elements, Consumer<T> writer) {
        out.varint(elements.size());
        elements.forEach(writer);
    }

    static <T> List<T> list(BytesReader in, Function<BytesReader, T> reader) {
        List<T> elements = new ArrayList<>();
        // Each element takes at least one byte, so a valid count cannot exceed the remaining bytes.
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            elements.add(reader.apply(in));
        }
        return elements;
    }
}
