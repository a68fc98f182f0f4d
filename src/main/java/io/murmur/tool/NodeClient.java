package io.murmur.tool;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.StatusJson;
import io.murmur.transport.redis.RedisLogin;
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

/// The HTTP client with which commands talk to one node. It converts failures into [CommandFailed] with advice for
/// the user.
public final class NodeClient implements AutoCloseable {

    /// The timeout for connecting and for the first response. The JDK counts the TLS handshake as part of
    /// connecting. On a busy machine, the first handshake of a newly started JVM takes seconds.
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final long RESPONSE_BYTES_MAX = 64L << 20;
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

    /// Connects to the first of the addresses at which a node responds.
    ///
    /// @param timeout the timeout for each later request
    /// @throws CommandFailed if no node responds. The message gives the result of each attempt.
    public static NodeClient connectToFirst(NodeHttp http, List<Address> addresses, Duration timeout)
            throws CommandFailed, InterruptedException {
        HttpClient client = http.client(CONNECT_TIMEOUT);
        List<String> failures = new ArrayList<>();
        for (Address address : addresses) {
            try {
                HttpResponse<byte[]> response =
                        send(client, http.request(address, "/status").timeout(CONNECT_TIMEOUT));
                if (response.statusCode() == OK) {
                    return new NodeClient(http, client, timeout, address, StatusJson.read(response.body()));
                } else if (response.statusCode() == NodeHttp.UNAUTHORIZED
                        || response.statusCode() == NodeHttp.FORBIDDEN) {
                    client.close();
                    throw httpError(http, address, response);
                }
                failures.add(address + " answers HTTP " + response.statusCode());
            } catch (ConnectException | HttpTimeoutException unreachable) {
                failures.add("no node responds at " + address);
            } catch (IOException failed) {
                failures.add(address + " does not answer: " + http.explainFailure(failed));
            }
        }
        client.close();
        // Some reasons already end with this advice. Print it only once.
        String advice = "; " + Address.NOT_FOUND_ADVICE;
        throw new CommandFailed(ExitCode.FAILURE, String.join(", ", failures).replace(advice, "") + advice);
    }

    private static HttpResponse<byte[]> send(HttpClient client, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return client.send(request.build(), BodyHandlers.limiting(BodyHandlers.ofByteArray(), RESPONSE_BYTES_MAX));
    }

    public Address address() {
        return address;
    }

    /// Returns the status that the node reported when this client connected.
    public NodeStatus status() {
        return status;
    }

    /// Returns the timeout for each request.
    public Duration timeout() {
        return timeout;
    }

    /// Returns this client's credentials and TLS settings, for connecting to the Redis ports.
    public RedisLogin redisLogin() {
        return http.redisLogin();
    }

    /// Sends a GET request, and returns the body of the response.
    ///
    /// @throws CommandFailed if the node does not respond, or responds with an error
    public byte[] get(String path) throws CommandFailed, InterruptedException {
        return fetchBody(http.request(address, path));
    }

    /// A parser for the body of a response.
    @FunctionalInterface
    public interface ResponseParser<T> {

        /// Parses the body of a response.
        ///
        /// @throws IOException if the body is malformed
        T read(byte[] fetchBody) throws IOException;
    }

    /// Sends a GET request, and parses the response with `parser`.
    ///
    /// @throws CommandFailed if the node does not respond, or the response is an error or malformed
    public <T> T get(String path, ResponseParser<T> parser) throws CommandFailed, InterruptedException {
        try {
            return parser.read(get(path));
        } catch (IOException malformed) {
            throw noResponseError(malformed);
        }
    }

    /// Sends a POST request without a body, and returns the body of the response.
    ///
    /// @throws CommandFailed if the node does not respond, or responds with an error
    public byte[] post(String path) throws CommandFailed, InterruptedException {
        return fetchBody(http.request(address, path).POST(BodyPublishers.noBody()));
    }

    /// Sends a POST request without a body, and parses the response with `parser`.
    ///
    /// @throws CommandFailed if the node does not respond, or the response is an error or malformed
    public <T> T post(String path, ResponseParser<T> parser) throws CommandFailed, InterruptedException {
        try {
            return parser.read(post(path));
        } catch (IOException malformed) {
            throw noResponseError(malformed);
        }
    }

    private byte[] fetchBody(HttpRequest.Builder request) throws CommandFailed, InterruptedException {
        try {
            HttpResponse<byte[]> response = send(client, request.timeout(timeout));
            if (response.statusCode() == OK) {
                return response.body();
            }
            throw httpError(http, address, response);
        } catch (IOException failed) {
            throw noResponseError(failed);
        }
    }

    private static CommandFailed httpError(NodeHttp http, Address address, HttpResponse<byte[]> response) {
        String body = new String(response.body(), StandardCharsets.UTF_8).strip();
        if (response.statusCode() == CONFLICT) {
            // The cluster as a whole has rejected the request, so the message does not name the node.
            return new CommandFailed(ExitCode.FAILURE, body);
        }
        // Add no advice if the node's message already says what to do.
        String advice = body.contains("--user") || body.contains("only from the machine")
                ? ""
                : " " + http.adviceFor(response.statusCode());
        if (response.statusCode() == NOT_FOUND) {
            advice = " It may run an earlier version that lacks this command: upgrade all nodes first.";
        }
        String message = (address + " answers HTTP " + response.statusCode() + ": " + body + advice).strip();
        return response.statusCode() == NodeHttp.UNAUTHORIZED
                ? CommandFailed.loginRefused(message)
                : new CommandFailed(ExitCode.FAILURE, message);
    }

    /// Returns the error for a missing or malformed response.
    private CommandFailed noResponseError(IOException failed) {
        return new CommandFailed(
                ExitCode.FAILURE,
                address + " gave no answer: " + http.explainFailure(failed)
                        + "; try again, another node (--address) or more time (--timeout)");
    }

    @Override
    public void close() {
        client.shutdownNow();
        client.close();
    }
}
