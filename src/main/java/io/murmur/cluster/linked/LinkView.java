package io.murmur.cluster.linked;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.ClusterFormat;
import io.murmur.cluster.bootstrap.durable.Links.Link;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What one node has heard from the linked clusters. Mutable and not thread-safe.
///
/// The node stores this view, so that a restart during a cut keeps the age of the cut and the nodes of the other side.
/// The view also keeps a node from following a greeting of an earlier epoch, whose sender may have been declared lost.
public final class LinkView {

    private static final String NOT_CONNECTED = "this node has not connected yet";

    private static final class Heard {
        private @Nullable Greeting greeting;

        /// Why the last contact failed, or null if it brought `greeting`.
        private @Nullable String failure = NOT_CONNECTED;

        private long downSinceMillis = LinkedCluster.UP;
    }

    private final Safeguards safeguards;
    private final Map<ClusterId, Heard> heard = new LinkedHashMap<>();
    private List<Object> lastInputs = List.of();
    private LinkedClusters state = LinkedClusters.NONE;

    public LinkView(Safeguards safeguards) {
        this.safeguards = safeguards;
    }

    private Heard of(ClusterId cluster) {
        return heard.computeIfAbsent(cluster, _ -> new Heard());
    }

    /// Records the greeting that has arrived from the address of `link`.
    public void onGreeting(Link link, Greeting own, Greeting peer) {
        Heard last = of(link.cluster());
        if (!peer.cluster().equals(link.cluster())
                || !peer.map().partitions().equals(own.map().partitions())) {
            last.failure = rules(own).problemOf(link, peer);
        } else if (last.greeting != null
                && last.greeting.recovery() >= peer.recovery()
                && last.greeting.map().epoch() > peer.map().epoch()) {
            last.failure = "the node that answers at " + link.address() + " has an outdated view of its cluster";
        } else {
            last.greeting = peer;
            last.failure = null;
        }
    }

    public void onFailure(ClusterId cluster, String reason) {
        of(cluster).failure = reason;
    }

    public @Nullable Greeting greetingOf(ClusterId cluster) {
        return of(cluster).greeting;
    }

    public LinkRules rules(Greeting own) {
        return new LinkRules(
                own,
                own.links().current().stream()
                        .flatMap(link -> Stream.ofNullable(greetingOf(link.cluster())))
                        .toList(),
                safeguards);
    }

    /// Returns why no data crosses a link, or null if it works.
    public @Nullable String problemOf(Link link, Greeting own) {
        Heard last = of(link.cluster());
        return last.failure != null || last.greeting == null
                ? last.failure
                : rules(own).problemOf(link, last.greeting);
    }

    /// Returns the state for the protocols, and notes since when each link is down. The result stays the same
    /// object while nothing changes.
    public LinkedClusters update(Greeting own, long wallMillis) {
        heard.keySet().removeIf(cluster -> !own.links().includes(cluster));
        List<Object> inputs = List.of(
                own.links(),
                own.links().current().stream()
                        .map(link -> Arrays.asList(greetingOf(link.cluster()), problemOf(link, own) == null))
                        .toList());
        if (inputs.equals(lastInputs)) {
            return state;
        }
        lastInputs = inputs;
        List<LinkedCluster> all = new ArrayList<>();
        for (Link link : own.links().current()) {
            Heard last = of(link.cluster());
            Greeting peer = last.greeting;
            boolean isUp = problemOf(link, own) == null;
            last.downSinceMillis = isUp ? LinkedCluster.UP : Math.min(last.downSinceMillis, wallMillis);
            all.add(new LinkedCluster(
                    link.cluster(),
                    peer == null ? null : peer.stateOf(isUp),
                    peer == null || peer.links().isCopying(),
                    last.downSinceMillis,
                    peer == null ? 0 : peer.level(),
                    last.downSinceMillis));
        }
        state = new LinkedClusters(
                own.cluster(),
                all,
                new TreeSet<>(own.links().lost()),
                own.links().isCopying());
        return state;
    }

    public byte[] encode() {
        BytesWriter out = new BytesWriter(4096);
        ClusterFormat.writeAll(
                List.copyOf(heard.entrySet()),
                (entry, _) -> {
                    Greeting greeting = entry.getValue().greeting;
                    entry.getKey().writeTo(out);
                    out.i64(entry.getValue().downSinceMillis).bytes(greeting == null ? new byte[0] : greeting.encode());
                },
                out);
        return out.toByteArray();
    }

    /// Returns the view of a process that has just started. No link is connected.
    ///
    /// @throws io.murmur.bytes.MalformedBytes if the bytes are not a view
    public static LinkView decode(byte[] bytes, Safeguards safeguards) {
        LinkView view = new LinkView(safeguards);
        BytesReader in = new BytesReader(bytes);
        for (int left = in.count(in.remaining()); left > 0; left--) {
            Heard last = view.of(ClusterId.readFrom(in));
            last.downSinceMillis = in.i64();
            byte[] greeting = in.bytes();
            last.greeting = greeting.length == 0 ? null : Greeting.decode(greeting);
        }
        return view;
    }
}
