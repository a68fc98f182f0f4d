package io.murmur.load.operator;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Folders;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// The operator's access to the nodes: their processes, files and commands. Used only on the operator's thread.
///
/// Every failure is thrown as an [IOException] with a message for the report.
final class Cluster {

    /// The number of machines: three members and a spare.
    static final int NODES = 4;

    static final int REPLICAS = 3;
    static final int PARTITIONS = 16;
    /// The node that new nodes contact to join. It never leaves.
    static final int FOUNDER = 0;

    static final String SETTINGS =
            "murmur.cluster.partitions = " + PARTITIONS + "\n" + """
                murmur.ports.single = 0
                murmur.namespaces.default.protocol = active
                murmur.namespaces.changing.protocol = paxos
                """ + Kind.configuration() + Caches.CONFIGURATION;

    static final String ACCEPT_LOSS = "--accept-loss";

    private static final long POLL_MILLIS = 200;
    private static final long RETRY_MILLIS = 2_000;
    /// The exit code of `timeout` when it has stopped its command.
    private static final int TIMED_OUT = 124;

    /// A state that the operator waits for.
    interface Goal {
        /// Returns the reason why the state is not reached yet, or an empty string if it is.
        String obstacle() throws IOException;
    }

    private final AdminClient questions;
    private final MurmurFleet fleet;
    private final Ledgers ledgers;
    private final Consumer<String> progress;
    private final SortedSet<Integer> members = new TreeSet<>();
    private final Set<Integer> expectedUp = new TreeSet<>();
    private final Set<Integer> onOldDisk = new TreeSet<>();
    private final Map<Integer, List<Integer>> listed = new TreeMap<>();
    private int commands;

    Cluster(AdminClient questions, Ledgers ledgers, Consumer<String> progress) {
        this.questions = questions;
        this.fleet = questions.nodes();
        this.ledgers = ledgers;
        this.progress = progress;
    }

    MurmurFleet fleet() {
        return fleet;
    }

    AdminClient questions() {
        return questions;
    }

    void say(String what) {
        progress.accept("  " + what);
    }

    List<Integer> members() {
        return List.copyOf(members);
    }

    List<Integer> membersExcept(Collection<Integer> nodes) {
        return members.stream().filter(node -> !nodes.contains(node)).toList();
    }

    /// Returns the members in random order.
    List<Integer> shuffled(RandomGenerator random) {
        List<Integer> nodes = new ArrayList<>(members);
        Collections.shuffle(nodes, random);
        return nodes;
    }

    void admit(int node) {
        members.add(node);
    }

    void dismiss(int node) {
        members.remove(node);
    }

    static List<String> names(Collection<Integer> nodes) {
        return nodes.stream().map(MurmurFleet::name).toList();
    }

    /// Writes `murmur.cluster.nodes` into a node's configuration file.
    ///
    /// @return the nodes that the file listed before
    List<Integer> list(int node, List<Integer> nodes) throws IOException {
        fleet.list(node, nodes);
        return Objects.requireNonNullElse(listed.put(node, nodes), nodes);
    }

    void start(int node, String... options) throws IOException {
        say(("start " + MurmurFleet.name(node) + " " + String.join(" ", options)).strip());
        fleet.startWith(node, List.of(options));
        expectedUp.add(node);
    }

    /// Starts a node whose disk was rolled back without its knowledge. The node may exit when it detects the
    /// rollback. Until [#trustDisks] is called, it is then restarted as its last message advises.
    void startOnOldDisk(int node) throws IOException {
        onOldDisk.add(node);
        start(node);
    }

    /// Declares that from here on, a node that exits by itself is a failure.
    void trustDisks() {
        onOldDisk.clear();
    }

    void kill(int node) {
        say("kill -9 " + MurmurFleet.name(node));
        expectedUp.remove(node);
        fleet.kill(node);
    }

    /// Stops a node as a service manager does.
    void stop(int node) throws IOException {
        supervise();
        expectedUp.remove(node);
        say("stop " + MurmurFleet.name(node) + ": exit code " + fleet.stop(node));
    }

    /// Deletes the data directory of a node that is down.
    void wipe(int node) throws IOException {
        say("wipe the disk of " + MurmurFleet.name(node));
        Folders.remove(fleet.dataDirectory(node));
    }

    /// Replaces the data directory of a stopped node with `copy`.
    void replaceDisk(int node, Path copy) throws IOException {
        say("put " + copy.getFileName() + " in place of the disk of " + MurmurFleet.name(node));
        Folders.remove(fleet.dataDirectory(node));
        Files.move(copy, fleet.dataDirectory(node));
    }

