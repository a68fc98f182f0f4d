package io.murmur.cli.training;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The workload of the training run: typical requests of clients, operators and metrics collectors.
final class TrainingWorkload {

    /// One key prefix for each namespace of the training node, so that the code of each protocol runs.
    private static final List<String> PREFIXES = List.of("key", "passive:", "raft:", "paxos:");

    private static final int ROUNDS = 400;

    /// The rounds that use counters and collections. From the second one, a leaderless collection has rows.
    private static final int COLLECTION_ROUNDS = 12;

    private static final int ELEMENTS_PER_ROUND = 40;
    private static final int PIPELINE_ROUNDS = 80;
    private static final int KEYS_PER_PIPELINE = 16;
    private static final int CONCURRENT_ROUNDS = 60;
    private static final int CONCURRENT_CLIENTS = 16;
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final long READY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private TrainingWorkload() {}

    /// @param redisPorts the ports of all nodes. Most requests go to the first
    static void run(List<Integer> redisPorts, int httpPort) throws IOException {
        for (int port : redisPorts) {
            awaitService(port);
        }
        useManyClients(redisPorts);
        try (Socket redis = connect(redisPorts.getFirst())) {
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
                write(http, "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
                read(http);
            }
        }
    }

    /// Sends single commands on many connections at once, so that they share batches, and some are forwarded.
    private static void useManyClients(List<Integer> ports) throws IOException {
        List<Socket> clients = new ArrayList<>();
        try {
            for (int client = 0; client < CONCURRENT_CLIENTS; client++) {
                clients.add(connect(ports.get(client % ports.size())));
            }
            for (int round = 0; round < CONCURRENT_ROUNDS; round++) {
                for (String command : List.of("SET %sd%d value", "GET %sd%d", "GET %se%d", "INCR %sf%d")) {
                    sendToAll(clients, command, "", round / 2 * CONCURRENT_CLIENTS);
                    sendToAll(clients, command, "raft:", round / 2 * CONCURRENT_CLIENTS);
                }
                sendToAll(clients, "LPUSH %slist %d", "raft:", 0);
            }
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    private static void sendToAll(List<Socket> clients, String command, String prefix, int first) throws IOException {
        for (int client = 0; client < clients.size(); client++) {
            write(clients.get(client), encode(command.formatted(prefix, first + client)));
        }
        for (Socket client : clients) {
            read(client);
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
                    .mapToObj(key -> encode(command.formatted(prefix, round % 8 * KEYS_PER_PIPELINE + key)))
                    .collect(Collectors.joining());
            write(redis, requests + encode("ECHO end"));
            String replies = read(redis);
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

    /// Sends a command and returns the first part of the reply. The training run does not need the rest.
    private static String send(Socket socket, String command) throws IOException {
        write(socket, encode(command));
        return read(socket);
    }

    /// Encodes ASCII words as an array, as clients do. A profile of inline commands would mislead the compiler.
    private static String encode(String command) {
        String[] words = command.split(" ", -1);
        StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            request.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        return request.toString();
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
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
