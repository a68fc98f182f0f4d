package io.murmur.server.redis.comparison;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTables;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.comparison.RedisDifferences.Finding;
import io.murmur.server.redis.comparison.RedisDifferences.Rule;
import io.murmur.server.redis.comparison.Trial.Outcome;
import io.murmur.server.redis.comparison.Variant.Kind;
import java.io.IOException;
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

    private final TrialRunner redis;
    private final TrialRunner murmur;
    private final boolean isRedis8;
    private final boolean isFull;

    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<Rule> usedRules = new HashSet<>();
    private final Set<String> commands = new HashSet<>();
    private int missingCount;
    private int variantCount;
    private int trialCount;
    private int runCount;
    private int differingCount;

    /// @param isFull whether to run all trials of each variant, instead of a fixed selection
    ServerComparison(int redisPort, int murmurPort, boolean isRedis8, boolean isFull) {
        this.redis = new TrialRunner(redisPort);
        this.murmur = new TrialRunner(murmurPort);
        this.isRedis8 = isRedis8;
        this.isFull = isFull;
    }

    /// Records that Murmur does not serve a command. Such commands, as `SHUTDOWN`, are never sent.
    void recordMissing(Syntax command) {
        missingCount++;
        judge(new Finding("served", command.name(), "served", "missing"), "");
    }

    void compare(List<Variant> variants) throws IOException {
        variants.forEach(variant -> commands.add(variant.command().name()));
        variantCount += variants.size();
        Set<Variant> harmless = harmlessAmong(variants);
        Map<Boolean, List<Trial>> byHarmless = variants.stream()
                .flatMap(variant -> trialsOf(variant).stream())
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
    private Set<Variant> harmlessAmong(List<Variant> variants) throws IOException {
        List<Trial> probes = variants.stream()
                .filter(variant -> variant.kind() != Kind.EXAMPLE)
                .map(variant -> new Trial(variant, Way.ALONE, RespVersion.RESP2, ""))
                .filter(Trial::usesOnlyItsKeys)
                .toList();
        Set<Variant> harmless = new HashSet<>();
        CommandFacts facts = probes.isEmpty()
                ? null
                : CommandTables.ALL.find(probes.getFirst().variant().command().name());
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
    private List<Trial> trialsOf(Variant variant) {
        List<Trial> all = Trial.allOf(variant);
        trialCount += all.size();
        if (isFull || variant.kind() == Kind.EXAMPLE) {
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
        return findings;
    }

    private void judge(Trial trial, Outcome theirs, Outcome ours) throws IOException {
        if (theirs.data().startsWith("-")) {
            problems.add("inspect.lua fails after " + trial.variant().words() + ": " + theirs.data());
        }
        List<Finding> findings = findingsIn(trial, theirs, ours);
        findings.forEach(finding -> judge(finding, (trial.protocol() + " " + trial.watched()).strip()));
        differingCount += findings.isEmpty() ? 0 : 1;
    }

    private void judge(Finding finding, String details) {
        List<Rule> rules = RedisDifferences.rulesFor(finding, isRedis8);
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
                .filter(variant -> variant.kind() != Kind.ALTERED)
                .map(variant -> new Trial(variant, Way.ALONE, RespVersion.RESP2, ""))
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
    void checkRulesAreNeeded() {
        for (Rule rule : RedisDifferences.RULES) {
            if (rule.needsRedis8() == isRedis8 && !usedRules.contains(rule)) {
                problems.add("this difference no longer occurs: " + rule.source());
            }
        }
    }

    List<String> problems() {
        return new ArrayList<>(problems);
    }

    String figures() {
        return "%d commands, %d variants, %d trials, %d commands not served; ran %d trials, %d with a difference"
                .formatted(commands.size(), variantCount, trialCount, missingCount, runCount, differingCount);
    }
}
