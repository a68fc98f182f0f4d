package io.murmur.sim.access;

import io.murmur.access.exchange.UserExchange;
import io.murmur.access.exchange.UserInput;
import io.murmur.access.exchange.UserMessage;
import io.murmur.access.exchange.UserNotice;
import io.murmur.access.rules.RightsEditor;
import io.murmur.access.rules.UserRecord;
import io.murmur.access.rules.UserRights;
import io.murmur.access.rules.UserTable;
import io.murmur.access.rules.WholeUser;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One run of the simulation of user replication. Users are changed and deleted on random nodes with wrong clocks,
/// while messages are lost, duplicated and delayed, partitions come and go, and disks are restored or wiped. In some
/// runs, the nodes learn one by one that the cluster was upgraded.
///
/// After each step, the node's users must have the rights that their [RightsHistory] allows and requires. A change
/// must have the effect that it has on a single server, and must wait for a majority. In the end all nodes must agree.
final class UserSimulation {

    private static final long ROUND_NANOS = 1_000 * World.MILLI;
    private static final long FAULTS_NANOS = 60 * ROUND_NANOS;
    private static final long LATE_NANOS = 20 * ROUND_NANOS;
    private static final long DELAY_NANOS = 40 * World.MILLI;
    /// The time for late messages to arrive, and then for every node to be queried by another node.
    private static final long SETTLE_NANOS = 80 * ROUND_NANOS;
    private static final int CHANGES = 50;
    private static final List<String> NAMES = List.of("ann", "bob");
    private static final List<Integer> CLOCK_ERRORS_MILLIS = List.of(0, 0, 5_000, -5_000, 86_400_000, -86_400_000);

    /// The users of a node or a message.
    ///
    /// @param known by user, the changes that are included. Only the checks use them
    private record Disk(UserTable users, Map<String, BitSet> known) {

        static final Disk BLANK = new Disk(UserTable.EMPTY, Map.of());

        BitSet knownOf(String name) {
            return known.getOrDefault(name, new BitSet());
        }

        Disk with(UserTable changed, String name, BitSet more) {
            BitSet both = (BitSet) more.clone();
            both.or(knownOf(name));
            Map<String, BitSet> all = new TreeMap<>(known);
            all.put(name, both);
            return new Disk(changed, all);
        }

        @Nullable
        String textOf(String name) {
            UserRecord record = users.records().get(name);
            return record == null ? null : record.text();
        }
    }

    /// A change whose client waits.
    private record Waiting(UserTable change, long sinceNanos) {}

    private final World world;
    private final SplittableRandom random;
    private final Safeguards safeguards;
    private final List<Node> nodes;
    private final int[] sides;
    private final List<String> violations = new ArrayList<>();
    private final Map<String, RightsHistory> histories = new TreeMap<>();
    private final List<Waiting> changes = new ArrayList<>();
    private int settled;

    /// The side that cannot send to the other side, but receives from it. -1 if the partition cuts both ways.
    private int muteSide = -1;

    private boolean hasFaults = true;

    private UserSimulation(long seed, Safeguards safeguards) {
        this.world = new World(seed);
        this.random = world.stream();
        this.safeguards = safeguards;
        int count = 2 + random.nextInt(5);
        boolean isUpgrade = random.nextInt(3) == 0;
        this.sides = new int[count];
        this.nodes = IntStream.range(0, count)
                .mapToObj(place -> new Node(place, count, isUpgrade ? random.nextLong(LATE_NANOS) : 0))
                .toList();
    }

    /// Runs `seed` and returns the violations.
    static List<String> run(long seed, Safeguards safeguards) {
        return new UserSimulation(seed, safeguards).run();
    }

