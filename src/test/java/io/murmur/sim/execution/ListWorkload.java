package io.murmur.sim.execution;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.resp.Reply;
import io.murmur.sim.execution.SimCommand.Step;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/// Draws the commands on lists. Each value is pushed once, so it is checked like the member of a set, and for its
/// place.
final class ListWorkload {

    private final SplittableRandom random;
    private final Map<WorkloadKey, Integer> pushCounts = new LinkedHashMap<>();

    ListWorkload(SplittableRandom random) {
        this.random = random;
    }

    SimCommand write(WorkloadKey key, boolean removes) {
        int pushed = pushCounts.getOrDefault(key, 0);
        return removes || pushed == key.cells().size() ? remove(key, pushed) : push(key, pushed);
    }

    private SimCommand push(WorkloadKey key, int pushed) {
        int end = Math.min(key.cells().size(), pushed + (random.nextInt(5) == 0 ? 2 : 1));
        pushCounts.put(key, end);
        List<String> values = key.kind().elements().subList(pushed, end);
        boolean isLeft = random.nextBoolean();
        List<Step> steps = new ArrayList<>();
        for (String value : values) {
            steps.add(new Step(key.cell(value), new Action.Put(0, true)));
            steps.add(new Step(key.cell(null), new Action.Push(value, isLeft)));
        }
        return SimCommand.of("push", key, (isLeft ? "LPUSH %s " : "RPUSH %s ") + String.join(" ", values), steps);
    }

    private SimCommand remove(WorkloadKey key, int pushed) {
        List<Step> any = Commands.all(key, new Action.Remove(false));
        Cell cell = key.cells().get(random.nextInt(Math.max(1, pushed)));
        return switch (random.nextInt(10)) {
            case 0 -> Commands.delete(key);
            case 1, 2 -> SimCommand.of("remove.LIST", key, "LTRIM %s " + random.nextInt(2) + " 5", any);
            case 3, 4, 5 ->
                SimCommand.of(
                        "remove.LIST",
                        key,
                        "LREM %s 0 " + cell.element(),
                        List.of(new Step(cell, new Action.Remove(true))));
            default ->
                SimCommand.of("pop", key, random.nextBoolean() ? "LPOP %s" : "RPOP %s", any)
                        .replying(reply -> reply instanceof Reply.Bulk ? take(key.cell(reply.toString())) : List.of());
        };
    }

    private static List<Step> take(Cell cell) {
        return List.of(new Step(cell, new Action.Take()), new Step(cell, new Action.Remove(true)));
    }

    static List<Step> readsIn(WorkloadKey key, StoredObject object, long wallMillis) {
        return readsOf(
                key,
                CollectionView.of(object, KeyType.LIST, wallMillis).values().stream()
                        .map(item ->
                                new String(Objects.requireNonNull(item.value()).bytes(), StandardCharsets.UTF_8))
                        .toList());
    }

    static List<Step> readsOf(WorkloadKey key, List<String> values) {
        List<Step> steps = new ArrayList<>(List.of(new Step(key.cell(null), new Action.Sequence(values))));
        for (Cell cell : key.cells()) {
            steps.add(new Step(cell, new Action.Read(values.contains(cell.element()) ? Tally.MEMBER : null)));
        }
        return steps;
    }
}
