package io.murmur.load.links;

import io.murmur.resp.Reply;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A client of [LinksFailover] in one region. It adds items to shared carts and removes its own, increments a shared
/// counter, deletes keys, and continues its session in the other region. It remembers what it may expect at the end.
final class Shopper implements Runnable {

    static final int CARTS = 4;
    static final String COUNTER = "visits";

    private static final long PAUSE_MILLIS = 30;
    private static final int WAIT_INTERVAL = 10;

    /// A write, and whether it must survive.
    private static final class Write {
        private final String cart;
        private final String item;
        private boolean isAcknowledged;
        private boolean isInBothRegions;
        private boolean isLost;
        private @Nullable Write removal;

        Write(String cart, String item) {
            this.cart = cart;
            this.item = item;
        }

        boolean isCertain() {
            return isAcknowledged && !isLost;
        }
    }

    private final LinkedFleet fleet;
    private final int region;
    private final int number;
    private final List<Write> additions = new ArrayList<>();
    private final List<Write> increments = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private int movedSessions;
    private volatile boolean isStopped;

    Shopper(LinkedFleet fleet, int region, int number) {
        this.fleet = fleet;
        this.region = region;
        this.number = number;
    }

    @Override
    public void run() {
        try {
            for (int attempt = number; !isStopped; attempt++) {
                shop(attempt);
                Pause.millis(PAUSE_MILLIS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    void setStopped(boolean stops) {
        isStopped = stops;
    }

    private void shop(int node) throws InterruptedException {
        try (RedisConnection own = fleet.connect(region, node);
                RedisConnection session = fleet.connect(region, node)) {
            while (!isStopped) {
                changeCart(own);
                moveSession(session, node);
                Pause.millis(PAUSE_MILLIS);
            }
        } catch (IOException _) {
            // The node is down. The next attempt uses another.
        }
    }

    private void changeCart(RedisConnection own) throws IOException {
        int round = additions.size();
        Write addition = new Write("cart" + round % CARTS, "item-" + number + "-" + round);
        Write increment = new Write(COUNTER, "");
        additions.add(addition);
        addition.isAcknowledged = own.call("SADD", addition.cart, addition.item) instanceof Reply.Int;
        increments.add(increment);
        increment.isAcknowledged = own.call("INCR", COUNTER) instanceof Reply.Int;
        if (round % WAIT_INTERVAL == 0 && Resp.number(own.call("WAIT", "4", "500"), 0) >= 4) {
            addition.isInBothRegions = true;
            increment.isInBothRegions = true;
        }
        Write old = additions.get(round / 2);
        if (round % 4 == 0 && old.isAcknowledged && old.removal == null) {
            old.removal = new Write(old.cart, old.item);
            old.removal.isAcknowledged = own.call("SREM", old.cart, old.item).equals(Reply.number(1));
        }
    }

    /// Writes a key, reads it in the other region, and deletes it there.
    private void moveSession(RedisConnection own, int node) throws IOException {
        String key = "session-" + number + "-" + additions.size();
        own.call("KV.SESSION", "BEGIN");
        if (additions.size() % WAIT_INTERVAL != 1 || own.call("SET", key, "mine") instanceof Reply.Failure) {
            return;
        }
        String token = Resp.text(own.call("KV.SESSION", "TOKEN"));
        try (RedisConnection other = fleet.connect(1 - region, node)) {
            Reply read = other.call("KV.SESSION", "BEGIN", token) instanceof Reply.Failure refusal
                    ? refusal
                    : other.call("GET", key);
            if (!(read instanceof Reply.Failure)) {
                movedSessions++;
                require(Resp.text(read).equals("mine"), "a moved session has missed " + key);
                other.call("DEL", key);
            }
        } catch (IOException _) {
            // The other region's node is down.
        }
    }

    /// Notes that the regions agree. The shopper must be stopped.
    void onConverged() {
        writes().forEach(write -> write.isInBothRegions = write.isAcknowledged);
    }

    /// Notes that a region has lost its data. The shopper must be stopped.
    void onLost(int lostRegion) {
        writes().filter(write -> region == lostRegion && !write.isInBothRegions).forEach(write -> write.isLost = true);
    }

    private Stream<Write> writes() {
        return Stream.of(
                        additions.stream(),
                        additions.stream().flatMap(addition -> Stream.ofNullable(addition.removal)),
                        increments.stream())
                .flatMap(Function.identity());
    }

    /// Checks the items of all carts in one region.
    void check(Set<String> items, String place) {
        for (Write addition : additions) {
            Write removal = addition.removal;
            if (removal == null) {
                require(!addition.isCertain() || items.contains(addition.item), addition.item + " is lost in " + place);
            } else {
                require(
                        !removal.isCertain() || !items.contains(addition.item),
                        addition.item + " has returned in " + place);
            }
        }
    }

    private void require(boolean holds, String violation) {
        if (!holds) {
            violations.add(violation);
        }
    }

    long certainIncrements() {
        return increments.stream().filter(Write::isCertain).count();
    }

    long increments() {
        return increments.size();
    }

    long movedSessions() {
        return movedSessions;
    }

    List<String> violations() {
        return violations;
    }
}
