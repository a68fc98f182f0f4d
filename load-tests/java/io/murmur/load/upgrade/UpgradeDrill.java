package io.murmur.load.upgrade;

import io.murmur.cluster.plan.Steps;
import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Clients;
import io.murmur.load.drill.Findings;
import io.murmur.load.history.Event;
import io.murmur.load.history.Load;
import io.murmur.load.history.Readback;
import io.murmur.load.history.Service;
import io.murmur.load.history.Workers;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Runs the steps of the upgrade drill:
///
/// 1. Puts load on the released version.
/// 2. Stops each node in turn, and starts this build on its data directory, under load.
/// 3. Enables numbered databases and grows the [OldCollections], under load.
/// 4. Adds a fourth node and a `raft` namespace, under load.
/// 5. Allows conditions in leaderless namespaces. [LeaderlessCommands] are checked here and in step 2.
/// 6. Reads every key through every node, and restores the cluster from [Backups].
/// 7. Links a [SecondRegion] that runs the release, if that has links, and upgrades it under load.
///
/// After each step, all nodes must be ready and must have the same data and the same [Logins]. [ExpiringKeys] are
/// written and checked between the steps, and also written while a node is stopped for its upgrade.
///
/// If the release has `raft` namespaces, one of them is under load throughout. Otherwise, numbered databases must
/// stay disabled until an operator enables them, and plans must be rejected until the last node is upgraded.
final class UpgradeDrill {

    /// The nodes that form the cluster with the released version.
    static final List<Integer> FIRST = List.of(0, 1, 2);

    /// The node that joins after the upgrade.
    static final int NEW = 3;

    static final String OLD_RAFT = "spread";

    /// The settings of the `raft` namespace that the cluster has from the start, if the release supports it.
    static final String OLD_RAFT_SETTINGS = "murmur.namespaces." + OLD_RAFT + " { protocol = raft, together = off }\n";

    private static final String RAFT = "led";
    private static final String OFF = "ERR DB index is out of range";
    private static final Pattern MALFORMED_FRAMES = Pattern.compile("\"malformed\"\\s*:\\s*[1-9]");
    private static final int LARGE_ROWS = 8;
    private static final long ASK_AGAIN_MILLIS = 200;
    private static final List<String[]> DECIDED_BY_ONE = List.of(
            new String[] {"SET", "one:copied", "x"},
            new String[] {"SET", "passive:copied", "x"},
            new String[] {"SET", "copied", "x"},
            new String[] {"ACL", "SETUSER", "copied", "on"});
    private static final List<String> LEADERLESS = List.of("", "passive:");

    /// The lifetime of the keys that expire during the drill. It lasts for about two stages.
    private static final long SOON_MILLIS = 45_000;

    private static final String[] SELECT = {"SELECT", "1"};

    private final MurmurFleet fleet;
    private final AdminClient questions;
    private final Path released;
    private final Plan plan;
    private final Consumer<String> progress;
    private final Findings findings;
    private final List<Integer> all = new ArrayList<>(FIRST);
    private final Backups backups;
    private final Logins logins;
    private final OldCollections collections;
    private final LeaderlessCommands commands;
    private final ExpiringKeys expiring;
    private final List<Event> history = new ArrayList<>();
    private final List<Event> raftHistory = new ArrayList<>();
    private final List<Event> oldRaftHistory = new ArrayList<>();
    private final List<Traffic> traffics = new ArrayList<>();
    private final AtomicLong values = new AtomicLong();

    /// The work in the middle of a stage.
    interface Work {
        void run() throws IOException;
    }

    /// @param fleet the nodes of the released version, which must not be started yet
    /// @param questions the access to the nodes, through the start script of this build
    /// @param released the start script of the released version
    UpgradeDrill(MurmurFleet fleet, AdminClient questions, Path released, Plan plan, Consumer<String> progress) {
        this.fleet = fleet;
        this.questions = questions;
        this.plan = plan;
        this.progress = progress;
        this.findings = new Findings(progress);
        this.released = released;
        this.backups = new Backups(questions, findings);
        this.logins = new Logins(questions, findings);
        this.collections = new OldCollections(questions, findings);
        this.commands = new LeaderlessCommands(questions::askPlainly, LEADERLESS, plan.readyMillis(), findings);
        this.expiring = new ExpiringKeys(questions::askPlainly, SOON_MILLIS, findings);
    }

