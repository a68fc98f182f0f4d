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
}
