package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.MergedPage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Executes a scan of one partition: counts its keys, or lists one page of them. A count needs one replica. A page is
/// merged from the pages of R replicas. If a replica refuses or does not reply in time, the next replica is asked.
///
/// The replicas' pages may disagree on some keys ([MergedPage]). The coordinator takes these keys
/// ([#takeUncertainKeys]) and starts an ordinary read for each of them, with a ticket from [#ticketOf]. Keys that turn
/// out to have no value are left out of the page. The scan fails if one of these reads fails, or if the deadline
/// passes.
final class ScanMachine implements ParentRequest {

    /// The maximum number of keys that are read for one page. They are read at the same time, and their values may be
    /// large.
    static final int UNCERTAIN_KEYS_MAX = 64;

    /// A time at which no value has expired yet.
    private static final long BEFORE_ALL_EXPIRY = Long.MIN_VALUE;

    private final Target target;
    private final Ticket ticket;
    private final Parameters parameters;
    private final ReplicationLimits limits;
    private final boolean readsUncertainKeys;
    private final boolean includesExpired;
    private final Map<NodeId, ReplicaReply.RowsListed> pages = new TreeMap<>();
    /// The keys that were read and turned out to have no value.
    private final Set<Key> keysWithoutValue = new TreeSet<>();
    private @Nullable MergedPage mergedPage;
    private List<Key> uncertainKeys = List.of();
    private boolean isAbandoned;
    /// The number of reads of single keys that have not finished.
    private int pendingReads;
    private int nextReplicaIndex;
    private long retryNanos;
    /// The time that decides whether a value has expired.
    private long wallMillis;

    /// The parameters of a scan.
    ///
    /// @param operation a [ClientOperation.List] or a [ClientOperation.Count]
    /// @param quorum the number of replicas that must reply, which is 1 for a count
    /// @param preferred the replicas in the order in which they are asked, with the reachable ones first
    record Parameters(ClientOperation operation, int quorum, List<NodeId> preferred) {}

    ScanMachine(Target target, Ticket ticket, Parameters parameters, CoordinatorSettings settings) {
        this.target = target;
        this.ticket = ticket;
        this.parameters = parameters;
        this.limits = settings.limits();
        this.readsUncertainKeys = settings.safeguards().has(Safeguard.READ_DISPUTED_KEYS);
        this.includesExpired = parameters.operation() instanceof ClientOperation.List list
                && list.includesExpired()
                && settings.safeguards().has(Safeguard.FLUSH_EXPIRED_KEYS);
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        wallMillis = includesExpired ? BEFORE_ALL_EXPIRY : now.wallMillis();
        // While a replica moves, the quorum must hold among both the old and the new replicas, so ask one more.
        int extraReplicas = target.voters().isJoint() ? 1 : 0;
        for (int asked = 0;
                asked
                        < Math.min(
                                parameters.quorum() + extraReplicas,
                                parameters.preferred().size());
                asked++) {
            askNext(now, out);
        }
    }

    private void askNext(Now now, Outputs<Outcome> out) {
        retryNanos = now.nanosAfterMillis(limits.resendMillis() + target.allowanceMillis());
        List<NodeId> preferred = parameters.preferred();
        // Go round the list, and skip the replicas that have already sent their page.
        while (pages.containsKey(preferred.get(nextReplicaIndex % preferred.size()))) {
            nextReplicaIndex++;
        }
        NodeId replica = preferred.get(nextReplicaIndex % preferred.size());
        nextReplicaIndex++;
        ReplicaRequest request = switch (parameters.operation()) {
            case ClientOperation.List(_, var fromHash, var limit, var database, _, _) ->
                new ReplicaRequest.ListRows(target.routing(0), fromHash, limit, wallMillis, database);
            case ClientOperation.Count _ -> new ReplicaRequest.Count(target.routing(0));
            case ClientOperation.OfKey _, ClientOperation.Confirm _ ->
                throw new IllegalStateException("a scan can only list or count keys");
        };
        out.send(replica, request, ticket.remainingMillis(now));
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (mergedPage != null || !target.replicas().contains(from)) {
            return;
        }
        switch (reply) {
            case ReplicaReply.RowsListed page -> {
                pages.put(from, page);
                if (target.voters().count(pages::containsKey) >= parameters.quorum()) {
                    mergePages(out);
                }
            }
            case ReplicaReply.Counted(_, var keys) -> ticket.answer(new Outcome.Counted(keys), out);
            case ReplicaReply.Refused _, ReplicaReply.StaleEpoch _ -> {
                if (nextReplicaIndex < parameters.preferred().size()) {
                    askNext(now, out);
                }
            }
            case ReplicaReply.OfPurge _,
                    ReplicaReply.OfRun _,
                    ReplicaReply.Stored _,
                    ReplicaReply.OfWrite _,
                    ReplicaReply.OfRead _ -> {}
        }
    }

    private void mergePages(Outputs<Outcome> out) {
        MergedPage page = MergedPage.of(List.copyOf(pages.values()), UNCERTAIN_KEYS_MAX);
        mergedPage = page;
        if (readsUncertainKeys) {
            uncertainKeys = page.uncertainKeys();
            pendingReads = uncertainKeys.size();
        }
        finishIfAllKeysRead(page, out);
    }

    /// Returns the keys that must be read because the replicas disagree on them. Each key is returned only once.
    List<Key> takeUncertainKeys() {
        List<Key> keys = uncertainKeys;
        uncertainKeys = List.of();
        return keys;
    }

    /// Returns the number of replicas that must reply to the scan, and to each read of a single key.
    int quorum() {
        return parameters.quorum();
    }

    @Override
    public long correlation() {
        return target.correlation();
    }

    /// Returns a ticket for the read of `key`, which delivers the outcome of that read to this scan.
    Ticket ticketOf(Key key) {
        return new Ticket(new Ticket.KeyOfParent(this, key), ticket);
    }

    /// Handles the outcome of the read of one key.
    @Override
    public void onKeyDone(Key key, Outcome outcome, Outputs<Outcome> out) {
        MergedPage page = mergedPage;
        if (isDone() || page == null) {
            return;
        }
        if (!(outcome instanceof Outcome.Read(var object))) {
            ticket.answer(outcome, out);
            return;
        }
        if (!object.isAliveAt(wallMillis)) {
            keysWithoutValue.add(key);
        }
        pendingReads--;
        finishIfAllKeysRead(page, out);
    }

    private void finishIfAllKeysRead(MergedPage page, Outputs<Outcome> out) {
        if (pendingReads == 0) {
            List<Key> keys = new ArrayList<>(page.keys());
            keys.removeIf(keysWithoutValue::contains);
            ticket.answer(new Outcome.Listed(keys, page.nextHash(), page.last(), agreedKeysOf(page)), out);
        }
    }

    private List<Key> agreedKeysOf(MergedPage page) {
        if (parameters.operation() instanceof ClientOperation.List list
                && list.readQuorum() > 0
                && pages.keySet().containsAll(target.replicas())) {
            return page.keys().stream()
                    .filter(key -> Collections.binarySearch(page.uncertainKeys(), key) < 0)
                    .toList();
        }
        return List.of();
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (mergedPage == null && now.hasReached(retryNanos)) {
            askNext(now, out);
        }
    }

    @Override
    public void abandon() {
        isAbandoned = true;
    }

    @Override
    public boolean isDone() {
        return isAbandoned || ticket.isOver();
    }

    @Override
    public Ticket ticket() {
        return ticket;
    }
}