    private List<String> run() {
        nodes.forEach(node -> world.after(random.nextLong(ROUND_NANOS), node::tick));
        for (int i = 0; i < CHANGES; i++) {
            world.after(random.nextLong(FAULTS_NANOS), anyNode()::change);
        }
        for (int i = 0; i < 4; i++) {
            world.after(random.nextLong(FAULTS_NANOS), () -> partition(2));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            world.after(random.nextLong(FAULTS_NANOS - LATE_NANOS), anyNode()::loseDiskLater);
        }
        world.runUntil(FAULTS_NANOS);
        hasFaults = false;
        partition(1);
        world.runUntil(FAULTS_NANOS + SETTLE_NANOS);
        UserTable first = nodes.getFirst().disk.users();
        nodes.stream()
                .filter(node -> !node.disk.users().equals(first))
                .forEach(node ->
                        violations.add(node.id + " has " + node.disk.users().records() + ", not " + first.records()));
        if (settled != changes.size()) {
            violations.add("only " + settled + " of " + changes.size() + " changes got a reply");
        }
        return violations;
    }

    private Node anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private RightsHistory historyOf(String name) {
        return histories.computeIfAbsent(name, _ -> new RightsHistory());
    }

    private void partition(int count) {
        muteSide = random.nextInt(3) == 0 ? 0 : -1;
        for (int place = 0; place < sides.length; place++) {
            sides[place] = random.nextInt(count);
        }
    }

