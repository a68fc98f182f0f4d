import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import org.redisson.Redisson;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/// Redisson: three clients compete for a lock, and for one with fencing tokens. In Sentinel mode, they have the
/// default options.
final class RedissonLocks {
    private final RedissonClient a = connect();
    private final RedissonClient b = connect();
    private final RedissonClient c = connect();
    private final AtomicLong lastToken = new AtomicLong();

    void main() throws Exception {
        Evidence.noteVersion("Redisson", Redisson.class);
        Evidence.run(this::check, List.of(plain(a), plain(b), plain(c), fenced(a), fenced(b), fenced(c)));
    }

    private static RedissonClient connect() {
        String sentinels = System.getenv("SENTINELS");
        if (sentinels != null) {
            var config = new Config();
            for (String port : sentinels.split(",")) {
                config.useSentinelServers().setMasterName("mymaster").addSentinelAddress("redis://127.0.0.1:" + port);
            }
            return Redisson.create(config);
        }
        var config = new Config().setLockWatchdogTimeout(10_000).setNettyThreads(2);
        config.useSingleServer().setAddress("redis://127.0.0.1:" + Evidence.PORT).setConnectionMinimumIdleSize(2);
        return Redisson.create(config);
    }

    private void check(String round) throws Exception {
        var lock = a.getLock(round);
        lock.lock(600, TimeUnit.SECONDS);
        lock.lock(600, TimeUnit.SECONDS);
        Evidence.expect("reentries", 2, lock.getHoldCount());
        Evidence.expect("a second holder", false, b.getLock(round).tryLock());
        var waiter = b.getLock(round).lockAsync(1, TimeUnit.SECONDS);
        Evidence.pause(500);
        lock.unlock();
        lock.unlock();
        // Only the message of the unlock wakes the waiter before the lease has ended.
        waiter.get(30, TimeUnit.SECONDS);
        Evidence.expect("the lock after the waiter's lease", true, lock.tryLock(30, TimeUnit.SECONDS));
        Evidence.pause(11_000);
        Evidence.expect("the watchdog has kept the lock", true, lock.isHeldByCurrentThread());
        Evidence.expect("the watchdog has renewed the lease", true,
                lock.remainTimeToLive() > a.getConfig().getLockWatchdogTimeout() - 11_000);
        lock.unlock();

        var clients = List.of(a, b, c);
        Evidence.expect("holders of a fair lock", 1L,
                clients.stream().filter(each -> each.getFairLock(round + "-fair").tryLock()).count());
        Evidence.expect("readers", 3L,
                clients.stream().filter(each -> each.getReadWriteLock(round + "-rw").readLock().tryLock()).count());
        Evidence.expect("a writer beside them", false, a.getReadWriteLock(round + "-rw").writeLock().tryLock());
        a.getSemaphore(round + "-permits").trySetPermits(2);
        Evidence.expect("permits", 2L,
                clients.stream().filter(each -> each.getSemaphore(round + "-permits").tryAcquire()).count());
        a.getRateLimiter(round + "-rate").trySetRate(RateType.OVERALL, 2, Duration.ofMinutes(1));
        Evidence.expect("requests within the rate", 2L,
                clients.stream().filter(each -> each.getRateLimiter(round + "-rate").tryAcquire()).count());
    }

    private static IntConsumer plain(RedissonClient client) {
        var lock = client.getLock("plain");
        return turn -> {
            lock.lock();
            Evidence.hold("plain", turn);
            lock.unlock();
        };
    }

    private IntConsumer fenced(RedissonClient client) {
        var lock = client.getFencedLock("fenced");
        return turn -> {
            long token = lock.lockAndGetToken();
            Evidence.expect("token " + token + " is the greatest", true, lastToken.getAndSet(token) < token);
            Evidence.hold("fenced", turn);
            lock.unlock();
        };
    }
}