    /// Runs the whole upgrade.
    ///
    /// @throws IOException if a node does not start or does not serve
    Findings run() throws IOException {
        for (int node : all) {
            fleet.list(node, FIRST);
            fleet.start(node);
        }
        for (int node : all) {
            awaitReady(node);
        }
        changeUsers(0, "released");
        logins.create(all);
        backups.mark("old:");
        collections.write(all);
        // With the next stage, the release executes the first three commands of the oldest keys.
        for (int round = 0; round < 2; round++) {
            expiring.advance(LEADERLESS, all);
            questions.awaitAgreement(0);
        }
        stage("released", () -> {});
        long releasedNanos = System.nanoTime();
        for (int node : all) {
            String name = "node " + node + " replaced";
            stage(name, () -> replace(node, name));
            if (node == 0) {
                stage("release started again", () -> startRelease(node, plan.allowsRollback()));
            }
            if (node < all.getLast()) {
                checkCommandsWhileMixed(node);
                checkNothingWasMalformed(name);
            }
            if (!plan.hasPlans()) {
                checkDatabases(node, name);
                checkPlansAreRefused(node, name);
            }
        }
        stage("release started after the upgrade", () -> startRelease(0, plan.hasOwnFeatureLevel()));
        stage("databases on", this::switchDatabasesOn);
        stage("collections enlarged", () -> collections.grow(all));
        stage("grown", this::grow);
        stage("namespace added", this::addRaftNamespace);
        stage("namespace used", this::useRaftNamespace);
        commands.checkAfterUpgrade(all);
        stage("conditions allowed", this::allowConditions);
        commands.checkConditions(all);
        checkNothingWasMalformed("conditions allowed");
        readEverything();
        questions.awaitAgreement(0);
        expiring.checkAtEnd("the upgrade", all);
        restoreBackups(releasedNanos);
        progress.accept("second region");
        SecondRegion.linkToUpgraded(questions, plan.hasLinks() ? released : questions.program(), plan, findings);
        collections.report();
        expiring.report();
        return findings;
    }

    private void checkCommandsWhileMixed(int lastUpgraded) {
        if (plan.hasLeaderlessCommands()) {
            commands.checkAfterUpgrade(all);
        } else {
            commands.checkDuringUpgrade(all, all.subList(0, lastUpgraded + 1));
        }
    }

    /// Runs one stage under load, and then compares all replicas.
    private void stage(String name, Work work) throws IOException {
        progress.accept(name);
        Clients clients = clients(true);
        Traffic traffic = new Traffic(clients, plan.load(), name.replace(' ', '-'), values);
        traffics.add(traffic);
        List<Event> events;
        try (traffic;
                Workers led = new Workers(clients, loadOf(OLD_RAFT), values)) {
            traffic.start();
            if (plan.hasPlans()) {
                led.start();
            }
            Pause.millis(plan.steadyMillis());
            long fromNanos = System.nanoTime();
            collections.writeDuring(name, clients, () -> {
                work.run();
                Pause.millis(plan.steadyMillis());
            });
            Service service = new Service(name, List.of(), fromNanos, System.nanoTime());
            events = traffic.stop();
            findings.gaps(service, clients.size(), events, plan.gapMillis());
            if (plan.hasPlans()) {
                List<Event> ofLed = led.stop();
                findings.gaps(service, clients.size(), ofLed, plan.gapMillis());
                findings.errors(name + ", keys of " + OLD_RAFT, led.errors());
                oldRaftHistory.addAll(ofLed);
                changeLargeRows(name);
            }
        }
        collections.write(all);
        history.addAll(events);
        findings.errors(name, traffic.errors());
        findings.say(String.format(
                Locale.ROOT,
                "%s: %d operations on plain keys, %d other acknowledged writes",
                name,
                events.size(),
                traffic.acknowledged()));
        // Ask the first node to be upgraded and the last one, so that both versions are asked while they are mixed.
        for (int node : List.of(all.getFirst(), all.getLast())) {
            findings.say(name + ": " + questions.awaitAgreement(node));
        }
        collections.read(name, all, System.nanoTime());
        logins.check(name, all);
        expiring.check(name, all);
        expiring.advance(LEADERLESS, all);
        questions.awaitAgreement(0);
        all.stream()
                .filter(node -> !questions.isReady(node))
                .forEach(node -> findings.fault(name + ": node " + node + " is not ready"));
    }

