package io.murmur.load.programs;

import io.murmur.load.drill.Findings;
import io.murmur.load.programs.LibraryClient.Reply;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Runs two clients of each library in a leaderless default namespace.
///
/// In `active`, the drill first finds the calls that need `conditions = best-effort`, and compares them with the
/// manual. Then it enables the setting by a plan, and kills one client's node. In `passive`, it cuts the network
/// between the two clients three times: under load, while both change the same entries, and while one clears a cache.
///
/// Every call must work before and during a fault. After each fault, `verify` must agree, and both clients must read
/// the same values, which the [StoreLedger] must allow.
final class LeaderlessDrill {
    private static final Path MANUAL = Path.of("src/docs/develop/clients.md");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final String EVENTS = "events";
    private static final List<String> BRIEF_USER = List.of("brief");
    private static final int TURNS = 3;
    private static final int FAILED_TURNS_MAX = 20;
    private static final int PAUSE_MILLIS = 250;
    private static final int RESTART_PAUSE_MILLIS = 3_000;

    /// The parts of the drill. Each has its own cluster.
    enum Part {
        ACTIVE,
        PASSIVE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// What happens while the clients work. Calls may fail only during a kill, and while a partition begins.
    private enum Phase {
        STEADY,
        RESTART,
        KILL,
        PARTITION
    }

    private interface Action {
        void run() throws IOException;
    }

    /// The two clients of a library, and their work.
    private record Library(List<LibraryClient> clients, List<Workload> workloads) {}

    private final Path program;
    private final Path folder;
    private final List<Program> names;
    private final Findings findings = new Findings();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private final List<Library> libraries = new ArrayList<>();
    private volatile String step = "";
    private int steps;

    LeaderlessDrill(Path program, Path folder, List<Program> names) {
        this.program = program;
        this.folder = folder;
        this.names = names;
    }

    Findings run(List<Part> parts) {
        for (Part part : parts) {
            try {
                run(part);
            } catch (IOException e) {
                fault(String.valueOf(e.getMessage()));
            }
        }
        findings.faults(faults);
        return findings;
    }

    private void run(Part part) throws IOException {
        begin(part + ", starting");
        String settings = "murmur.namespaces.default { protocol = " + part
                + (part == Part.PASSIVE ? ", conditions = best-effort }\n" : " }\n");
        try (var cluster = new ProxiedCluster(program, folder.resolve(part + "/murmur"), settings)) {
            cluster.start();
            for (Program name : names) {
                startLibrary(name, part, cluster);
            }
            switch (part) {
                case ACTIVE -> killNode(cluster);
                case PASSIVE -> cutNetwork(cluster);
            }
            workloads().forEach(workload -> findings.say(part + ", " + workload.summary()));
        } finally {
            for (LibraryClient client : clients()) {
                client.close();
            }
            libraries.clear();
        }
    }

    /// Connects the sides 0 and 1 to the nodes 0 and 1. In `active`, further connections go to any node. In `passive`,
    /// a client sees its own writes only at its own node.
    private void startLibrary(Program name, Part part, ProxiedCluster cluster) throws IOException {
        var library = new Library(new ArrayList<>(), new ArrayList<>());
        libraries.add(library);
        for (int side = 0; side < 2; side++) {
            List<InetSocketAddress> nodes = IntStream.range(
                            side, side + (part == Part.ACTIVE ? ProxiedCluster.NODES : 1))
                    .mapToObj(node -> cluster.address(node % ProxiedCluster.NODES))
                    .toList();
            library.clients.add(new LibraryClient(name, nodes, folder.resolve(part + "/side-" + side)));
        }
        library.clients.getFirst().stores().stream()
                .filter(store -> !store.equals(EVENTS))
                .forEach(store -> library.workloads.add(new Workload(store, library.clients, this::fault)));
    }

