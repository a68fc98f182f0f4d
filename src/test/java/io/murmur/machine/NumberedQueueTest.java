package io.murmur.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class NumberedQueueTest {
    @Test
    void behavesLikeASortedMap() {
        Random random = new Random(1);
        NumberedQueue<Long> queue = new NumberedQueue<>();
        TreeMap<Long, Long> model = new TreeMap<>();
        // The sizes cover the growth of the ring and its release.
        for (int size : new int[] {3, 40, 9_000, 20}) {
            for (int i = 0; i < size; i++) {
                long number = queue.nextNumber();
                model.put(number, -number);
                queue.add(-number);
                long other = number + 2 - random.nextInt(10);
                assertEquals(model.remove(other), queue.get(other));
                queue.remove(other);
            }
            assertEquals(List.copyOf(model.values()), queue.toList());
            while (!model.isEmpty()) {
                assertEquals(model.firstKey(), queue.firstNumber());
                assertEquals(model.pollFirstEntry().getValue(), queue.first());
                queue.remove(queue.firstNumber());
                assertEquals(model.isEmpty(), queue.isEmpty());
            }
        }
    }
}