    /// Makes small changes to large rows of several groups. This build logs them as patches, which it must not do
    /// while a node runs a release without patches.
    private void changeLargeRows(String stage) throws IOException {
        for (int number = 0; number < LARGE_ROWS; number++) {
            String key = OLD_RAFT + ":large-" + number;
            for (int node : all) {
                String text = stage + " " + node + ";";
                questions.await(
                        key + " is changed",
                        () -> questions.ask(node, "SETRANGE", key, "500", text).matches("[0-9]+"));
            }
        }
    }

    private Clients clients(boolean roam) {
        return new Clients(fleet, List.copyOf(all), questions.login(), roam);
    }

    private void awaitReady(int node) throws IOException {
        long millis = questions.awaitReady(node);
        findings.say("node " + node + " ready " + millis + " ms after its start");
    }

    private void replace(int node, String name) throws IOException {
        int exit = fleet.stop(node);
        if (exit != 0) {
            findings.fault(name + ": the released version stopped with exit code " + exit);
        }
        backups.make("released", node, released);
        // The upgraded node gets these writes by repair.
        expiring.advance(
                List.of(""), all.stream().filter(other -> other != node).toList());
        fleet.install(node, questions.program());
        if (node > 0) {
            startReplaced(node);
            return;
        }
        // All other nodes run the released version, and only they can distinguish the node from its copy.
        Path folder = fleet.configurationFile(node).resolveSibling("copy");
        try (CopiedNode copy = new CopiedNode(fleet, node, questions.program(), folder, plan.settings())) {
            startReplaced(node);
            askCopy(copy.fleet(), node);
        }
    }

    /// Starts the released version on an upgraded node, and then this build again.
    private void startRelease(int node, boolean mustServe) throws IOException {
        fleet.stop(node);
        fleet.install(node, released);
        Path identity = fleet.dataDirectory(node).resolve("identity");
        byte[] before = Files.readAllBytes(identity);
        fleet.start(node);
        questions.await("the release serves or ends", () -> !fleet.isRunning(node) || questions.isReady(node));
        boolean serves = fleet.isRunning(node);
        String outcome = "the release " + (serves ? "serves" : "refuses") + " the upgraded directory of node " + node;
        findings.say(outcome);
        if (serves != mustServe) {
            findings.fault(outcome);
        }
        if (serves) {
            Pause.millis(plan.steadyMillis());
            fleet.stop(node);
        } else if (!Arrays.equals(before, Files.readAllBytes(identity))) {
            findings.fault(outcome + ", but has changed it");
        }
        fleet.install(node, questions.program());
        fleet.start(node);
        awaitReady(node);
    }

    private void startReplaced(int node) throws IOException {
        fleet.start(node);
        awaitReady(node);
        changeUsers(node, "by-" + node);
    }

