package io.murmur.sim.spec;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.execution.ContentWrite;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Checks that the target of `COPY` and `RENAME` is always whole, old or new.
///
/// One client writes copies of several pages to one key, as the server does. It abandons some of them, and nodes fail
/// during others. Between the pages, it reads the key at any node. At the end, all replicas must free the rows of the
/// failed copies.
final class CopyRun {
    private static final int COPIES = 8;
    private static final int PAGES_MAX = 4;
    private static final int NAMES_PER_PAGE = 4;
    private static final long FAULT_MILLIS_MAX = 10;

    /// The time after which a page that got `UNKNOWN` cannot take effect any more.
    private static final long LINGERING_MILLIS = 1_500;

    private static final long FREEING_MILLIS = 65_000;
    private static final long LIFETIME_MILLIS = 900_000;

    private final SplittableRandom random;
    private final ScriptedCluster cluster;
    private final World world;
    private final Connection client;
    private final Findings findings;
    private final TestedKey target;

    /// What a reader may see: the last acknowledged copy, and those whose last page got `UNKNOWN` since.
    private final List<View> allowed = new ArrayList<>(List.of(View.ABSENT));

    private CopyRun(long seed, Safeguards safeguards) {
        this.world = new World(seed);
        this.random = world.stream();
        var shape = new ScriptedCluster.Shape(
                random.nextInt(3) == 0,
                random.nextInt(4) == 0 ? ConflictRule.LAST_WRITER : ConflictRule.SIBLINGS,
                true,
                random.nextInt(8) == 0,
                random.nextInt(4) == 0);
        this.cluster = new ScriptedCluster(world, shape, safeguards);
        this.client = new Connection(cluster, 1, shape.isPassive());
        this.findings = new Findings("seed " + seed + ", " + shape);
        this.target = new TestedKey("target", Family.HASH, random);
    }

    static Findings run(long seed, Safeguards safeguards) {
        return new CopyRun(seed, safeguards).run();
    }

    private Findings run() {
        cluster.startLateRows();
        cluster.moveReplicas(COPIES * ScriptedCluster.DETECTION_MILLIS / 2);
        for (int number = 0; number < COPIES && !target.isRetired(); number++) {
            copy(number);
            read();
            endFault();
        }
        cluster.endFaults();
        settle();
        if (!cluster.shape().moves() && random.nextInt(4) == 0) {
            checkFreeing();
        }
        findings.addFactsOf(cluster);
        return findings;
    }

    private void copy(int number) {
        KeyType type = random.nextInt(3) == 0 ? KeyType.SET : KeyType.HASH;
        long expiry = random.nextBoolean() ? Lifetime.PLAIN : world.wallMillis() + LIFETIME_MILLIS;
        int node = anyNode();
        int pages = 1 + random.nextInt(PAGES_MAX);
        int faultyPage = random.nextInt(2 * pages);
        SequencedMap<Value, Value> whole = new TreeMap<>();
        Value progress = Value.EMPTY;
        for (int page = 0; page < pages; page++) {
            if (page == faultyPage) {
                beginFault();
            }
            SequencedMap<Value, Value> entries = drawPage(page, type == KeyType.SET ? "" : "copy" + number);
            whole.putAll(entries);
            boolean isLast = page == pages - 1;
            var content = new KeyContent(new Content.Elements(type, entries), expiry);
            long startMillis = world.wallMillis();
            Connection.Answer answer =
                    client.writePage(node, target.key(), new ContentWrite(content, progress, isLast, false));
            Reply reply = answer.replies() == null ? null : answer.replies().getFirst();
            target.log(
                    startMillis,
                    "n" + node + " copy " + number + (isLast ? " ends with " : " writes ") + entries.keySet() + " -> "
                            + (reply instanceof Reply.Bulk ? "next" : answer));
            if (isLast && (answer.isUnknown() || Replies.OK.equals(reply))) {
                onLastPage(Connection.viewOf(new KeyContent(new Content.Elements(type, whole), expiry)), answer, pages);
                return;
            } else if (!(reply instanceof Reply.Bulk next) || random.nextInt(6) == 0) {
                findings.count("copies.failed");
                return;
            } else {
                progress = Value.ofOwned(next.bytes());
                read();
            }
        }
    }

