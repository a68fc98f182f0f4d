package io.murmur.cli.training;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The workload of the training run: typical requests of clients, operators and metrics collectors.
final class TrainingWorkload {

    /// One key prefix for each namespace of the training node, so that the code of each protocol runs.
    private static final List<String> PREFIXES = List.of("key", "passive:", "raft:", "paxos:");

    private static final int ROUNDS = 600;

    /// The rounds that use counters and collections. From the second one, a leaderless collection has rows.
    private static final int COLLECTION_ROUNDS = 12;

    private static final int ELEMENTS_PER_ROUND = 40;
    private static final int PIPELINE_ROUNDS = 80;
    private static final int KEYS_PER_PIPELINE = 16;
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final long READY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private TrainingWorkload() {}

    static void run(int redisPort, int httpPort) throws IOException {
        awaitService(redisPort);
        try (Socket redis = connect(redisPort)) {
            for (int round = 0; round < ROUNDS; round++) {
                String key = PREFIXES.get(round % PREFIXES.size()) + round % 100;
                send(redis, "SET " + key + " some-value");
                send(redis, "GET " + key);
                send(redis, "EXISTS " + key + " " + key + "-other");
                send(redis, "DEL " + key);
            }
            for (int round = 0; round < COLLECTION_ROUNDS; round++) {
                for (String prefix : PREFIXES) {
                    useCollections(redis, prefix, round * ELEMENTS_PER_ROUND);
                }
            }
            for (int round = 0; round < PIPELINE_ROUNDS; round++) {
                pipeline(redis, round % 4 == 0 ? "raft:" : "", round);
            }
            for (String prefix : PREFIXES) {
                send(redis, "DEL " + prefix + "zset");
            }
            send(redis, "HELLO 3");
            send(redis, "CLUSTER SHARDS");
            send(redis, "CLUSTER NODES");
            send(redis, "MSET a 1 b 2");
            send(redis, "MGET a b c");
            send(redis, "KV.GET a");
            send(redis, "SCAN 0");
            send(redis, "INFO");
        }
        for (String path : new String[] {"/health/ready", "/status", "/metrics"}) {
            try (Socket http = connect(httpPort)) {
                send(http, "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n");
            }
        }
    }

    private static void useCollections(Socket redis, String prefix, int first) throws IOException {
        String pairs = IntStream.range(first, first + ELEMENTS_PER_ROUND)
                .mapToObj(number -> " " + number + " " + number)
                .collect(Collectors.joining());
        for (String command : List.of(
                "INCR %scounter",
                "SADD %sset" + pairs,
                "HSET %shash" + pairs,
                "ZADD %szset" + pairs,
                "SISMEMBER %sset " + first,
                "HGET %shash " + first,
                "ZRANGE %szset 0 9",
                "SREM %sset " + first,
                "HDEL %shash " + first,
                "ZREM %szset " + first,
                "EXPIRE %shash 100")) {
            send(redis, command.formatted(prefix));
        }
    }

    /// Sends what caches and rate limiters send, for many keys at once, so that leaderless commands form runs.
    private static void pipeline(Socket redis, String prefix, int round) throws IOException {
        for (String command : List.of(
                "SET %sa%d value",
                "SET %sb%d value EX 100", "GET %sa%d", "INCR %sc%d", "HSET %slarge %d value", "HGET %slarge %d")) {
            String requests = IntStream.range(0, KEYS_PER_PIPELINE)
                    .mapToObj(key -> command.formatted(prefix, round % 8 * KEYS_PER_PIPELINE + key) + "\r\n")
                    .collect(Collectors.joining());
            String replies = send(redis, requests + "ECHO end");
            while (!replies.endsWith("end\r\n")) {
                replies += read(redis);
            }
        }
    }

    private static void awaitService(int port) throws IOException {
        long deadlineNanos = System.nanoTime() + READY_TIMEOUT_NANOS;
        while (!isServing(port)) {
            if (System.nanoTime() > deadlineNanos) {
                throw new IOException("the node does not serve");
            }
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
    }

    private static boolean isServing(int port) {
        try (Socket redis = connect(port)) {
            for (String prefix : PREFIXES) {
                if (!send(redis, "SET " + prefix + " value").startsWith("+OK")) {
                    return false;
                }
            }
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    /// Sends a request and returns the first part of the response. The training run does not need the rest.
    private static String send(Socket socket, String line) throws IOException {
        OutputStream out = socket.getOutputStream();
        out.write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
        return read(socket);
    }

    private static String read(Socket socket) throws IOException {
        byte[] response = new byte[8 * 1024];
        int length = socket.getInputStream().read(response);
        if (length < 0) {
            throw new EOFException("the node has closed the connection");
        }
        return new String(response, 0, length, StandardCharsets.UTF_8);
    }
}
