package io.murmur.load.sides;

import io.murmur.load.target.Caller;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/// Clients that add unique members to three sets, with one client for each node.
///
/// - The first set is in the namespace with W = 1 ([BothSides]), so both sides of a network partition add to it.
/// - The second set is in a passive namespace.
/// - The third set needs a majority, and the clients also remove members from it.
///
/// A member must be present if its addition was acknowledged and no removal was requested. It must be absent if its
/// removal was acknowledged.
public final class Members implements AutoCloseable {

    private static final int PAUSE_MILLIS = 50;
    /// The number of iterations between adding a member and removing it.
    private static final int TURNS_UNTIL_REMOVAL = 20;
    private static final int REMOVED_EACH = 3;

    /// The known state of one member.
    private enum State {
        ADDED,
        REMOVED,
        UNKNOWN,
        NEVER
    }

    private final Fleet fleet;
    private final String one;
    private final String passive;
    private final String majority;
    private final int timeoutMillis;
    private final Map<String, Map<String, State>> fates = new ConcurrentSkipListMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean running = true;

    /// @param stage a part of the set names that distinguishes this run from others
    public Members(Fleet fleet, String stage, int timeoutMillis) {
        this.fleet = fleet;
        this.one = "one:" + stage + ":members";
        this.passive = "passive:" + stage + ":members";
        this.majority = stage + ":members";
        this.timeoutMillis = timeoutMillis;
        fates.put(one, new ConcurrentSkipListMap<>());
        fates.put(passive, new ConcurrentSkipListMap<>());
        fates.put(majority, new ConcurrentSkipListMap<>());
    }

    public void start() {
        for (int node = 0; node < fleet.size(); node++) {
            int clientNode = node;
            threads.execute(() -> work(clientNode));
        }
    }

    private void work(int node) {
        try (Caller caller = fleet.caller(node, timeoutMillis)) {
            for (int number = 0; running; number++) {
                if (caller.connect()) {
                    turn(caller, node, number);
                }
                Pause.millis(PAUSE_MILLIS);
            }
        }
    }

    private void turn(Caller caller, int node, int number) {
        String member = node + "-" + number;
        String old = node + "-" + (number - TURNS_UNTIL_REMOVAL);
        change(caller, "SADD", one, member, State.ADDED);
        change(caller, "SADD", passive, member, State.ADDED);
        change(caller, "SADD", majority, member, State.ADDED);
        if (number % REMOVED_EACH == 0 && of(majority).get(old) == State.ADDED) {
            change(caller, "SREM", majority, old, State.REMOVED);
        }
    }

    private Map<String, State> of(String key) {
        return fates.computeIfAbsent(key, _ -> new ConcurrentSkipListMap<>());
    }

    private void change(Caller caller, String command, String key, String member, State then) {
        State before = of(key).getOrDefault(member, State.NEVER);
        of(key).put(member, State.UNKNOWN);
        try {
            if (caller.call(command, key, member) != null) {
                of(key).put(member, then);
            }
        } catch (RespClient.RefusedException e) {
            of(key).put(member, e.isNotExecuted() ? before : State.UNKNOWN);
        } catch (IOException e) {
            // The change may have taken effect, although no reply arrived.
            of(key).put(member, State.UNKNOWN);
        }
    }

    /// Returns one message for each wrong member that a node returns.
    ///
    /// @param millis the timeout for a reply
    public List<String> faults(long millis) {
        return EachNode.faults(
                fleet, millis, fates.keySet(), (caller, key, node) -> judge(key, caller.call("SMEMBERS", key), node));
    }

    private List<String> judge(String key, @Nullable String listing, int node) {
        List<String> faults = new ArrayList<>();
        Set<String> shown = new TreeSet<>(Arrays.asList((listing == null ? "" : listing).split("\\s+")));
        of(key).forEach((member, fate) -> {
            boolean isWrong =
                    shown.contains(member) ? fate == State.REMOVED || fate == State.NEVER : fate == State.ADDED;
            if (isWrong) {
                faults.add(
                        (fate == State.ADDED ? "lost: " : "came back: ") + member + " of " + key + " on node " + node);
            }
        });
        return faults;
    }

    @Override
    public void close() {
        running = false;
        threads.close();
    }
}