    /// Returns a path for a copy of a node's data directory.
    Path placeFor(String copy, int node) {
        return fleet.dataDirectory(node).resolveSibling(copy + "-of-" + MurmurFleet.name(node));
    }

    void awaitReady(Collection<Integer> nodes) throws IOException {
        for (int node : nodes) {
            await(MurmurFleet.name(node) + " is ready", () -> questions.isReady(node) ? "" : "it is not");
        }
    }

    /// Waits for a goal. Fails immediately if a ledger has a violation, or if a node has exited unexpectedly.
    void await(String what, Goal goal) throws IOException {
        String[] obstacle = {""};
        try {
            questions.await(what, () -> {
                obstacle[0] = "";
                supervise();
                obstacle[0] = obstacleOf(goal);
                if (!obstacle[0].isEmpty()) {
                    Pause.millis(POLL_MILLIS);
                }
                return obstacle[0].isEmpty();
            });
        } catch (IOException failed) {
            throw obstacle[0].isEmpty() ? failed : new IOException(failed.getMessage() + ": " + obstacle[0], failed);
        }
    }

    private static String obstacleOf(Goal goal) {
        try {
            return goal.obstacle();
        } catch (IOException notYet) {
            return notYet.toString();
        }
    }

    /// Waits for `millis`, and supervises the nodes during that time.
    void pass(long millis) throws IOException {
        for (long left = millis; left > 0; left -= POLL_MILLIS) {
            Pause.millis(Math.min(left, POLL_MILLIS));
            supervise();
        }
    }

    /// @throws IOException if a ledger has a violation, or if a node has exited unexpectedly
    void supervise() throws IOException {
        if (!ledgers.violations().isEmpty()) {
            throw new IOException("a read contradicts the replies that clients got for their writes");
        }
        for (int node : List.copyOf(expectedUp)) {
            if (!fleet.isRunning(node)) {
                restartEnded(node);
            }
        }
    }

    private void restartEnded(int node) throws IOException {
        String words = fleet.logTail(node).strip();
        if (!onOldDisk.contains(node)) {
            throw new IOException(MurmurFleet.name(node) + " has exited by itself:\n" + words);
        }
        say(MurmurFleet.name(node) + " has ended: " + words.substring(words.lastIndexOf('\n') + 1));
        fleet.kill(node);
        if (words.contains(ACCEPT_LOSS)) {
            start(node, ACCEPT_LOSS);
        } else {
            start(node);
        }
    }

    /// Runs `bin/murmur` on the machine of a node.
    ///
    /// @throws IOException if it does not end in time
    Commands.Ended command(int node, String... words) throws IOException {
        return ended(
                String.join(" ", words) + " at " + MurmurFleet.name(node),
                questions.commandUnder(starter(), node, words));
    }

    /// Runs `bin/murmur` on the first machine of another region.
    Commands.Ended commandAt(AdminClient region, String... words) throws IOException {
        return ended(String.join(" ", words) + " in the other region", region.commandUnder(starter(), 0, words));
    }

    /// Retries a command until it succeeds. The cluster may reject the command until it has noticed a change.
    void retryUntilSuccess(int node, String... words) throws IOException {
        await("murmur " + String.join(" ", words) + " succeeds", () -> {
            Commands.Ended ended = command(node, words);
            if (ended.exit() == 0) {
                return "";
            }
            Pause.millis(RETRY_MILLIS);
            return "exit code " + ended.exit() + ": " + ended.output();
        });
    }

    /// Runs a command of `bin/murmur` that works on files and must succeed.
    void runOffline(String... words) throws IOException {
        List<String> all = new ArrayList<>(starter());
        all.add(questions.program().toString());
        all.addAll(List.of(words));
        Commands.Ended ended = ended(words[0] + " " + words[1], Commands.run(all));
        if (ended.exit() != 0) {
            throw new IOException("murmur " + String.join(" ", words) + " has failed: " + ended.output());
        }
    }

    private List<String> starter() {
        List<String> starter = new ArrayList<>(List.of("timeout", questions.limitMillis() / 1000 + "s", "env"));
        MurmurFleet.SHORT_LIVED.forEach((name, value) -> starter.add(name + "=" + value));
        return starter;
    }

    private Commands.Ended ended(String command, Commands.Ended ended) throws IOException {
        commands++;
        String last = ended.output().substring(ended.output().lastIndexOf('\n') + 1);
        say("murmur " + command + ": exit code " + ended.exit() + (ended.exit() == 0 ? "" : ", " + last));
        if (ended.exit() == TIMED_OUT) {
            throw new IOException("murmur " + command + " did not end: " + ended.output());
        }
        return ended;
    }

    /// Returns how many `bin/murmur` commands have run.
    int commands() {
        return commands;
    }
}