    private void killNode(ProxiedCluster cluster) throws IOException {
        begin("active, without the setting");
        for (Library library : libraries) {
            compareWithManual(library.clients.getFirst());
        }
        cluster.admin().succeed(0, "plan", "namespace", "default", "conditions=best-effort");
        cluster.admin().succeed(0, "plan", "commit");
        begin("active, without faults");
        work(Phase.STEADY, () -> {});
        begin("active, killing node 0");
        work(Phase.KILL, () -> cluster.kill(0));
        begin("active, without node 0");
        tryCalls();
        forEachWorkload(Workload::audit);
        forEachWorkload(workload -> workload.clear(0));
        work(Phase.STEADY, () -> {});
        begin("active, restarting node 0");
        work(Phase.RESTART, cluster::start);
        audit(cluster);
        libraries.stream()
                .map(library -> library.clients.getFirst())
                .filter(client -> client.cuts() == 0)
                .forEach(client -> findings.notShown("the kill closed no connection of " + client.title()));
    }

    private void cutNetwork(ProxiedCluster cluster) throws IOException {
        begin("passive, without faults");
        tryCalls();
        for (LibraryClient client : clients()) {
            if (client.stores().contains(EVENTS)) {
                require(client, EVENTS, client.ask(EVENTS, "create", BRIEF_USER));
            }
        }
        work(Phase.STEADY, () -> {});
        audit(cluster);

        begin("passive, cutting off node 0");
        work(Phase.PARTITION, () -> cluster.isolate(0, true));
        begin("passive, node 0 cut off");
        tryCalls();
        work(Phase.STEADY, () -> {});
        begin("passive, connecting node 0");
        work(Phase.STEADY, () -> cluster.isolate(0, false));
        audit(cluster);

        // The replicas are equal when this partition begins, so the ledger knows what each side has.
        begin("passive, node 1 cut off");
        cluster.isolate(1, true);
        forEachWorkload(Workload::conflict);
        work(Phase.STEADY, () -> {});
        cluster.isolate(1, false);
        audit(cluster);

        begin("passive, clearing while node 0 is cut off");
        cluster.isolate(0, true);
        forEachWorkload(workload -> workload.clear(0));
        work(Phase.STEADY, () -> {});
        cluster.isolate(0, false);
        audit(cluster);
        awaitExpiryEvents(cluster);
    }

    /// Finds the calls that need the setting, and compares them with the second column of the library's row.
    private void compareWithManual(LibraryClient client) throws IOException {
        Set<String> refused = new TreeSet<>();
        Set<String> served = new TreeSet<>();
        for (String call : client.calls()) {
            Reply reply = client.ask("call", call, List.of("strict-" + call));
            (reply.isRefused() ? refused : served).add(call);
            if (!reply.isRefused()) {
                require(client, call, reply);
            }
        }
        findings.say(client.version() + " needs the setting for " + refused + ", and not for " + served);
        List<Set<String>> documented = Files.readAllLines(MANUAL).stream()
                .dropWhile(line -> !line.contains("calls that need `conditions = best-effort`"))
                .takeWhile(line -> line.startsWith("|"))
                .filter(line -> line.startsWith("| " + client.title() + " |"))
                .map(line -> CODE.matcher(line.split("\\|", -1)[2])
                        .results()
                        .map(code -> code.group(1))
                        .collect(Collectors.toSet()))
                .toList();
        if (!documented.equals(List.of(refused))) {
            fault(client.title() + " needs the setting for " + refused + ", but " + MANUAL + " has " + documented);
        }
    }

    /// Tests every call on both sides. The sides do so one after another, because some calls clear a cache.
    private void tryCalls() throws IOException {
        List<Callable<Void>> tasks = new ArrayList<>();
        for (Library library : libraries) {
            tasks.add(() -> {
                tryCalls(library.clients.get(0), steps + "-0-");
                tryCalls(library.clients.get(1), steps + "-1-");
                return null;
            });
        }
        runBeside(tasks, () -> {});
    }

    private void tryCalls(LibraryClient client, String prefix) throws IOException {
        for (String call : client.calls()) {
            require(client, call, client.ask("call", call, List.of(prefix + call)));
        }
    }