    /// Starts a copy of a running node, and sends it requests that a single node can decide. The copy must
    /// acknowledge none of them, and may exit.
    private void askCopy(MurmurFleet copy, int node) throws IOException {
        AdminClient asked = new AdminClient(
                copy, questions.program(), questions.plainPorts(), questions.login(), questions.limitMillis());
        copy.start(node);
        asked.await(
                "the copy listens, or ends",
                () -> !copy.isRunning(node) || asked.ask(node, "PING").equals("PONG"));
        Map<String, Integer> answers = new TreeMap<>();
        long untilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(plan.copyMillis());
        while (System.nanoTime() < untilNanos && copy.isRunning(node)) {
            for (String[] command : DECIDED_BY_ONE) {
                String answer = asked.ask(node, command);
                answers.merge(command[0] + " " + command[1] + ": " + answer.split(" ", 2)[0], 1, Integer::sum);
                if (answer.equals("OK")) {
                    findings.fault("the copy of a running node acknowledged " + String.join(" ", command));
                }
            }
            Pause.millis(ASK_AGAIN_MILLIS);
        }
        findings.say("copy of node " + node + ", started beside it: " + (copy.isRunning(node) ? "runs" : "ended itself")
                + ", answered " + answers);
    }

    /// Creates a user through one node, which decides that by itself. Then logs in as this user on all other nodes.
    private void changeUsers(int node, String name) throws IOException {
        long decided = questions.await(
                "node " + node + " changes a user",
                () -> questions
                        .ask(node, "ACL", "SETUSER", name, "on", ">pw", "~*", "+get")
                        .equals("OK"));
        List<String> login = List.of("AUTH", name, "pw");
        for (int other : all) {
            questions.await(
                    "node " + other + " knows user " + name,
                    () -> questions.askAs(login, other, "GET", "none").equals("null"));
            String refusal = questions.askAs(login, other, "SET", "none", "x");
            if (!refusal.startsWith("NOPERM")) {
                findings.fault("node " + other + " lets user " + name + " write: " + refusal);
            }
        }
        findings.say("node " + node + " decided by itself " + decided + " ms after it was ready");
    }

    /// Checks that numbered databases are disabled, and stay disabled while any node runs the released version.
    private void checkDatabases(int replaced, String name) throws IOException {
        checkDatabasesAreOff(name);
        if (replaced < all.getLast()) {
            Commands.Ended refused = questions.command(replaced, "databases", "--on");
            findings.say(name + ": databases --on: "
                    + refused.output().lines().toList().getLast());
            if (refused.exit() == 0) {
                findings.fault(name + ": databases were switched on: " + refused.output());
            }
            checkDatabasesAreOff(name + ", databases --on refused");
        }
    }

    private void checkDatabasesAreOff(String name) {
        for (int node : all) {
            String answer = questions.askPlainly(node, SELECT);
            if (!answer.startsWith(OFF)) {
                findings.fault(name + ": node " + node + " answers SELECT 1 with " + answer);
            }
        }
    }

    private void switchDatabasesOn() throws IOException {
        Commands.Ended done = questions.command(0, "databases", "--on");
        if (done.exit() != 0) {
            findings.fault("databases --on: " + done.output());
        }
        for (int node : all) {
            String key = "in-1-" + node;
            expect("OK", node, SELECT, new String[] {"SET", key, "x"});
            for (int other : all) {
                expect("x", other, SELECT, new String[] {"GET", key});
                expect("null", other, new String[] {"GET", key});
            }
        }
    }

    private void expect(String expected, int node, String[]... commands) {
        String answer = questions.askPlainly(node, commands);
        if (!answer.equals(expected)) {
            findings.fault("node " + node + " answers " + String.join(" ", commands[commands.length - 1]) + " with "
                    + answer + " instead of " + expected);
        }
    }

    /// Checks that no node commits a plan while any node runs the released version.
    private void checkPlansAreRefused(int replaced, String name) throws IOException {
        if (replaced == all.getLast()) {
            return;
        }
        for (int node : List.of(replaced, all.getLast())) {
            Commands.Ended refused = questions.command(node, "plan", "commit");
            String answer = name + ": plan commit at node " + node + ": " + refused.output();
            findings.say(answer);
            if (refused.exit() != 1 || !refused.output().contains("upgrade")) {
                findings.fault(answer + " (exit code " + refused.exit() + "; no refusal that asks for the upgrade)");
            }
        }
    }

