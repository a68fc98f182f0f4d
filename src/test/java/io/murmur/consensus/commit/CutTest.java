package io.murmur.consensus.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.message.CutStep;
import io.murmur.consensus.group.message.FrozenGroup;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Interleaves the steps of a backup's consistent cut with a transaction that has three participants, with and
/// without a fault. The cut must contain all three keys or none.
@Execution(ExecutionMode.CONCURRENT)
final class CutTest {

    private static final Seeds SEEDS = Seeds.of(300, 1_500);
    private static final List<Scene.Fault> FAULTS = List.of(Scene.Fault.values());
    private static final List<Integer> GROUPS = List.of(0, 1, 2);

    /// One backup.
    private static final class Backup {
        private final Scene scene;
        private final Map<Integer, Reply> marks = new TreeMap<>();
        private final Map<Integer, Reply> frozen = new TreeMap<>();
        private final Deque<Runnable> steps = new ArrayDeque<>();
        private String verdict = "unfinished";

        Backup(Scene scene, Random random) {
            this.scene = scene;
            List<Integer> order = new ArrayList<>(GROUPS);
            addPause(random.nextInt(20));
            Collections.shuffle(order, random);
            for (int group : order) {
                steps.add(() -> marks.put(group, ask(group, CutStep.HOLD)));
                addPause(random.nextBoolean() ? 0 : random.nextInt(8));
            }
            Collections.shuffle(order, random);
            for (int group : order) {
                steps.add(() -> frozen.put(group, ask(group, CutStep.FREEZE)));
                addPause(random.nextBoolean() ? 0 : random.nextInt(16));
            }
            steps.add(() -> verdict = read());
            scene.betweenEvents = () -> Optional.ofNullable(steps.poll()).ifPresent(Runnable::run);
        }

        private void addPause(int events) {
            steps.addAll(Collections.nCopies(events, () -> {}));
        }

        private Reply ask(int group, CutStep step, Value... arguments) {
            Stream<Value> words = Stream.of(CutStep.COMMAND, step.name(), "id").map(Value::of);
            assertTrue(scene.isAnsweredAtOnce(
                    group,
                    Request.ofBytes(Stream.concat(words, Stream.of(arguments))
                            .map(Value::bytes)
                            .toArray(byte[][]::new))));
            return scene.backupReplies.remove();
        }

        private String read() {
            if (frozen.values().stream().anyMatch(Reply.Failure.class::isInstance)) {
                return "lost";
            }
            List<FrozenGroup> groups = frozen.values().stream()
                    .map(reply -> FrozenGroup.of(((Reply.Bulk) reply).bytes()))
                    .toList();
            List<Value> commits = FrozenGroup.commitArgumentsOf(groups);
            int keys = 0;
            for (int group : GROUPS) {
                assertEquals(marks.get(group), Reply.number(groups.get(group).mark()));
                if (ask(group, CutStep.COMMIT, commits.get(group)) instanceof Reply.Failure) {
                    return "lost";
                }
                keys += ask(group, CutStep.PAGE) instanceof Reply.Array ? 1 : 0;
            }
            boolean isCompleted = commits.stream().anyMatch(ids -> ids.length() > 0);
            return keys == 0 ? "absent" : keys < GROUPS.size() ? "split" : isCompleted ? "completed" : "whole";
        }
    }

    private static Map<String, Integer> verdicts(CommitProtocol protocol, Safeguards safeguards) {
        Map<String, Integer> verdicts = new TreeMap<>();
        for (long seed : SEEDS.stream().toArray()) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Scene scene = new Scene(safeguards);
            Backup backup = new Backup(scene, random);
            Scene.Fault fault = FAULTS.get(random.nextInt(FAULTS.size()));
            Map<Integer, Scene.Fault> faults = random.nextBoolean() ? Map.of() : Map.of(random.nextInt(24), fault);
            scene.run(protocol, random.nextBoolean(), faults, Scene.Return.WITH_DISK);
            assertNull(scene.violation(), "seed " + seed);
            assertTrue(scene.isWritten() || !backup.verdict.matches("whole|completed"), "seed " + seed);
            verdicts.merge(backup.verdict, 1, Integer::sum);
        }
        return verdicts;
    }

    @ParameterizedTest
    @EnumSource(names = {"TWO_PHASE", "THREE_PHASE"})
    void containsWholeTransactionOrNothing(CommitProtocol protocol) {
        Map<String, Integer> verdicts = verdicts(protocol, Safeguards.ALL);
        assertFalse(verdicts.containsKey("split"), verdicts::toString);
        assertTrue(
                Stream.of("absent", "completed", "whole", "lost")
                        .allMatch(one -> verdicts.getOrDefault(one, 0) >= SEEDS.minimum(21)),
                verdicts::toString);
    }

    @Full
    @Test
    void splitsTransactionsIfCommitsAreNotHeldBack() {
        Safeguards without = Safeguards.without(Safeguard.HOLD_COMMITS_FOR_CUT);
        assertTrue(verdicts(CommitProtocol.THREE_PHASE, without).containsKey("split"));
    }

    @Test
    void waitsForATwoPhaseTransactionWhoseClientHasItsReply() {
        Scene scene = new Scene(Safeguards.ALL);
        List<Boolean> drained = new ArrayList<>();
        scene.betweenEvents = () -> {
            if (scene.told.equals("committed") && drained.isEmpty()) {
                drained.add(scene.isAnsweredAtOnce(2, Request.of(CutStep.COMMAND, "DRAIN", "id")));
            }
        };
        scene.run(CommitProtocol.TWO_PHASE, false, Map.of(), Scene.Return.WITH_DISK);
        assertEquals(List.of(false), drained);
        assertEquals(List.of(Replies.OK), List.copyOf(scene.backupReplies));
    }
}
