package io.murmur.leaderless.replica.message;

import io.murmur.machine.Message;
import java.util.List;
import java.util.function.IntPredicate;

/// The requests of a *run* for one replica. A run consists of the small reads or the small writes that a coordinator
/// starts in one batch. Their keys may be in any partitions.
///
/// Each request keeps its own [Routing], and is executed as if it had come alone. Only the messages are shared: the
/// replies return in a [ReplicaReply.OfRun] where possible ([RunReplies]).
public sealed interface RunRequest extends Message {

    /// The most requests in one message.
    int SIZE_MAX = 128;

    /// The size of the largest encoded object in a run.
    int OBJECT_BYTES_MAX = 2048;

    int size();

    Routing routingAt(int index);

    /// Returns the hash of the key that a request needs, as a hint. It has no meaning if the request is not valid.
    long keyHashAt(int index);

    /// Requests for lanes.
    sealed interface Changes extends RunRequest {

        /// Returns one of the requests.
        ///
        /// @throws io.murmur.bytes.MalformedBytes if it cannot be decoded
        ReplicaRequest.Change changeAt(int index);

        /// Returns the requests for some partitions.
        Changes only(IntPredicate partitions);
    }

    /// Requests for a reader.
    sealed interface Queries extends RunRequest {

        List<ReplicaRequest.Query> queries();

        @Override
        default int size() {
            return queries().size();
        }

        @Override
        default Routing routingAt(int index) {
            return queries().get(index).routing();
        }

        @Override
        default long keyHashAt(int index) {
            ReplicaRequest.Query query = queries().get(index);
            if (query instanceof ReplicaRequest.Read read) {
                return read.key().hash();
            }
            return query instanceof ReplicaRequest.Compare compare
                    ? compare.key().hash()
                    : 0;
        }
    }

    /// The first step of writes. Only a coordinator on the same node sends it.
    record CreateEvents(List<ReplicaRequest.CreateEvent> requests) implements Changes {

        @Override
        public int size() {
            return requests.size();
        }

        @Override
        public Routing routingAt(int index) {
            return requests.get(index).routing();
        }

        @Override
        public long keyHashAt(int index) {
            return requests.get(index).key().hash();
        }

        @Override
        public ReplicaRequest.Change changeAt(int index) {
            return requests.get(index);
        }

        @Override
        public Changes only(IntPredicate partitions) {
            return new CreateEvents(requests.stream()
                    .filter(request -> partitions.test(request.routing().partition()))
                    .toList());
        }
    }

    /// The second step of writes.
    record Merges(List<EncodedMerge> merges) implements Changes {

        public long bytes() {
            long bytes = 0;
            for (EncodedMerge merge : merges) {
                bytes += merge.body().length();
            }
            return bytes;
        }

        @Override
        public int size() {
            return merges.size();
        }

        @Override
        public Routing routingAt(int index) {
            return merges.get(index).routing();
        }

        @Override
        public long keyHashAt(int index) {
            return merges.get(index).keyHash();
        }

        @Override
        public ReplicaRequest.Change changeAt(int index) {
            return merges.get(index).decode();
        }

        @Override
        public Changes only(IntPredicate partitions) {
            return new Merges(merges.stream()
                    .filter(merge -> partitions.test(merge.routing().partition()))
                    .toList());
        }
    }

    /// The first step of reads. Only a coordinator on the same node sends it. The reply to a [ReplicaRequest.Read] of
    /// an object that is large or needs a read from disk is [ReplicaReply.Postponed].
    record CachedReads(List<ReplicaRequest.Query> queries) implements Queries {}

    /// The second step of reads: [ReplicaRequest.Compare] and [ReplicaRequest.ReadElement].
    record Comparisons(List<ReplicaRequest.Query> queries) implements Queries {}
}
