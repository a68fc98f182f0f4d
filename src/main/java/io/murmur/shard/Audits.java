package io.murmur.shard;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.Inquiry;
import io.murmur.consensus.audit.KeyInquiry;
import io.murmur.consensus.audit.ReplicaComparison;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.consensus.group.GroupMessage.ToAuditor;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// Asks the replicas of groups what they hold, for operators. All its methods run on the thread of the shard.
public final class Audits implements Ticking {

    private static final int ORDERS_MAX = 4;
    /// How many groups an order looks at together.
    private static final int AT_ONCE = 4;
    /// Idle HTTP connections are closed after 30 s.
    private static final int MILLIS_MAX = 25_000;

    /// How long a comparison goes on after an unfinished report, if nobody comes back with its ticket.
    private static final int UNCLAIMED_MILLIS = 15_000;

    private final Shard shard;
    private final SortedMap<Integer, List<NodeId>> members;
    private final DialogueTable dialogues = new DialogueTable(DialogueTable.askerOf(System.nanoTime(), 0));
    private final List<Order<?>> orders = new ArrayList<>();
    /// The comparisons among `orders` that have a ticket.
    private final Map<Ticket, Order<ComparedReplicas>> tickets = new LinkedHashMap<>();

    private record Ticket(long number, List<Integer> partitions, boolean reads) {}

    /// @param members the replicas of each group
    Audits(Shard shard, SortedMap<Integer, List<NodeId>> members) {
        this.shard = shard;
        this.members = members;
    }

    /// Makes an inquiry.
    ///
    /// @param <R> what it reports
    @FunctionalInterface
    private interface Inquiries<R> {
        /// @param earlier the reports of those that have ended
        Inquiry<R> at(int partition, List<R> earlier);
    }

    /// Inquiries at several groups.
    private final class Order<R> {

        private final ArrayDeque<Integer> waiting;
        private final Inquiries<R> inquiries;
        private final SortedMap<Integer, Inquiry<R>> running = new TreeMap<>();
        private final List<R> reports = new ArrayList<>();
        private long untilNanos;
        /// Null after a report, until somebody asks for the next one.
        private @Nullable CompletableFuture<List<R>> done;
        private boolean hasTicket;

        private Order(Collection<Integer> partitions, Inquiries<R> inquiries) {
            this.waiting = new ArrayDeque<>(partitions);
            this.inquiries = inquiries;
        }

        private void reportTo(CompletableFuture<List<R>> next, int millis) {
            report();
            done = next;
            untilNanos = shard.now().nanosAfterMillis(millis);
        }

        private static Outputs<Void> to(int partition, Shard shard) {
            return (node, message, _) -> shard.send(partition, node, message);
        }

        private void receive(int partition, NodeId from, ToAuditor answer) {
            Inquiry<R> asked = running.get(partition);
            if (asked != null) {
                asked.answered(from, answer, shard.now(), to(partition, shard));
            }
        }

        private void tick() {
            running.forEach((partition, inquiry) -> inquiry.tick(shard.now(), to(partition, shard)));
        }

        /// @return whether there is nothing more to do
        private boolean goOn() {
            collect();
            while (running.size() < AT_ONCE && !waiting.isEmpty()) {
                int partition = waiting.remove();
                Inquiry<R> next = inquiries.at(partition, reports);
                running.put(partition, next);
                next.begin(shard.now(), to(partition, shard));
                collect();
            }
            boolean isLate = shard.now().hasReached(untilNanos);
            if (done == null) {
                return isLate;
            }
            if (!isLate && !running.isEmpty()) {
                return false;
            }
            report();
            untilNanos = shard.now().nanosAfterMillis(UNCLAIMED_MILLIS);
            return running.isEmpty() || !hasTicket;
        }

        /// Reports what is known so far, if somebody waits.
        private void report() {
            if (done != null) {
                List<R> found = new ArrayList<>(reports);
                running.values().forEach(inquiry -> found.add(inquiry.report()));
                waiting.forEach(
                        partition -> found.add(inquiries.at(partition, reports).report()));
                // Who waits makes a long document of it.
                done.completeAsync(() -> found);
                done = null;
            }
        }

        private void collect() {
            running.values().stream().filter(Inquiry::isDone).forEach(inquiry -> reports.add(inquiry.report()));
            running.values().removeIf(Inquiry::isDone);
        }
    }

    /// Compares the replicas of groups.
    ///
    /// @param reads whether to compare their rows, not only how far they are
    /// @param ticket 0, or a random number: then a comparison that runs out of time goes on, and the same call
    ///     again reports all that it has found since its beginning
    public void compare(
            List<Integer> partitions, boolean reads, long ticket, CompletableFuture<List<ComparedReplicas>> done) {
        compare(partitions, reads, ticket, MILLIS_MAX, done);
    }

    /// @param millis after which it reports, finished or not
    void compare(
            List<Integer> partitions,
            boolean reads,
            long ticket,
            int millis,
            CompletableFuture<List<ComparedReplicas>> done) {
        tickets.values().retainAll(orders);
        Ticket name = new Ticket(ticket, List.copyOf(partitions), reads);
        Order<ComparedReplicas> order = tickets.get(name);
        if (order == null) {
            order = new Order<>(partitions, (partition, earlier) -> comparison(partition, reads, earlier));
        }
        if (ticket != 0) {
            order.hasTicket = true;
            tickets.put(name, order);
        }
        orders.remove(order);
        begin(order, millis, done);
    }

    private ReplicaComparison comparison(int partition, boolean reads, List<ComparedReplicas> earlier) {
        List<NodeId> replicas = replicasOf(partition);
        Set<NodeId> away = awayOf(replicas);
        // Nobody waits for them again and again.
        earlier.forEach(report -> away.addAll(report.silent()));
        return new ReplicaComparison(partition, replicas, reads, away, dialogues.open());
    }

    /// Asks what a key holds at each replica of its group.
    public void explain(int partition, Key key, CompletableFuture<List<ShownKey>> done) {
        List<NodeId> replicas = replicasOf(partition);
        begin(
                new Order<>(
                        List.of(partition),
                        (_, _) -> new KeyInquiry(partition, key, replicas, awayOf(replicas), dialogues.open())),
                MILLIS_MAX,
                done);
    }

    /// A group may be dropped while it waits for its turn. Then no node answers for it.
    private List<NodeId> replicasOf(int partition) {
        return Objects.requireNonNullElseGet(members.get(partition), () -> List.copyOf(shard.nodes()));
    }

    private Set<NodeId> awayOf(List<NodeId> replicas) {
        Set<NodeId> away = new TreeSet<>(replicas);
        away.removeIf(shard::isReachable);
        return away;
    }

    private <R> void begin(Order<R> order, int millis, CompletableFuture<List<R>> done) {
        order.reportTo(done, millis);
        if (orders.size() >= ORDERS_MAX) {
            done.completeExceptionally(new RejectedExecutionException(
                    "this node already does this for " + ORDERS_MAX + " others; try again later"));
        } else if (!order.goOn()) {
            orders.add(order);
        }
    }

    void receive(int partition, NodeId from, ToAuditor answer) {
        orders.forEach(order -> order.receive(partition, from, answer));
        orders.removeIf(Order::goOn);
    }

    @Override
    public boolean needsTicks() {
        return !orders.isEmpty();
    }

    @Override
    public void tick() {
        orders.forEach(Order::tick);
        orders.removeIf(Order::goOn);
    }
}
