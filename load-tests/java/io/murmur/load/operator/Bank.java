package io.murmur.load.operator;

import io.murmur.load.target.Caller;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An application that transfers amounts between accounts in different partitions. Every read of all accounts must
/// show the same total.
final class Bank implements Application {

    static final List<String> PROTOCOLS = List.of("three-phase", "two-phase");

    private static final int ACCOUNTS = 16;
    private static final long OPENING_BALANCE = 1_000;
    /// Amounts differ, so that two incomplete transfers rarely cancel out.
    private static final int AMOUNT_MAX = 100;

    private final String namespace;
    private final List<String> keys;
    private final List<String> violations = new ArrayList<>();
    private final AtomicLong transfers = new AtomicLong();
    private volatile boolean isOpen;
    private long total = ACCOUNTS * OPENING_BALANCE;
    private boolean isLost;
    private long reads;
    private int changedTotals;

    /// @param protocol the value of `commit`, which is also the name of the namespace
    Bank(String protocol) {
        namespace = protocol;
        keys = IntStream.range(0, ACCOUNTS)
                .mapToObj(number -> protocol + ":account-" + number)
                .toList();
    }

    /// Returns the configuration lines that declare the namespaces of all banks.
    static String configuration() {
        return PROTOCOLS.stream()
                .map(name ->
                        "murmur.namespaces." + name + " { protocol = raft, together = off, commit = " + name + " }\n")
                .collect(Collectors.joining());
    }

    @Override
    public String name() {
        return "the bank in " + namespace;
    }

    @Override
    public void operate(Caller caller, RandomGenerator random) throws IOException {
        if (!isOpen) {
            return;
        }
        if (random.nextInt(3) == 0) {
            judge(readTotal(caller));
        } else {
            transfer(caller, random);
        }
    }

    private void transfer(Caller caller, RandomGenerator random) throws IOException {
        int[] accounts = random.ints(0, ACCOUNTS).distinct().limit(2).toArray();
        String amount = Integer.toString(1 + random.nextInt(AMOUNT_MAX));
        try {
            caller.call("MULTI");
            caller.call("DECRBY", keys.get(accounts[0]), amount);
            caller.call("INCRBY", keys.get(accounts[1]), amount);
            caller.call("EXEC");
            transfers.incrementAndGet();
        } catch (IOException failed) {
            // The connection may still be inside MULTI.
            caller.close();
            throw failed;
        }
    }

    private long readTotal(Caller caller) throws IOException {
        String[] words = Stream.concat(Stream.of("MGET"), keys.stream()).toArray(String[]::new);
        return String.valueOf(caller.call(words))
                .lines()
                .filter(balance -> !balance.equals("null"))
                .mapToLong(Long::parseLong)
                .sum();
    }

    @Override
    public void check(Caller caller) throws IOException {
        if (!isOpen) {
            Stream<String> pairs = keys.stream().flatMap(key -> Stream.of(key, Long.toString(OPENING_BALANCE)));
            caller.call(Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new));
            isOpen = true;
        }
        settle(readTotal(caller));
    }

    /// Checks a total, or takes it as the new baseline if data was lost.
    synchronized void settle(long shown) {
        if (isLost) {
            changedTotals += shown == total ? 0 : 1;
            total = shown;
            isLost = false;
        } else {
            judge(shown);
        }
    }

    synchronized void judge(long shown) {
        if (isLost) {
            return;
        }
        reads++;
        if (shown != total) {
            violations.add("a read at " + OperatorDrill.timeOfDay() + " showed the total " + shown + ", not " + total);
        }
    }

    @Override
    public synchronized void acceptLoss() {
        isLost = true;
    }

    @Override
    public synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public synchronized String summary() {
        return transfers.get() + " transfers acknowledged, " + reads + " totals judged; " + changedTotals
                + " accepted losses changed the total";
    }
}