    private void require(LibraryClient client, String what, Reply reply) {
        if (reply.error() != null || reply.isRefused()) {
            fault(client.title() + ", " + what + ": " + (reply.isRefused() ? "refused" : reply.error()));
        }
    }

    /// Lets all clients work during an action, and until each has then taken [#TURNS] turns without an error.
    private void work(Phase phase, Action action) throws IOException {
        var isDone = new AtomicBoolean();
        Queue<String> errors = new ConcurrentLinkedQueue<>();
        List<Callable<Void>> tasks = new ArrayList<>();
        for (Library library : libraries) {
            IntStream.range(0, 2).forEach(side -> tasks.add(() -> takeTurns(library, side, phase, isDone, errors)));
        }
        runBeside(tasks, () -> {
            try {
                Pause.millis(PAUSE_MILLIS);
                action.run();
            } finally {
                isDone.set(true);
            }
        });
        if (phase == Phase.KILL || phase == Phase.PARTITION) {
            findings.say(step + ": " + errors.size() + " calls failed");
            errors.stream().distinct().forEach(error -> findings.say("    " + error));
        } else {
            errors.forEach(this::fault);
        }
    }

    private Void takeTurns(Library library, int side, Phase phase, AtomicBoolean isDone, Queue<String> errors)
            throws IOException {
        int failed = 0;
        for (int passed = 0; passed < TURNS; ) {
            boolean isAfterAction = isDone.get();
            List<String> found = new ArrayList<>();
            for (Workload workload : library.workloads) {
                found.addAll(workload.takeTurn(side, "step-" + steps, phase == Phase.PARTITION));
            }
            errors.addAll(found);
            passed = isAfterAction && found.isEmpty() ? passed + 1 : 0;
            if (isAfterAction && !found.isEmpty() && ++failed == FAILED_TURNS_MAX) {
                throw new IOException("calls keep failing: " + found.getFirst());
            }
            // A starting node needs the CPU more than the clients do.
            Pause.millis(phase == Phase.RESTART && !isDone.get() ? RESTART_PAUSE_MILLIS : PAUSE_MILLIS);
        }
        return null;
    }

    private static void runBeside(List<Callable<Void>> tasks, Action action) throws IOException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Void>> running = tasks.stream().map(threads::submit).toList();
            action.run();
            for (Future<Void> task : running) {
                task.get();
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void audit(ProxiedCluster cluster) throws IOException {
        findings.say(step + ": " + cluster.admin().awaitAgreement(2));
        forEachWorkload(Workload::audit);
    }

    /// Waits for the event of the session that has expired. One client is enough, because the other one may have been
    /// cut off when it was sent.
    private void awaitExpiryEvents(ProxiedCluster cluster) throws IOException {
        begin("passive, waiting for the event of an expired session");
        for (Library library : libraries) {
            if (library.clients.getFirst().stores().contains(EVENTS)) {
                cluster.admin()
                        .await(
                                "the event arrives",
                                () -> hasEvent(library.clients.get(0)) || hasEvent(library.clients.get(1)));
            }
        }
    }

    private static boolean hasEvent(LibraryClient client) throws IOException {
        return client.ask(EVENTS, "read", BRIEF_USER).words().equals(List.of("true"));
    }

    private interface Task {
        void run(Workload workload) throws IOException;
    }

    private void forEachWorkload(Task task) throws IOException {
        for (Workload workload : workloads()) {
            task.run(workload);
        }
    }

    private List<Workload> workloads() {
        return libraries.stream().flatMap(library -> library.workloads.stream()).toList();
    }

    private List<LibraryClient> clients() {
        return libraries.stream().flatMap(library -> library.clients.stream()).toList();
    }

    private void begin(String newStep) {
        step = newStep;
        steps++;
        System.err.println(newStep);
    }

    private void fault(String message) {
        faults.add(step + ": " + message);
        System.err.println("    " + message);
    }
}
