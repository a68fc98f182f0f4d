package io.murmur.watch;

import static io.murmur.watch.ThreadWatch.State.BLOCKED;
import static io.murmur.watch.ThreadWatch.State.FREE;
import static io.murmur.watch.ThreadWatch.State.OCCUPIED;
import static io.murmur.watch.ThreadWatch.State.STUCK;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ThreadWatchTest {

    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private long cpuNanos;
    private boolean isWaiting;
    private long nanos;
    private final ThreadWatch watch = new ThreadWatch(tasks::add, () -> cpuNanos, () -> isWaiting, 3);

    private List<ThreadWatch.State> look(int times, Runnable before) {
        return IntStream.range(0, times)
                .mapToObj(_ -> {
                    before.run();
                    return watch.check(++nanos);
                })
                .toList();
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    @Test
    void busyThreadIsOccupiedUntilTheLimit() {
        assertEquals(List.of(FREE, BLOCKED, OCCUPIED, OCCUPIED, STUCK), look(5, () -> cpuNanos++));
        assertEquals(List.of(FREE), look(1, this::runTasks));
    }

    @Test
    void threadThatHangsIsNeverOccupied() {
        cpuNanos = 7;
        assertEquals(List.of(FREE, BLOCKED, BLOCKED, BLOCKED, STUCK), look(5, () -> {}));
    }

    @Test
    void threadThatRunsTasksIsStuckIfItMakesNoProgress() {
        isWaiting = true;
        assertEquals(List.of(FREE, BLOCKED, BLOCKED, BLOCKED, STUCK), look(5, this::runTasks));
        isWaiting = false;
        assertEquals(List.of(FREE), look(1, this::runTasks));
    }
}
