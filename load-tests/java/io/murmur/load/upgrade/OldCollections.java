package io.murmur.load.upgrade;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Clients;
import io.murmur.load.drill.Findings;
import io.murmur.load.drill.NumberedCollection;
import io.murmur.load.drill.NumberedCollection.DataType;
import io.murmur.load.operator.RowCollections;
import io.murmur.load.target.Caller;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Readiness;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/// Collections that the released version creates. They are written throughout the upgrade, and then grow
/// beyond that version's limit of 10,000 leaderless elements.
final class OldCollections {

    private static final int NEAR_LIMIT = 9_800;
    private static final int BEYOND_LIMIT = 12_000;
    private static final int TIMEOUT_MILLIS = 8_000;

    /// The released version rewrites a whole collection for each change, so a higher rate would delay other clients.
    private static final int PAUSE_MILLIS = 200;

    /// Grows by a bulk command in each stage. Inner pages must not buffer its elements while a released node runs.
    private final RowCollections bulkLoaded = new RowCollections(UpgradeDrill.OLD_RAFT + ":", DataType.ZSET, 0);

    private int bulkElements = 1_000;

    private final List<RowCollections> namespaces = List.of(
            bulkLoaded,
            new RowCollections("", DataType.SET, NEAR_LIMIT),
            new RowCollections("passive:", DataType.HASH, NEAR_LIMIT));
    private final AdminClient questions;
    private final Findings findings;

    private interface Step {
        void run(RowCollections collections, Caller caller) throws IOException;
    }

    OldCollections(AdminClient questions, Findings findings) {
        this.questions = questions;
        this.findings = findings;
    }

    /// Fills the collections. Each node must acknowledge a write to each of them.
    void write(List<Integer> nodes) throws IOException {
        bulkElements += NumberedCollection.BATCH;
        bulkLoaded.resize(bulkElements);
        for (int node : nodes) {
            retry(node, RowCollections::check);
        }
    }

    void grow(List<Integer> nodes) throws IOException {
        namespaces.forEach(collections -> collections.resize(BEYOND_LIMIT));
        write(nodes);
    }

    /// Checks that each node reflects all writes that were acknowledged before `beganNanos`. The replicas must agree.
    void read(String stage, List<Integer> nodes, long beganNanos) throws IOException {
        for (int node : nodes) {
            retry(
                    node,
                    (collections, caller) ->
                            collections.read(caller, beganNanos, "through node " + node + " after: " + stage));
        }
    }

    private void retry(int node, Step step) throws IOException {
        int seconds = Math.toIntExact(questions.limitMillis() / 1_000);
        try (Caller caller = new Caller(List.of(questions.nodes().address(node)), questions.login(), TIMEOUT_MILLIS)) {
            for (RowCollections collections : namespaces) {
                Readiness.await(collections.name() + " at node " + node, seconds, List.of(), () -> {
                    if (!caller.connect()) {
                        return false;
                    }
                    step.run(collections, caller);
                    return true;
                });
            }
        }
    }

    /// Changes the collections through random nodes while `work` runs.
    void writeDuring(String stage, Clients clients, UpgradeDrill.Work work) throws IOException {
        AtomicBoolean isDone = new AtomicBoolean();
        var errors = CompletableFuture.supplyAsync(
                () -> writeUntil(isDone, clients), Thread.ofPlatform().daemon()::start);
        try {
            work.run();
        } finally {
            isDone.set(true);
            findings.errors(stage + ", old collections", errors.join());
        }
    }

    private Map<String, Integer> writeUntil(AtomicBoolean isDone, Clients clients) {
        Map<String, Integer> errors = new TreeMap<>();
        RandomGenerator random = new SplittableRandom();
        while (!isDone.get()) {
            try (Caller caller = clients.caller(random.nextInt(clients.size()), TIMEOUT_MILLIS)) {
                if (caller.connect()) {
                    namespaces.get(random.nextInt(namespaces.size())).operate(caller, random);
                }
            } catch (IOException failed) {
                errors.merge(
                        failed instanceof RespClient.RefusedException refused ? refused.code() : "no answer",
                        1,
                        Integer::sum);
            }
            Pause.millis(PAUSE_MILLIS);
        }
        return errors;
    }

    void report() {
        for (RowCollections collections : namespaces) {
            findings.say(collections.name() + ": " + collections.summary());
            findings.faults(collections.violations());
        }
    }
}
