package io.murmur.transport.wire.message;

import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.replica.message.EncodedMerge;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.Element;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Encodes the messages of runs (`src/main/java/io/murmur/transport/wire/FORMATS.md`, "Runs").
final class RunBodies {

    /// Written instead of the type of an element when a request is for the whole key.
    private static final int WHOLE_KEY = 0;

    private RunBodies() {}

    static void writeMerges(RunRequest.Merges run, BytesWriter out) {
        writeHead(run.routingAt(0).correlation(), run.size(), out);
        for (EncodedMerge merge : run.merges()) {
            Fields.writeRouting(merge.routing(), out);
            merge.body().writeTo(out.varint(merge.body().length()));
        }
    }

    static RunRequest.Merges readMerges(BytesReader in) {
        return new RunRequest.Merges(readAll(in, merge -> merge.routing().correlation(), RunBodies::readMerge));
    }

    /// Copies the body. A slice would keep its whole frame in memory while it waits for the lane.
    private static EncodedMerge readMerge(BytesReader in) {
        return new EncodedMerge(Fields.readRouting(in), ByteSlice.ofOwned(in.bytes()));
    }

    static void writeComparisons(RunRequest.Comparisons run, BytesWriter out) {
        writeHead(run.routingAt(0).correlation(), run.size(), out);
        for (ReplicaRequest.Query query : run.queries()) {
            Fields.writeRouting(query.routing(), out);
            if (query instanceof ReplicaRequest.ReadElement(_, var key, var element, var digest)) {
                Fields.writeKey(key, out);
                out.i64(digest)
                        .u8(Element.codeOf(element.type()))
                        .bytes(Objects.requireNonNull(element.name()).bytes());
            } else {
                var compare = (ReplicaRequest.Compare) query;
                Fields.writeKey(compare.key(), out);
                Fields.writeAmount(
                        compare.fullBytesMax(), out.i64(compare.digest()).u8(WHOLE_KEY));
            }
        }
    }

    static RunRequest.Comparisons readComparisons(BytesReader in) {
        return new RunRequest.Comparisons(
                readAll(in, compare -> compare.routing().correlation(), RunBodies::readCompare));
    }

    private static ReplicaRequest.Query readCompare(BytesReader in) {
        Routing routing = Fields.readRouting(in);
        Key key = Fields.readKey(in);
        long digest = in.i64();
        int type = in.u8();
        return type == WHOLE_KEY
                ? new ReplicaRequest.Compare(routing, key, Fields.readAmount(in), digest)
                : new ReplicaRequest.ReadElement(
                        routing, key, new Element(Element.typeOf(type), Fields.readValue(in)), digest);
    }

    static void writeAcknowledgements(ReplicaReply.OfRun run, BytesWriter out) {
        writeHead(run.correlation(), run.replies().size(), out);
        for (ReplicaReply reply : run.replies()) {
            Invariant.check(reply.isPlainAcknowledgement(), "only acknowledgements of a run travel together");
            out.i64(reply.correlation());
        }
    }

    static ReplicaReply.OfRun readAcknowledgements(BytesReader in) {
        return new ReplicaReply.OfRun(
                readAll(in, ReplicaReply::correlation, next -> new ReplicaReply.Stored(next.i64())));
    }

    /// Like every body, that of a run begins with a correlation id.
    private static void writeHead(long firstCorrelation, int size, BytesWriter out) {
        Invariant.check(size <= RunRequest.SIZE_MAX, "the receiver accepts a run of this size");
        out.i64(firstCorrelation).varint(size);
    }

    private static <T> List<T> readAll(
            BytesReader in, ToLongFunction<T> correlationOf, Function<BytesReader, T> reader) {
        long firstCorrelation = in.i64();
        int size = in.count(RunRequest.SIZE_MAX);
        List<T> items = new ArrayList<>(size);
        while (items.size() < size) {
            items.add(reader.apply(in));
        }
        if (items.isEmpty() || correlationOf.applyAsLong(items.getFirst()) != firstCorrelation) {
            throw new MalformedBytes("a run must begin with the correlation id of its first item");
        }
        return items;
    }
}
