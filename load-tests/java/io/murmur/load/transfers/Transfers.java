package io.murmur.load.transfers;

import io.murmur.load.bench.Machine;
import io.murmur.load.bench.Results;
import io.murmur.load.bench.Turns;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.profile.Profiler;
import io.murmur.load.target.EtcdTarget;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.MurmurTarget;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Quiet;
import io.murmur.load.target.Target;
import io.murmur.load.target.Targets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run transfers`. It creates the accounts, warms up, measures, and checks the totals.
@Command(
        name = "load-tests/run transfers",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Measures bank transfers with three-phase and two-phase commit, and writes with paxos, beside etcd.",
            "Needs etcd on the PATH. Use 3.5 or later, because transactions are much slower in 3.4."
        },
        footer = {
            "",
            "Exit code 0: the totals are correct and the required ratios are reached; 1: "
                    + "otherwise; 2: invalid options."
        })
public final class Transfers implements Callable<Integer> {

    private static final List<String> PROTOCOLS = List.of("three-phase", "two-phase");
    private static final String PAXOS = "paxos";
    private static final double QUIET_SECONDS_MAX = 2;
    private static final double SETTLE_SECONDS_MAX = 5;
    private static final double PEER_WARM_UP_SECONDS = 1;
    private static final int ACCOUNTS_MIN = 100;

    @Option(
            names = "--accounts",
            description = "Accounts, and existing keys, in each store (default: ${DEFAULT-VALUE}).")
    private int accounts = 100_000;

    @Option(names = "--rounds", description = "Measured rounds (default: ${DEFAULT-VALUE}).")
    private int rounds = 2;

    @Option(names = "--seconds", description = "Recorded seconds of a round (default: ${DEFAULT-VALUE}).")
    private double seconds = 3;

    @Option(names = "--warm-up", description = "Seconds of warm-up for Murmur (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 120;

    @Option(names = "--loads", split = ",", description = "Some of ${COMPLETION-CANDIDATES} (default: all).")
    private List<Shape> shapes = List.of(Shape.values());

    @Option(names = "--profile", description = "Afterwards shows where Murmur spends its CPU time in the first load.")
    private boolean profile;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/transfers.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Transfers())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        options.checked(() -> turns(Shape.TWO));
        Path data = options.newFolder().toAbsolutePath();
        List<String> lines = new ArrayList<>(List.of(
                "# Transfers and Paxos writes\n",
                "- " + Machine.description(),
                "- " + Machine.disk(data) + "; " + Machine.version("etcd"),
                "- " + accounts + " accounts; medians of " + rounds + " interleaved rounds of " + seconds + " s after "
                        + warmUpSeconds + " s of warm-up for Murmur\n"));
        String settings = "murmur.namespaces.default.protocol = paxos\n"
                + PROTOCOLS.stream().map(MurmurBank::configuration).collect(Collectors.joining());
        MurmurFleet fleet = new MurmurFleet(options.program(), data.resolve("murmur"), Map.of(), settings);
        List<InetSocketAddress> plain =
                Ports.free(fleet.size()).stream().map(Ports::loopback).toList();
        for (int node = 0; node < fleet.size(); node++) {
            fleet.configure(node, "murmur.ports.single = " + plain.get(node).getPort() + "\n");
        }
        try (Targets stores = new Targets(
                List.of(() -> new MurmurTarget(PAXOS, fleet), () -> new EtcdTarget(data.resolve("etcd"))))) {
            List<Bank> banks = new ArrayList<>();
            PROTOCOLS.forEach(
                    name -> banks.add(new MurmurBank(name, stores.all().getFirst(), plain)));
            banks.add(new EtcdBank(stores.all().getLast(), false));
            banks.add(new EtcdBank(stores.all().getLast(), true));
            boolean passes = run(banks, lines);
            if (profile) {
                lines.add(profile(banks, data.resolve("profiles")));
            }
            options.writeReport(lines);
            return passes ? 0 : 1;
        }
    }

    private Turns turns(Shape shape) {
        if (accounts < ACCOUNTS_MIN || rounds < 1 || seconds < 0.1 || warmUpSeconds < 0) {
            throw new IllegalArgumentException(
                    "the minimum is 100 for --accounts, 1 for --rounds, 0.1 for --seconds and 0 for --warm-up");
        }
        return new Turns(shape.space(accounts), seconds, 1, System.err::println);
    }

    /// Adds the results to `lines`, and returns whether all checks passed.
    private boolean run(List<Bank> banks, List<String> lines) throws IOException, InterruptedException {
        boolean hasTransfers = shapes.stream().anyMatch(Shape::isTransfer);
        List<Bank> used = hasTransfers ? banks : List.of();
        for (Bank bank : used) {
            bank.open(accounts);
            System.err.println(bank.name() + ": opened " + accounts + " accounts");
        }
        warmUp(banks);
        Quiet.await(pidsOf(banks), SETTLE_SECONDS_MAX);
        TransferTable table = new TransferTable(measure(banks));
        lines.add(table.text());
        boolean passes = true;
        for (Shape shape : shapes.stream().filter(Shape::isJudged).toList()) {
            for (String protocol : protocolsOf(shape)) {
                lines.add("- " + table.verdict(shape, protocol));
                passes &= table.passes(shape, protocol);
            }
        }
        Quiet.await(pidsOf(banks), SETTLE_SECONDS_MAX);
        for (Bank bank : used) {
            passes &= isBlind(bank) || checkTotal(bank, lines);
        }
        return passes;
    }

    private static List<String> protocolsOf(Shape shape) {
        return shape.isTransfer() ? PROTOCOLS : List.of(PAXOS);
    }

    /// Warms up the stores. The first load runs last, so that the JIT compiler has seen all other loads before it
    /// settles.
    private void warmUp(List<Bank> banks) throws IOException, InterruptedException {
        for (Shape shape : shapes.reversed()) {
            double share = warmUpSeconds / protocolsOf(shape).size() / shapes.size();
            for (Target load : loads(banks, shape)) {
                if (shape == Shape.WRITES) {
                    turns(shape).fill(load, shape.scenario());
                }
                double time = protocolsOf(shape).contains(load.name()) ? share : Math.min(share, PEER_WARM_UP_SECONDS);
                turns(shape).warmUp(load, time, List.of(shape.scenario()));
            }
        }
    }

    private Results<Shape> measure(List<Bank> banks) throws IOException, InterruptedException {
        Results<Shape> results = new Results<>();
        for (int round = 1; round <= rounds; round++) {
            for (Shape shape : shapes) {
                System.err.println(shape.title());
                for (Target load : loads(round % 2 == 1 ? banks : banks.reversed(), shape)) {
                    // Work left over from the previous turn would slow down this store.
                    Quiet.await(pidsOf(banks), QUIET_SECONDS_MAX);
                    results.add(shape, load.name(), turns(shape).measure(load, shape.scenario(), round));
                }
            }
        }
        return results;
    }

    private List<Target> loads(List<Bank> banks, Shape shape) {
        if (!shape.isTransfer()) {
            return banks.stream().map(Bank::store).distinct().toList();
        }
        return banks.stream()
                .filter(bank -> shape == Shape.TWO || !isBlind(bank))
                .<Target>map(bank -> new BankLoad(bank, shape, accounts))
                .toList();
    }

    private static boolean isBlind(Bank bank) {
        return bank instanceof EtcdBank etcd && etcd.isBlind();
    }

    private static List<Long> pidsOf(List<Bank> banks) {
        return banks.stream()
                .flatMap(bank -> bank.store().pids().stream())
                .distinct()
                .toList();
    }

    private boolean checkTotal(Bank bank, List<String> lines) throws IOException {
        List<Long> balances = bank.balances(accounts);
        long surplus = balances.stream().mapToLong(Long::longValue).sum() - accounts * Bank.OPENING_BALANCE;
        long changed = balances.stream()
                .filter(balance -> balance != Bank.OPENING_BALANCE)
                .count();
        boolean isRight = surplus == 0 && changed > 0;
        lines.add("- " + bank.name() + ": " + changed + " balances have changed, and the total by " + surplus
                + (isRight ? "" : ": WRONG"));
        return isRight;
    }

    private String profile(List<Bank> banks, Path folder) throws IOException, InterruptedException {
        Shape shape = shapes.getFirst();
        Target load = loads(banks, shape).getFirst();
        Profiler profiler = new Profiler(load.pids(), folder);
        profiler.begin();
        long done = turns(shape).run(load, shape.scenario(), profiler).tally().done();
        return "\n## CPU of " + load.name() + ": " + shape.title() + "\n\n" + profiler.end(done);
    }
}