    /// The copies use the same names, so that their values meet in the rows.
    private SequencedMap<Value, Value> drawPage(int page, String value) {
        SequencedMap<Value, Value> entries = new TreeMap<>();
        for (int left = NAMES_PER_PAGE; left > 0; left--) {
            entries.put(Value.of(page + "." + random.nextInt(NAMES_PER_PAGE)), Value.of(value));
        }
        return entries;
    }

    private void onLastPage(View copied, Connection.Answer answer, int pages) {
        if (!answer.isUnknown()) {
            allowed.clear();
            findings.count(pages > 1 ? "copies.staged" : "copies.small");
        }
        allowed.add(copied);
    }

    private void beginFault() {
        int victim = random.nextBoolean() ? cluster.firstReplicaOf(target.key()) : anyNode();
        boolean isCrash = random.nextBoolean();
        cluster.holdRepair(random.nextBoolean());
        world.after(random.nextLong(FAULT_MILLIS_MAX * World.MILLI), () -> {
            target.log(world.wallMillis(), "n" + victim + (isCrash ? " crashes" : " is cut off"));
            if (isCrash) {
                cluster.stop(victim, false);
            } else {
                cluster.split(node -> node == victim ? 1 : 0);
            }
        });
    }

    /// Often leaves a replica outdated for the next copy. After `UNKNOWN`, the next copy would be concurrent with the
    /// last one, and both would survive.
    private void endFault() {
        cluster.pass(FAULT_MILLIS_MAX);
        cluster.split(_ -> 0);
        IntStream.range(0, cluster.size()).forEach(cluster::start);
        target.log(world.wallMillis(), "all nodes are connected");
        if (allowed.size() > 1) {
            settle();
        } else {
            cluster.pass(ScriptedCluster.DETECTION_MILLIS);
        }
    }

    private void settle() {
        cluster.holdRepair(false);
        cluster.pass(LINGERING_MILLIS);
        if (!cluster.converge(_ -> true)) {
            target.retire();
            findings.violate("the replicas do not converge", target.lines());
        }
        IntStream.range(0, cluster.size()).forEach(this::read);
    }

    private void read() {
        read(anyNode());
    }

    private void read(int node) {
        long startMillis = world.wallMillis();
        View seen = client.read(node, target);
        if (seen == null || target.isRetired()) {
            return;
        }
        target.log(startMillis, "n" + node + " reads " + seen);
        findings.count("copies.reads");
        if (!allowed.contains(seen)) {
            target.retire();
            target.log(world.wallMillis(), "expected one of " + allowed);
            findings.violate("the target of a copy is not whole", target.lines());
        }
    }

    /// A target that does not exist is purged with its stages, so the check remembers them.
    private void checkFreeing() {
        List<Sibling> stages = IntStream.range(0, cluster.size())
                .mapToObj(node -> RowStage.allIn(cluster.storedAt(node, target.key())))
                .flatMap(List::stream)
                .toList();
        findings.checked().add("copies.hiddenValues", valuesHiddenBy(stages));
        cluster.pass(FREEING_MILLIS);
        settle();
        if (valuesHiddenBy(stages) > 0) {
            findings.violate("the rows of a failed copy stay", target.lines());
        }
    }

    private long valuesHiddenBy(List<Sibling> stages) {
        return IntStream.range(0, cluster.size())
                .mapToLong(node -> cluster.countValuesHiddenBy(stages, node, target.key()))
                .sum();
    }

    private int anyNode() {
        return random.nextInt(cluster.size());
    }
}
