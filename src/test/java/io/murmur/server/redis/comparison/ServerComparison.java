package io.murmur.server.redis.comparison;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.comparison.RedisDifferences.Finding;
import io.murmur.server.redis.comparison.RedisDifferences.Rule;
import io.murmur.server.redis.comparison.Trial.Outcome;
import io.murmur.server.redis.comparison.Variant.Kind;
import io.murmur.server.redis.fixture.RealRedis.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Runs variants on both servers, and collects the differences and the figures.
final class ServerComparison {

    /// Few enough that both servers run a trial within the time that [UndefinedParts] allows.
    private static final int TRIALS_PER_PIPELINE = 200;

    /// Whether to run all trials of each variant, instead of a fixed selection.
    static final boolean IS_FULL = "full".equals(System.getProperty("murmur.compare"));

    private static final int PROBLEMS_SHOWN = 20;

    private final TrialRunner redis;
    private final TrialRunner murmur;
    private final Release release;

    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<Rule> usedRules = new HashSet<>();
    private final Set<String> commands = new HashSet<>();
    private final Set<String> refusedCommands = new HashSet<>();
    private int missingCount;
    private int variantCount;
    private int trialCount;
    private int runCount;
    private int differingCount;

    ServerComparison(int redisPort, int murmurPort, Release release) {
        this.redis = new TrialRunner(redisPort);
        this.murmur = new TrialRunner(murmurPort);
        this.release = release;
    }

    /// Records that Murmur does not serve a command. Such commands, as `SHUTDOWN`, are never sent.
    void recordMissing(Syntax command) {
        missingCount++;
        judge(new Finding("served", command.name(), "served", "missing"), false, "");
    }

    void compare(List<Variant> all, Placement placement) throws IOException {
        List<Variant> variants = all.stream()
                .filter(variant -> Trial.aloneOf(variant, placement).isDistinct())
                .toList();
        variants.forEach(variant -> commands.add(variant.command().name()));
        variantCount += variants.size();
        Set<Variant> harmless = harmlessAmong(variants, placement);
        Map<Boolean, List<Trial>> byHarmless = variants.stream()
                .flatMap(variant -> trialsOf(variant, placement).stream())
                .collect(Collectors.partitioningBy(
                        trial -> trial.usesOnlyItsKeys() && harmless.contains(trial.variant())));
        List<Trial> shared = byHarmless.getOrDefault(true, List.of());
        List<Trial> separate = new ArrayList<>(byHarmless.getOrDefault(false, List.of()));
        runCount += shared.size() + separate.size();
        for (RespVersion protocol : RespVersion.values()) {
            for (List<Trial> trials : pipelinesOf(shared.stream().filter(trial -> trial.protocol() == protocol))) {
                separate.addAll(suspiciousAmong(trials));
            }
        }
        for (List<Trial> trials : pipelinesOf(separate.stream())) {
            List<Outcome> theirs = redis.run(trials);
            List<Outcome> ours = murmur.run(trials);
            for (int i = 0; i < trials.size(); i++) {
                judge(trials.get(i), theirs.get(i), ours.get(i));
            }
        }
    }

    private static List<List<Trial>> pipelinesOf(Stream<Trial> trials) {
        return trials.gather(Gatherers.windowFixed(TRIALS_PER_PIPELINE)).toList();
    }

    /// Returns the variants that should change no key, because they only read or Redis refuses them.
    private Set<Variant> harmlessAmong(List<Variant> variants, Placement placement) throws IOException {
        List<Trial> probes = variants.stream()
                .filter(variant -> variant.kind() != Kind.EXAMPLE)
                .map(variant -> Trial.aloneOf(variant, placement))
                .filter(Trial::usesOnlyItsKeys)
                .toList();
        Set<Variant> harmless = new HashSet<>();
        CommandFacts facts = probes.isEmpty()
                ? null
                : KnownCommands.TABLE.find(probes.getFirst().variant().command().name());
        boolean onlyReads = facts != null && facts.flags().contains("readonly");
        List<Outcome> outcomes = onlyReads ? List.of() : redis.run(probes);
        for (int i = 0; i < probes.size(); i++) {
            if (onlyReads || outcomes.get(i).isError()) {
                harmless.add(probes.get(i).variant());
            }
        }
        return harmless;
    }

    /// Runs harmless trials on the same keys, and returns those that must be repeated on keys of their own. These
    /// are the trials with a difference, or all of them if the keys differ in the end.
    private List<Trial> suspiciousAmong(List<Trial> trials) throws IOException {
        List<Outcome> theirs = redis.runOnSameKeys(trials);
        List<Outcome> ours = murmur.runOnSameKeys(trials);
        if (RedisDifferences.findingIn(
                        "data", "", theirs.getLast().data(), ours.getLast().data())
                != null) {
            return trials;
        }
        List<Trial> suspicious = new ArrayList<>();
        for (int i = 0; i < trials.size(); i++) {
            if (!findingsIn(trials.get(i), theirs.get(i), ours.get(i)).isEmpty()) {
                suspicious.add(trials.get(i));
            }
        }
        return suspicious;
    }

