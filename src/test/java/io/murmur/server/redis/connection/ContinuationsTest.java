package io.murmur.server.redis.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ContinuationsTest {

    @Test
    void writesOnceForAllReadyContinuations() {
        ArrayDeque<Runnable> loop = new ArrayDeque<>();
        List<String> done = new ArrayList<>();
        Continuations continuations = new Continuations(loop::add, () -> done.add("write"));
        continuations.add(() -> {
            done.add("first");
            continuations.add(() -> done.add("later"));
        });
        continuations.add(() -> done.add("second"));
        while (!loop.isEmpty()) {
            loop.remove().run();
        }
        assertEquals(List.of("first", "second", "write", "later", "write"), done);
    }
}
