package io.murmur.cli.status;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.StatusJson;
import io.murmur.tool.Address;
import io.murmur.tool.NodeHttp;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// Collects the status of all nodes over HTTP. It first queries the given addresses, and then the members that those
/// nodes list. The requests of each round run in parallel.
final class StatusQuery implements AutoCloseable {

    private static final int ADDRESSES_MAX = 1_024;
    private static final long RESPONSE_BYTES_MAX = 16L << 20;
    private static final String CONNECTION_REFUSED = "connection refused";

    private final NodeHttp http;
    private final Duration firstTimeout;
    private final Duration timeout;
    private final HttpClient client;

    /// @param firstTimeout how long to wait for the nodes that are queried first
    /// @param timeout how long to wait for each of the other members
    StatusQuery(NodeHttp http, Duration firstTimeout, Duration timeout) {
        this.http = http;
        this.firstTimeout = firstTimeout;
        this.timeout = timeout;
        this.client = http.client(firstTimeout);
    }

    /// Tries the groups of addresses in order, and returns the result of the first group in which a node replies.
    ///
    /// If no node replies, the result lists all failures of the first group. It also lists the failures of the
    /// other groups, except for refused connections.
    ClusterOverview queryFirstRespondingGroup(List<List<Address>> groups) {
        List<StatusResult> silent = new ArrayList<>();
        for (List<Address> group : groups) {
            List<StatusResult> results = queryAll(group);
            ClusterOverview overview = ClusterOverview.of(results, group);
            if (!overview.statuses().isEmpty()) {
                return overview;
            }
            boolean isFirstGroup = silent.isEmpty();
            results.stream()
                    .filter(result -> isFirstGroup || !isRefused(result))
                    .forEach(silent::add);
        }
        return ClusterOverview.of(silent, List.of());
    }

    private static boolean isRefused(StatusResult result) {
        return result instanceof StatusResult.Failed(_, var reason, _) && reason.equals(CONNECTION_REFUSED);
    }

    /// Queries the addresses in `seedAddresses` and all members discovered through them. Returns the results in the
    /// order of the requests.
    List<StatusResult> queryAll(List<Address> seedAddresses) {
        Set<Address> queried = new LinkedHashSet<>();
        List<StatusResult> results = new ArrayList<>();
        List<Address> nextRound = seedAddresses;
        Duration requestTimeout = firstTimeout;
        while (!nextRound.isEmpty()) {
            Map<Address, CompletableFuture<StatusResult>> requests = new LinkedHashMap<>();
            for (Address address : nextRound) {
                // `add` returns false for an address that was already queried.
                if (queried.size() < ADDRESSES_MAX && queried.add(address)) {
                    requests.put(address, requestStatus(address, requestTimeout));
                }
            }
            requests.values().stream()
                    .map(request -> request.thenApply(result -> hurryUnreachable(result, requests)))
                    .toList()
                    .forEach(request -> results.add(request.join()));
            nextRound = pendingAddresses(results, queried);
            requestTimeout = timeout;
        }
        return results;
    }

    /// Gives the members that the replying node cannot reach only the shorter timeout, and returns `result`. A paused
    /// process accepts connections, and would otherwise use up the long timeout of the first round.
    private StatusResult hurryUnreachable(StatusResult result, Map<Address, CompletableFuture<StatusResult>> requests) {
        if (result instanceof StatusResult.Received(_, NodeStatus status)) {
            for (NodeStatus.Member member : status.members()) {
                Address address = Address.ofMember(member);
                CompletableFuture<StatusResult> request = requests.get(address);
                if (address != null && request != null && !member.reachable()) {
                    var _ = request.completeOnTimeout(
                            timedOut(address, timeout), timeout.toNanos(), TimeUnit.NANOSECONDS);
                }
            }
        }
        return result;
    }

    private static StatusResult.Failed timedOut(Address address, Duration waited) {
        return new StatusResult.Failed(address, "no answer within " + waited.toMillis() + " ms", false);
    }

    /// Returns the HTTP addresses that are still to be queried. Leaves out members that have already replied at
    /// another address.
    private static List<Address> pendingAddresses(List<StatusResult> results, Set<Address> queried) {
        Set<String> repliedIds = new TreeSet<>();
        List<NodeStatus.Member> listedMembers = new ArrayList<>();
        for (StatusResult result : results) {
            if (result instanceof StatusResult.Received(_, NodeStatus status)) {
                repliedIds.add(status.node().id());
                listedMembers.addAll(status.members());
            }
        }
        Set<Address> pendingAddresses = new LinkedHashSet<>();
        for (NodeStatus.Member member : listedMembers) {
            String id = member.id();
            Address address = Address.ofMember(member);
            if (address != null && (id == null || !repliedIds.contains(id))) {
                pendingAddresses.add(address);
            }
        }
        pendingAddresses.removeAll(queried);
        return queried.size() < ADDRESSES_MAX ? List.copyOf(pendingAddresses) : List.of();
    }

    private CompletableFuture<StatusResult> requestStatus(Address address, Duration requestTimeout) {
        HttpRequest request = http.request(address, "/status")
                .timeout(requestTimeout)
                .header("Accept", "application/json")
                .build();
        return client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), RESPONSE_BYTES_MAX))
                .handle((response, failure) ->
                        failure == null ? parseResponse(address, response) : silent(address, failure, requestTimeout));
    }

    private StatusResult parseResponse(Address address, HttpResponse<byte[]> response) {
        if (response.statusCode() != 200) {
            String advice = http.adviceFor(response.statusCode());
            String reason = "HTTP " + response.statusCode() + (advice.isEmpty() ? "" : ". " + advice);
            // The `true` records that a server has responded, although without a status.
            return new StatusResult.Failed(address, reason, true);
        }
        try {
            return new StatusResult.Received(address, StatusJson.read(response.body()));
        } catch (IOException _) {
            return new StatusResult.Failed(address, "it is not a Murmur node", true);
        }
    }

    private StatusResult.Failed silent(Address address, Throwable failure, Duration requestTimeout) {
        Throwable cause = failure instanceof CompletionException ? Objects.requireNonNull(failure.getCause()) : failure;
        return switch (cause) {
            case HttpTimeoutException _ -> timedOut(address, requestTimeout);
            case ConnectException refused -> {
                boolean isHostUnknown = refused.getCause() instanceof UnresolvedAddressException;
                yield new StatusResult.Failed(address, isHostUnknown ? "unknown host" : CONNECTION_REFUSED, false);
            }
            default -> new StatusResult.Failed(address, http.explainFailure(cause), true);
        };
    }

    @Override
    public void close() {
        client.shutdownNow();
        client.close();
    }
}
