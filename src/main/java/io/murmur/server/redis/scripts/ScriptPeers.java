package io.murmur.server.redis.scripts;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends a request about scripts to all reachable nodes, and collects their replies. Thread-safe.
///
/// A message has a tag, the number of its request, and a payload. Any message may be lost.
public final class ScriptPeers {

    private static final Logger LOG = LoggerFactory.getLogger(ScriptPeers.class);

    /// How long a request waits for a node that does not reply.
    public static final int TIMEOUT_MILLIS = 1_000;

    /// Beyond this number of open requests, new ones are not sent.
    private static final int OPEN_REQUESTS_MAX = 4_096;

    private static final int REPLY_TAG = 0;

    /// The connection to the other nodes.
    public interface Network {

        /// Returns the other nodes that are reachable. It is empty until all members know these messages.
        List<NodeId> reachable();

        void send(NodeId to, byte[] message);
    }

    /// What a node is asked to do.
    enum Kind {
        /// Stores the source of a script from `SCRIPT LOAD`.
        LOAD(1),
        /// Stores the source of a script from `EVAL`.
        REMEMBER(2),
        FLUSH(3),
        /// Replies with the source of the script with a digest. The reply is empty if there is none.
        FIND(4),
        /// Replies with the version of the function libraries.
        FUNCTIONS_VERSION(5);

        private final int tag;

        Kind(int tag) {
            this.tag = tag;
        }

        private static Kind of(int tag) {
            for (Kind kind : values()) {
                if (kind.tag == tag) {
                    return kind;
                }
            }
            throw new MalformedBytes("unknown type of request about scripts: " + tag);
        }
    }

    private final Network network;
    private final BiFunction<Kind, byte[], byte[]> responder;
    private final Map<Long, OpenRequest> open = new ConcurrentHashMap<>();
    private final AtomicLong lastNumber = new AtomicLong();

    /// @param responder executes the request of another node, and returns the reply
    ScriptPeers(Network network, BiFunction<Kind, byte[], byte[]> responder) {
        this.network = network;
        this.responder = responder;
    }

    /// Returns the replies that have arrived when all nodes have replied, when one reply is sufficient, or after the
    /// timeout.
    CompletableFuture<List<Value>> ask(Kind kind, byte[] payload, Predicate<Value> isSufficient) {
        List<NodeId> nodes = network.reachable();
        if (nodes.isEmpty() || open.size() >= OPEN_REQUESTS_MAX) {
            return CompletableFuture.completedFuture(List.of());
        }
        long number = lastNumber.incrementAndGet();
        OpenRequest request = new OpenRequest(nodes, isSufficient);
        open.put(number, request);
        byte[] message = encode(kind.tag, number, payload);
        nodes.forEach(node -> network.send(node, message));
        return request.done
                .completeOnTimeout(false, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .thenApply(_ -> {
                    open.remove(number);
                    return request.replies();
                });
    }

    /// Sends a request whose replies are not needed.
    void tell(Kind kind, byte[] payload) {
        byte[] message = encode(kind.tag, 0, payload);
        network.reachable().forEach(node -> network.send(node, message));
    }

    void receive(NodeId from, byte[] message) {
        try {
            BytesReader in = new BytesReader(message);
            int tag = in.u8();
            long number = in.varint();
            byte[] payload = in.bytes();
            if (tag == REPLY_TAG) {
                onReply(from, number, Value.ofOwned(payload));
                return;
            }
            byte[] reply = responder.apply(Kind.of(tag), payload);
            if (number != 0) {
                network.send(from, encode(REPLY_TAG, number, reply));
            }
        } catch (MalformedBytes malformed) {
            LOG.warn("Dropped a message about scripts from node {}: {}", from, malformed.getMessage());
        }
    }

    private void onReply(NodeId from, long number, Value reply) {
        OpenRequest request = open.get(number);
        if (request != null && request.add(from, reply)) {
            request.done.complete(true);
        }
    }

    private static byte[] encode(int tag, long number, byte[] payload) {
        return new BytesWriter(16).u8(tag).varint(number).shared(payload).toByteArray();
    }

    private static final class OpenRequest {
        private final CompletableFuture<Boolean> done = new CompletableFuture<>();
        private final Set<NodeId> missing;
        private final Predicate<Value> isSufficient;
        private final List<Value> replies = new ArrayList<>();

        private OpenRequest(List<NodeId> nodes, Predicate<Value> isSufficient) {
            this.missing = new TreeSet<>(nodes);
            this.isSufficient = isSufficient;
        }

        /// Records a reply, and returns whether the request is complete.
        private synchronized boolean add(NodeId from, Value reply) {
            missing.remove(from);
            replies.add(reply);
            return missing.isEmpty() || isSufficient.test(reply);
        }

        private synchronized List<Value> replies() {
            return List.copyOf(replies);
        }
    }
}