    private void grow() throws IOException {
        fleet.install(NEW, questions.program());
        fleet.list(NEW, List.of(0));
        fleet.configure(NEW, "murmur.cluster.join-token = \"" + questions.succeed(0, "plan", "token") + "\"\n");
        fleet.start(NEW);
        awaitReady(NEW);
        carryOut("plan", "join");
        all.add(NEW);
        changeUsers(NEW, "by-" + NEW);
    }

    private void carryOut(String... draft) throws IOException {
        questions.succeed(0, draft);
        questions.succeed(0, "plan", "commit", "--no-watch");
        long millis = questions.await(
                "the plan is done", () -> questions.succeed(0, "plan").contains(Steps.DONE));
        findings.say(String.join(" ", draft) + ": executed in " + millis + " ms");
    }

    private void allowConditions() throws IOException {
        carryOut("plan", "namespace", "default", "conditions=best-effort");
        carryOut("plan", "namespace", "passive", "conditions=best-effort");
    }

    /// Checks that no node has received a message that its version cannot read.
    private void checkNothingWasMalformed(String stage) throws IOException {
        for (int node : all) {
            String status = questions.command(node, "status", "--json").output();
            if (!status.contains("\"malformed\"")
                    || MALFORMED_FRAMES.matcher(status).find()) {
                findings.fault(stage + ": node " + node + " reports malformed frames, or no status: " + status);
            }
            Files.readString(fleet.logFile(node), StandardCharsets.ISO_8859_1)
                    .lines()
                    .filter(line -> line.toLowerCase(Locale.ROOT).contains("malformed"))
                    .findFirst()
                    .ifPresent(line -> findings.fault(stage + ": node " + node + " has logged " + line));
        }
    }

    private void addRaftNamespace() throws IOException {
        carryOut("plan", "namespace", RAFT, "protocol=raft");
    }

    /// Uses the new `raft` namespace for a transaction, which only such namespaces support.
    private void useRaftNamespace() {
        for (int node : all) {
            String[] increment = {"INCR", RAFT + ":count"};
            expect("" + (node + 1), node, new String[] {"MULTI"}, increment, new String[] {"EXEC"});
        }
        try (Workers workers = new Workers(clients(true), loadOf(RAFT), values)) {
            workers.start();
            Pause.millis(plan.steadyMillis());
            raftHistory.addAll(workers.stop());
            findings.errors("keys of " + RAFT, workers.errors());
        }
    }

    private Load loadOf(String namespace) {
        return plan.load().withPrefix(namespace + ":");
    }

    /// @param releasedNanos a time before the released version made its backups
    private void restoreBackups(long releasedNanos) throws IOException {
        progress.accept("backups");
        backups.mark(RAFT + ":");
        for (int node : all) {
            fleet.stop(node);
            backups.make("grown", node, questions.program());
            fleet.start(node);
            questions.awaitReady(node);
        }
        backups.restore("grown", all, List.of("old:", RAFT + ":"));
        collections.read("restore of this build", all, System.nanoTime());
        expiring.check("restore of this build", all);
        backups.restore("released", FIRST, List.of("old:"));
        collections.read("restore of the release", FIRST, releasedNanos);
    }

    private void readEverything() {
        progress.accept("reading");
        read("plain keys", plan.load(), history);
        read("keys of " + RAFT, loadOf(RAFT), raftHistory);
        if (plan.hasPlans()) {
            read("keys of " + OLD_RAFT, loadOf(OLD_RAFT), oldRaftHistory);
        }
        traffics.forEach(traffic -> findings.faults(traffic.faults(plan.readyMillis())));
    }

    private void read(String keys, Load load, List<Event> events) {
        Readback readback = new Readback(clients(false), load, plan.readyMillis());
        List<Event> first = readback.through(all);
        List<Event> second = readback.through(all);
        long unread = readback.missing(all, first) + readback.missing(all, second);
        if (unread > 0) {
            findings.fault(unread + " reads were not answered");
        }
        findings.faults(Readback.disagreements(second));
        events.addAll(first);
        events.addAll(second);
        findings.history(keys, events);
    }
}
