package io.murmur.load.transfers;

import io.murmur.load.codec.Codec;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Accounts in a spread `raft` namespace, which is named after its commit protocol.
///
/// @param addresses the plain ports
record MurmurBank(String name, Target store, List<InetSocketAddress> addresses) implements Bank {

    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int ATTEMPTS = 10;
    private static final int RETRY_MILLIS = 1_000;
    /// The number of keys in one MSET or MGET. Each command visits all partitions, so a few large commands are
    /// fastest.
    private static final int BATCH = 10_000;

    /// Returns the configuration line that declares the namespace.
    static String configuration(String commit) {
        return "murmur.namespaces." + commit + " { protocol = raft, together = off, commit = " + commit + " }\n";
    }

    @Override
    public Codec codec(InetSocketAddress address, Supplier<int[]> draw) {
        return new RespTransfers(name + ":", draw);
    }

    @Override
    public void open(int accounts) throws IOException {
        callForEach("MSET", accounts, key -> Stream.of(key, Long.toString(OPENING_BALANCE)));
    }

    @Override
    public List<Long> balances(int accounts) throws IOException {
        return callForEach("MGET", accounts, Stream::of).stream()
                .flatMap(String::lines)
                .filter(balance -> !balance.equals("null"))
                .map(Long::valueOf)
                .toList();
    }

    /// Sends one command for each batch, and returns the replies.
    private List<String> callForEach(String command, int accounts, Function<String, Stream<String>> words)
            throws IOException {
        List<String> replies = new ArrayList<>();
        for (int[] batch : Bank.batches(accounts, BATCH)) {
            Stream<String> arguments = Arrays.stream(batch)
                    .mapToObj(account -> name + ":" + account)
                    .flatMap(words);
            replies.add(call(Stream.concat(Stream.of(command), arguments).toArray(String[]::new)));
        }
        return replies;
    }

    /// Sends a command, and retries it if it was not executed. That happens while the Raft groups of a new cluster
    /// are still changing leaders.
    private String call(String... words) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (RespClient client = new RespClient(addresses.getFirst(), TIMEOUT_MILLIS)) {
                return String.valueOf(client.call(words));
            } catch (RespClient.RefusedException refused) {
                if (!refused.isNotExecuted() || attempt == ATTEMPTS) {
                    throw refused;
                }
                System.err.println(name + ": " + words[0] + " is retried after " + refused.getMessage());
                Pause.millis(RETRY_MILLIS);
            }
        }
    }
}
