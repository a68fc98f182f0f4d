package io.murmur.load.report;

import io.murmur.load.bench.Machine;
import io.murmur.load.bench.Stores;
import io.murmur.load.drill.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The command `load-tests/run full-report`, which measures the curves, runs several drills, and writes an HTML page.
/// It exits with 0 if all guarantees held, with 1 if one was violated, with 2 if the options are invalid, and with 3
/// if a drill was incomplete.
@Command(
        name = "load-tests/run full-report",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures Murmur beside other stores, runs the drills, and writes one HTML page about it.")
public final class All implements Callable<Integer> {

    /// The timeout for one drill. The longest drill takes about twenty minutes.
    private static final int DRILL_MINUTES_MAX = 45;

    private static final List<String> DRILLS =
            List.of("kill-test", "fault-test", "background-work", "node-catch-up", "storage-engine");

    /// The options for a short kill test, with almost no pauses between the kills.
    private static final List<String> SHORT = List.of("--steady=1", "--down=1", "--away=3", "--keys=200");

    /// The timeout for the short kill test, which takes one minute on an idle machine.
    private static final int SHORT_MINUTES_MAX = 5;

    private final LocalDateTime begun = LocalDateTime.now(ZoneOffset.UTC);

    @Option(names = "--quick", description = "Runs a trial of five minutes, which is too short for reliable figures.")
    private boolean quick;

    @Option(
            names = "--targets",
            split = ",",
            description = "Stores to measure, if they are installed. cassandra is also supported "
                    + "(default: ${DEFAULT-VALUE}).")
    private List<String> targets = List.of("murmur", "etcd", "redis");

    @Option(
            names = "--curves",
            split = ",",
            description = "The curves to measure: ${COMPLETION-CANDIDATES}. The curve over connections is "
                    + "always measured.")
    private Set<Curve> curves = EnumSet.allOf(Curve.class);

    @Option(
            names = "--keys",
            split = ",",
            description =
                    "Numbers of keys, in ascending order (default: 10000,100000,1000000, quick: " + "2000,20000).")
    private List<Long> keys = List.of();

    @Option(
            names = "--drills",
            split = ",",
            description = "Commands to run after the curves, or none (default: kill-test,fault-test,background-work,"
                    + "node-catch-up,storage-engine; quick: a short kill-test).")
    private List<String> drillNames = List.of();

    @Option(names = "--data", description = "Directory for the servers' data (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("target/load-data");

    @Option(names = "--results", description = "Directory for the page (default: ${DEFAULT-VALUE}).")
    private Path results = Path.of("load-tests/results");

    @Option(names = "--murmur", description = "Murmur's start script (default: ${DEFAULT-VALUE}).")
    private Path murmur = Path.of("bin/murmur");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new All())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Folders.renew(data);
        Findings findings = measured();
        Path page = write(findings);
        for (Drill drill : drills()) {
            System.err.println("--- " + drill.name());
            findings = findings.with(drill.run(Path.of("load-tests/run"), data.resolve(drill.name() + ".txt")));
            write(findings);
        }
        System.out.println("written to " + page);
        return findings.exitCode();
    }

    private Findings measured() throws IOException, InterruptedException {
        Plan plan = plan();
        try (Stores stores = new Stores(targets, murmur, data);
                MemoryLog memory = new MemoryLog(stores.targets())) {
            Curves measured = new CurveRunner(plan, stores.targets(), System.err::println).run();
            Idleness idleness = Idleness.of(stores.targets(), plan.idleSeconds());
            List<Findings.Section> sections = new ArrayList<>(Findings.sections(measured, memory.chart()));
            sections.add(idleness.section());
            return new Findings(
                    "Murmur under load" + (quick ? ", a quick look" : ""),
                    !quick,
                    conditions(plan, stores),
                    PerformanceGoal.of(measured, memory, idleness),
                    sections,
                    List.of(),
                    measured.rounds());
        }
    }

    private Plan plan() {
        List<Long> usual = quick ? List.of(2_000L, 20_000L) : List.of(10_000L, 100_000L, 1_000_000L);
        List<Long> all = keys.isEmpty() ? usual : keys;
        List<Long> wanted = curves.contains(Curve.KEYS) ? all : List.of(all.getLast());
        return quick ? Plan.quick(curves, wanted) : Plan.full(curves, wanted);
    }

    private List<String> conditions(Plan plan, Stores stores) throws IOException {
        List<String> conditions = new ArrayList<>();
        if (quick) {
            conditions.add("This was a quick trial. Its rounds are too short and too few for reliable figures.");
        }
        conditions.add(begun.format(DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm")) + " UTC");
        conditions.add(Machine.description());
        conditions.add(Machine.disk(data));
        conditions.addAll(stores.descriptions());
        conditions.add(String.format(Locale.ROOT, "%,d", plan.keys().getLast()) + " keys and values of "
                + plan.usualValueBytes() + " bytes unless stated otherwise, uniformly random");
        conditions.add("medians of " + plan.rounds() + " interleaved rounds of " + plan.seconds() + " s after "
                + plan.warmUpSeconds() + " s of warm-up for each store");
        return conditions;
    }

    private List<Drill> drills() {
        if (quick && drillNames.isEmpty()) {
            return List.of(new Drill("kill-test", SHORT, SHORT_MINUTES_MAX));
        }
        return (drillNames.isEmpty() ? DRILLS : drillNames)
                .stream()
                        .filter(name -> !name.equals("none"))
                        .map(name -> new Drill(name, List.of(), DRILL_MINUTES_MAX))
                        .toList();
    }

    private Path write(Findings findings) throws IOException {
        String name =
                "report-" + begun.format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")) + (quick ? "-quick" : "");
        Files.createDirectories(results);
        Files.writeString(results.resolve(name + ".json"), Page.json(findings));
        return Files.writeString(results.resolve(name + ".html"), Page.html(findings));
    }
}
