package io.murmur.load.raft;

import io.murmur.lab.linear.LinearizabilityChecker;
import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.lab.linear.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// The checked result of one protocol in one stage.
///
/// @param answered the number of operations with a reply
/// @param refused the number of operations that were certainly not executed
/// @param open the number of operations without a reply
/// @param undecided the number of histories on which the checker reached no verdict
/// @param waitNanos the longest wait of a client of an unaffected node before the fault ended
/// @param laterNanos the longest such wait after the fault ended
/// @param broken one message for each violated guarantee
record StageResult(
        Stage stage,
        Protocol protocol,
        long answered,
        long refused,
        long open,
        Marks marks,
        int undecided,
        long waitNanos,
        long laterNanos,
        List<String> broken) {

    private static final long RUNS_MAX = LinearizabilityChecker.RUNS_MAX;
    private static final double NANOS_PER_MILLI = 1e6;

    StageResult {
        broken = List.copyOf(broken);
    }

    static StageResult of(Stage stage, Protocol protocol, RaftPlan plan) {
        List<String> broken = new ArrayList<>();
        List<KeyFamily> families = stage.families().stream()
                .filter(family -> family.protocol() == protocol)
                .toList();
        Marks marks = Marks.NONE;
        int undecided = 0;
        for (KeyFamily family : families) {
            List<Operation> history = stage.history().stream()
                    .filter(recorded -> recorded.family().equals(family))
                    .map(Recorded::operation)
                    .toList();
            marks = marks.plus(Marks.of(family.marks(), history));
            Verdict verdict = new LinearizabilityChecker(RUNS_MAX).check(history);
            undecided += verdict instanceof Verdict.Undecided ? 1 : 0;
            if (verdict instanceof Verdict.NotLinearizable) {
                broken.add(verdict.toString());
            }
        }
        if (!marks.equals(Marks.NONE)) {
            broken.add(marks.lost() + " acknowledged operations are lost, " + marks.twice() + " were done twice, "
                    + marks.refused() + " rejected operations were applied");
        }
        long waitNanos = stage.waitNanos(protocol);
        long limitMillis = plan.waitMillisMax(stage.hit(), protocol);
        if (limitMillis > 0 && waitNanos / NANOS_PER_MILLI > limitMillis) {
            broken.add(String.format(
                    Locale.ROOT,
                    "a client of another node waited %.0f ms, more than %d",
                    waitNanos / NANOS_PER_MILLI,
                    limitMillis));
        }
        long answered = count(stage, protocol, Outcome.Answered.class::isInstance);
        if (answered == 0) {
            broken.add("no operation was answered: nothing was tested");
        }
        return new StageResult(
                stage,
                protocol,
                answered,
                count(stage, protocol, Outcome.Refused.class::isInstance),
                count(stage, protocol, Outcome.Unanswered.class::isInstance),
                marks,
                undecided,
                waitNanos,
                stage.laterNanos(protocol),
                broken);
    }

    private static long count(Stage stage, Protocol protocol, Predicate<Outcome> which) {
        return stage.history().stream()
                .filter(recorded -> recorded.family().protocol() == protocol)
                .filter(recorded -> which.test(recorded.operation().outcome()))
                .count();
    }
}
