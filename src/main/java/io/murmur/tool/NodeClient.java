package io.murmur.tool;

import io.murmur.tool.redis.RedisLogin;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.StatusJson;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// An HTTP client for one node.
public final class NodeClient implements AutoCloseable {

    /// For connecting, which to the JDK includes the TLS handshake, and for the first answer. A busy machine needs
    /// seconds for the TLS of a program that has just started.
    private static final Duration FINDING = Duration.ofSeconds(10);
    private static final long BYTES_MAX = 64L << 20;
    private static final int OK = 200;
    private static final int CONFLICT = 409;
    private static final int NOT_FOUND = 404;

    private final NodeHttp http;
    private final HttpClient client;
    private final Duration timeout;
    private final Address address;
    private final NodeStatus status;

    private NodeClient(NodeHttp http, HttpClient client, Duration timeout, Address address, NodeStatus status) {
        this.http = http;
        this.client = client;
        this.timeout = timeout;
        this.address = address;
        this.status = status;
    }

    /// Connects to the first node that answers.
    ///
    /// @param timeout for each answer
    /// @throws CommandFailed when none does, with the result of each attempt
    public static NodeClient find(NodeHttp http, List<Address> addresses, Duration timeout)
            throws CommandFailed, InterruptedException {
        HttpClient client = http.client(FINDING);
        List<String> silent = new ArrayList<>();
        for (Address address : addresses) {
            try {
                HttpResponse<byte[]> response =
                        send(client, http.request(address, "/status").timeout(FINDING));
                if (response.statusCode() == OK) {
                    return new NodeClient(http, client, timeout, address, StatusJson.read(response.body()));
                } else if (response.statusCode() == NodeHttp.UNAUTHORIZED
                        || response.statusCode() == NodeHttp.FORBIDDEN) {
                    client.close();
                    throw refused(http, address, response);
                }
                silent.add(address + " answers HTTP " + response.statusCode());
            } catch (ConnectException | HttpTimeoutException nobody) {
                silent.add("nobody answers at " + address);
            } catch (IOException failed) {
                silent.add(address + " does not answer: " + http.reason(failed));
            }
        }
        client.close();
        // Some reasons end with the same advice.
        String advice = "; " + Address.ADVICE;
        throw new CommandFailed(ExitCode.FAILURE, String.join(", ", silent).replace(advice, "") + advice);
    }

    private static HttpResponse<byte[]> send(HttpClient client, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return client.send(request.build(), BodyHandlers.limiting(BodyHandlers.ofByteArray(), BYTES_MAX));
    }

    public Address address() {
        return address;
    }

    public NodeStatus status() {
        return status;
    }

    /// How long to wait for each answer.
    public Duration timeout() {
        return timeout;
    }

    /// The same user and encryption for the Redis ports.
    public RedisLogin redisLogin() {
        return http.redisLogin();
    }

    /// The response of the node at `path`.
    ///
    /// @throws CommandFailed with the reason when there is no response, or an error
    public byte[] get(String path) throws CommandFailed, InterruptedException {
        return answer(http.request(address, path));
    }

    /// Parses a response.
    @FunctionalInterface
    public interface AnswerReader<T> {

        /// Parses a response.
        ///
        /// @throws IOException when it is malformed
        T read(byte[] answer) throws IOException;
    }

    /// The response of the node at `path`, parsed by `reader`.
    ///
    /// @throws CommandFailed with the reason when there is no response, an error, or a malformed response
    public <T> T get(String path, AnswerReader<T> reader) throws CommandFailed, InterruptedException {
        try {
            return reader.read(get(path));
        } catch (IOException garbled) {
            throw unanswered(garbled);
        }
    }

    /// Sends a request that changes something, and returns the response.
    ///
    /// @throws CommandFailed with the reason when there is no response, or an error
    public byte[] post(String path) throws CommandFailed, InterruptedException {
        return answer(http.request(address, path).POST(BodyPublishers.noBody()));
    }

    /// The same, parsed by `reader`.
    ///
    /// @throws CommandFailed with the reason when there is no response, an error, or a malformed response
    public <T> T post(String path, AnswerReader<T> reader) throws CommandFailed, InterruptedException {
        try {
            return reader.read(post(path));
        } catch (IOException garbled) {
            throw unanswered(garbled);
        }
    }

    private byte[] answer(HttpRequest.Builder request) throws CommandFailed, InterruptedException {
        try {
            HttpResponse<byte[]> response = send(client, request.timeout(timeout));
            if (response.statusCode() == OK) {
                return response.body();
            }
            throw refused(http, address, response);
        } catch (IOException failed) {
            throw unanswered(failed);
        }
    }

    private static CommandFailed refused(NodeHttp http, Address address, HttpResponse<byte[]> response) {
        String said = new String(response.body(), StandardCharsets.UTF_8).strip();
        if (response.statusCode() == CONFLICT) {
            // The cluster has refused, whichever node was asked.
            return new CommandFailed(ExitCode.FAILURE, said);
        }
        String advice = said.contains("--user") || said.contains("only from the machine")
                ? ""
                : " " + http.advice(response.statusCode());
        if (response.statusCode() == NOT_FOUND) {
            advice = " It may run an earlier version that lacks this command: upgrade all nodes first.";
        }
        return new CommandFailed(
                ExitCode.FAILURE, (address + " answers HTTP " + response.statusCode() + ": " + said + advice).strip());
    }

    /// The error for a missing or malformed response.
    private CommandFailed unanswered(IOException failed) {
        return new CommandFailed(
                ExitCode.FAILURE,
                address + " gave no answer: " + http.reason(failed)
                        + "; try again, another node (--address) or more time (--timeout)");
    }

    @Override
    public void close() {
        client.shutdownNow();
        client.close();
    }
}