    /// The selection depends only on the variant, so a new command does not change the trials of the others.
    private List<Trial> trialsOf(Variant variant, Placement placement) {
        List<Trial> all = Trial.allOf(variant, placement);
        trialCount += all.size();
        if (IS_FULL || variant.kind() == Kind.EXAMPLE) {
            return all;
        }
        Random random = new Random(Variant.lineOf(variant.words()).hashCode());
        Trial chosen = all.get(random.nextInt(all.size()));
        return variant.kind() == Kind.SIMPLE
                ? all.stream()
                        .filter(trial -> trial.protocol() == chosen.protocol() && trial.way() != Way.ALONE)
                        .toList()
                : List.of(chosen);
    }

    private static List<Finding> findingsIn(Trial trial, Outcome theirs, Outcome ours) throws IOException {
        if (theirs.equals(ours)) {
            return List.of();
        }
        String line = Variant.lineOf(trial.variant().words());
        List<Finding> findings = new ArrayList<>();
        Stream.ofNullable(RedisDifferences.findingIn(trial.way().aspect(), line, theirs.reply(), ours.reply()))
                .forEach(findings::add);
        // If only one side has executed the command, its effects are no further difference.
        if (theirs.isError() == ours.isError()) {
            Stream.ofNullable(RedisDifferences.findingIn("data", line, theirs.data(), ours.data()))
                    .forEach(findings::add);
            if (!theirs.watch().equals(ours.watch())) {
                findings.add(new Finding("watch", line, theirs.watch(), ours.watch()));
            }
        }
        return List.copyOf(findings);
    }

    private void judge(Trial trial, Outcome theirs, Outcome ours) throws IOException {
        if (theirs.data().startsWith("-")) {
            problems.add("inspect.lua fails after " + trial.variant().words() + ": " + theirs.data());
        }
        List<Finding> findings = findingsIn(trial, theirs, ours);
        String details = (trial.placement() + " " + trial.protocol() + " " + trial.watched()).strip();
        findings.forEach(finding -> judge(finding, trial.placement().isLeaderless(), details));
        if (trial.way() != Way.SCRIPT && !theirs.isError() && ours.reply().contains("NOTSUPPORTED")) {
            refusedCommands.add(trial.variant().command().name());
        }
        differingCount += findings.isEmpty() ? 0 : 1;
    }

    private void judge(Finding finding, boolean isLeaderless, String details) {
        List<Rule> rules = RedisDifferences.rulesFor(finding, release == Release.REDIS_8, isLeaderless);
        usedRules.addAll(rules);
        if (rules.isEmpty()) {
            problems.add("%s (%s %s)\n  Redis:  %s\n  Murmur: %s"
                    .formatted(finding.line(), finding.aspect(), details, finding.theirs(), finding.ours()));
        }
    }

    /// Checks that Redis accepts the command, and each of its keywords, in at least one variant. Otherwise the
    /// comparison would see nothing but errors.
    void checkAccepted(Syntax command, List<Variant> variants) throws IOException {
        List<Trial> trials = variants.stream()
                .filter(variant -> variant.kind() == Kind.SIMPLE || variant.kind() == Kind.COMBINED)
                .map(variant -> Trial.aloneOf(variant, Placement.RAFT))
                .toList();
        List<Outcome> outcomes = redis.run(trials);
        Set<String> refused = new TreeSet<>(command.tokens());
        refused.addAll(Variant.split(command.name()));
        for (int i = 0; i < trials.size(); i++) {
            if (!outcomes.get(i).isError()) {
                trials.get(i).variant().words().forEach(refused::remove);
            }
        }
        if (!refused.isEmpty()) {
            problems.add("Redis accepts no variant of " + command.name() + " with " + refused + ": see samples.txt");
        }
    }

    /// Reports the rules of this version of Redis that have explained no finding.
    ///
    /// @param isLeaderless whether to check the rules for leaderless keys, or the others
    void checkRulesAreNeeded(boolean isLeaderless) {
        for (Rule rule : RedisDifferences.rulesOf(isLeaderless)) {
            if (Catalog.HAS_ALL_COMMANDS
                    && rule.needsRedis8() == (release == Release.REDIS_8)
                    && !usedRules.contains(rule)) {
                problems.add("this difference no longer occurs: " + rule.source());
            }
        }
    }

    /// Returns the commands of which Murmur has refused a variant that Redis accepts, outside of a script.
    Set<String> refusedCommands() {
        return refusedCommands;
    }

    /// Prints the figures, and fails if there are problems.
    void report(String name) throws IOException {
        System.out.println("Compared " + name + " with " + release + ": " + figures());
        Path file = Files.write(Path.of("target", "differences-" + name + "-" + release + ".txt"), problems);
        assertTrue(
                problems.isEmpty(),
                () -> problems.size() + " problems, which are all in " + file + ":\n"
                        + problems.stream().limit(PROBLEMS_SHOWN).collect(Collectors.joining("\n")));
    }

    private String figures() {
        return "%d commands, %d variants, %d trials, %d commands not served; ran %d trials, %d with a difference"
                .formatted(commands.size(), variantCount, trialCount, missingCount, runCount, differingCount);
    }
}