    private void send(Node from, Node to, UserMessage message) {
        boolean isCut = sides[from.place] != sides[to.place] && sides[to.place] != muteSide;
        if (isCut || (hasFaults && random.nextInt(4) == 0)) {
            return;
        }
        Disk sender = from.disk;
        int copies = hasFaults && random.nextInt(8) == 0 ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            long late = hasFaults && random.nextInt(8) == 0 ? random.nextLong(LATE_NANOS) : 0;
            world.after(late + random.nextLong(DELAY_NANOS), () -> to.receive(from.id, message, sender));
        }
    }

    private final class Node implements Outputs<Void> {

        private final int place;
        private final NodeId id;
        private final List<NodeId> others;
        /// The time at which this node learns that all nodes support [UserRights].
        private final long upgradeNanos;

        private final long clockErrorMillis = CLOCK_ERRORS_MILLIS.get(random.nextInt(CLOCK_ERRORS_MILLIS.size()));
        private UserExchange exchange;
        /// The number of changes whose clients wait at this node.
        private int waitingCount;

        private Disk disk = Disk.BLANK;
        /// The tables that this node had earlier. A lost disk or a later [WholeUser] can remove a change.
        private final List<UserTable> earlierTables = new ArrayList<>();

        private Node(int place, int count, long upgradeNanos) {
            this.place = place;
            this.id = new NodeId(place);
            this.upgradeNanos = upgradeNanos;
            this.others = IntStream.range(0, count)
                    .filter(other -> other != place)
                    .mapToObj(NodeId::new)
                    .toList();
            this.exchange = newExchange();
        }

        private UserExchange newExchange() {
            return new UserExchange(() -> others, this::reaches, world.stream(), safeguards);
        }

        private boolean reaches(NodeId other) {
            return sides[(int) other.bits()] == sides[place];
        }

        private void step(UserInput input) {
            exchange.on(input, new Now(world.nanos(), world.wallMillis()), this);
        }

        private void tick() {
            step(new UserInput.Ticked(disk.users()));
            world.after(ROUND_NANOS, this::tick);
        }

        /// Replaces the disk with a blank one, or with a copy from now. That ends the process and its connections.
        private void loseDiskLater() {
            Disk replacement = random.nextBoolean() ? disk : Disk.BLANK;
            world.after(random.nextLong(LATE_NANOS), () -> {
                earlierTables.add(disk.users());
                disk = replacement;
                exchange = newExchange();
                settled += waitingCount;
                waitingCount = 0;
            });
        }

        private void receive(NodeId from, UserMessage message, Disk sender) {
            Disk before = disk;
            if (message instanceof UserMessage.Table table) {
                table.users()
                        .records()
                        .keySet()
                        .forEach(name -> disk = disk.with(disk.users(), name, sender.knownOf(name)));
            }
            step(new UserInput.Received(from, message, disk.users()));
            if (!disk.equals(before)) {
                NAMES.forEach(this::checkRights);
            }
        }

        private void change() {
            String name = NAMES.get(random.nextInt(NAMES.size()));
            UserRecord record = disk.users().records().get(name);
            String text = disk.textOf(name);
            UserCommand command = UserCommand.next(text, random);
            String expected = command.appliedTo(text);
            List<String> rules = command.rules();
            long millis = world.wallMillis() + clockErrorMillis;
            boolean isWhole = rules == null
                    || (world.nanos() < upgradeNanos && !disk.users().hasRights());
            UserRecord change = rules == null || isWhole
                    ? WholeUser.replacing(record, expected, millis, id)
                    : RightsEditor.edit(name, record, rules, millis, safeguards);
            // These changes define the user from scratch.
            boolean replaces = isWhole || (record instanceof UserRights && text == null);
            BitSet known = replaces
                    ? historyOf(name)
                            .add(disk.knownOf(name), UserCommand.rightsOf(expected), Set.copyOf(UserCommand.RIGHTS))
                    : historyOf(name).add(disk.knownOf(name), command.granted(), command.revoked());
            earlierTables.add(disk.users());
            disk = disk.with(disk.users().withChange(name, change), name, known);
            if (!UserCommand.rightsOf(expected).equals(UserCommand.rightsOf(disk.textOf(name)))) {
                violations.add(rules + " made " + text + " into " + disk.textOf(name) + " on " + id);
            }
            changes.add(new Waiting(UserTable.EMPTY.withChange(name, change), world.nanos()));
            waitingCount++;
            step(new UserInput.Changed(changes.size() - 1, disk.users()));
        }

        private void checkRights(String name) {
            Set<String> held = UserCommand.rightsOf(disk.textOf(name));
            for (String right : held.isEmpty() ? List.of(UserCommand.EXISTS) : UserCommand.RIGHTS) {
                if (held.contains(right) && !historyOf(name).allows(disk.knownOf(name), right)) {
                    violations.add("a revocation of " + right + " of " + name + " was undone on " + id);
                } else if (!held.contains(right) && historyOf(name).requires(disk.knownOf(name), right)) {
                    violations.add("a grant of " + right + " to " + name + " was lost on " + id);
                }
            }
        }

        private boolean hasEverStored(UserTable change) {
            return disk.users().includes(change) || earlierTables.stream().anyMatch(table -> table.includes(change));
        }

        private void checkMajority(Waiting waiting, boolean isOnMajority) {
            long reachable = nodes.stream().filter(node -> reaches(node.id)).count();
            boolean isInTime = world.nanos() - waiting.sinceNanos() < UserExchange.MAJORITY_TIMEOUT.toNanos();
            long holders = nodes.stream()
                    .filter(node -> node.hasEverStored(waiting.change()))
                    .count();
            if ((isOnMajority || (isInTime && 2 * reachable > nodes.size())) && 2 * holders <= nodes.size()) {
                violations.add(id + " acknowledged a change with no majority of disks");
            }
        }

        @Override
        public void send(NodeId to, Message message, int waitsMillis) {
            UserSimulation.this.send(this, nodes.get((int) to.bits()), (UserMessage) message);
        }

        @Override
        public void publish(Message event) {
            switch ((UserNotice) event) {
                case UserNotice.Learnt(var learnt) -> {
                    if (!learnt.includes(disk.users())) {
                        violations.add(id + " went back from " + disk.users().records() + " to " + learnt.records());
                    }
                    earlierTables.add(disk.users());
                    disk = new Disk(learnt, disk.known());
                }
                case UserNotice.Settled(var change, var isOnMajority) -> {
                    settled++;
                    waitingCount--;
                    checkMajority(changes.get((int) change), isOnMajority);
                }
                case UserNotice.Compared _ -> {}
            }
        }
    }
}
