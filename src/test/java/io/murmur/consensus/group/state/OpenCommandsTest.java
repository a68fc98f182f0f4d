package io.murmur.consensus.group.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenCommandsTest {

    @Test
    void behavesLikeSortedMap() {
        for (int seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            OpenCommands<Integer> table = new OpenCommands<>(new Caller(new NodeId(1), 1));
            TreeMap<Long, Integer> model = new TreeMap<>();
            for (int step = 0; step < 300; step++) {
                long number = table.floor() + random.nextInt(2 + seed);
                switch (random.nextInt(10)) {
                    case 0 -> {
                        table.raiseFloor(number);
                        model.headMap(number).clear();
                    }
                    case 1 -> table = table.copy();
                    case 2 -> assertEquals(model.get(number), table.get(number), "seed " + seed);
                    default -> {
                        table.put(number, step);
                        model.put(number, step);
                    }
                }
                assertEquals(
                        List.copyOf(model.values()),
                        IntStream.range(0, table.size())
                                .mapToObj(table::valueAt)
                                .toList(),
                        "seed " + seed);
            }
        }
    }

    @Test
    void sortsPipelinesThatTakeTurns() {
        OpenCommands<Long> table = new OpenCommands<>(new Caller(new NodeId(1), 1));
        // Ten pipelines of 100 commands each take turns of 20 commands.
        for (long turn = 0; turn < 50; turn++) {
            long firstNumber = turn % 10 * 100 + turn / 10 * 20;
            for (long number = firstNumber; number < firstNumber + 20; number++) {
                table.put(number, number);
            }
            table.raiseFloor(turn / 10 * 20);
        }
        assertEquals(920, table.size());
        for (int position = 0; position < table.size(); position++) {
            Long number = 80L + position;
            assertEquals(80L + position, table.numberAt(position));
            assertEquals(number, table.valueAt(position));
            assertEquals(number, table.get(number));
        }
    }
}
