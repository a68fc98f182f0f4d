import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntConsumer;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/// ShedLock: three instances of an application want to run the same task.
final class ShedLockTasks {
    private final LockProvider a = connect();
    private final LockProvider b = connect();

    void main() throws Exception {
        Evidence.noteVersion("ShedLock", LockProvider.class);
        Evidence.run(this::check, List.of(scheduler(a), scheduler(b), scheduler(connect())));
    }

    private static LockProvider connect() {
        var factory = new LettuceConnectionFactory("127.0.0.1", Evidence.PORT);
        factory.start();
        // Otherwise unlocking is a plain DEL. If retried after a lost connection, it frees the next holder's lock.
        return new RedisLockProvider.Builder(factory).safeUpdate(true).build();
    }

    private static LockConfiguration lock(String name, int secondsMax, int secondsMin) {
        return new LockConfiguration(Instant.now(), name, Duration.ofSeconds(secondsMax), Duration.ofSeconds(secondsMin));
    }

    private void check(String name) {
        var held = a.lock(lock(name, 60, 0)).orElseThrow();
        Evidence.expect("a second holder", false, b.lock(lock(name, 60, 0)).isPresent());
        held.extend(Duration.ofSeconds(90), Duration.ZERO).orElseThrow().unlock();

        Instant free = Instant.now().plusMillis(1_900);
        b.lock(lock(name, 600, 2)).orElseThrow().unlock();
        Evidence.await("the end of lockAtLeastFor", () -> a.lock(lock(name, 2, 0)).isPresent());
        Evidence.expect("lockAtLeastFor has passed", true, Instant.now().isAfter(free));
        Evidence.await("the end of lockAtMostFor", () -> b.lock(lock(name, 60, 0)).isPresent());
    }

    private static IntConsumer scheduler(LockProvider provider) {
        var executor = new DefaultLockingTaskExecutor(provider);
        return turn -> executor.executeWithLock((Runnable) () -> Evidence.hold("task", turn), lock("task", 10, 0));
    }
}
