package io.murmur.cli.status;

import io.murmur.tool.Address;
import io.murmur.tool.NodeHttp;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.StatusJson;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Collects the status of all nodes over HTTP. It first queries the given addresses, and then the members that those
/// nodes list. The requests of each round run in parallel.
final class StatusQuery implements AutoCloseable {

    private static final int ADDRESSES_MAX = 1_024;
    private static final long BYTES_MAX = 16L << 20;
    private static final String REFUSED = "connection refused";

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
    ClusterPicture find(List<List<Address>> groups) {
        List<Answer> silent = new ArrayList<>();
        for (List<Address> group : groups) {
            List<Answer> answers = ask(group);
            ClusterPicture picture = ClusterPicture.of(answers, group);
            if (!picture.answered().isEmpty()) {
                return picture;
            }
            boolean isFirst = silent.isEmpty();
            answers.stream().filter(answer -> isFirst || !isRefused(answer)).forEach(silent::add);
        }
        return ClusterPicture.of(silent, List.of());
    }

    private static boolean isRefused(Answer answer) {
        return answer instanceof Answer.Silent(_, var reason, _) && reason.equals(REFUSED);
    }

    /// Queries the addresses in `first` and all members discovered through them. Returns the results in the order
    /// of the requests.
    List<Answer> ask(List<Address> first) {
        Set<Address> asked = new LinkedHashSet<>();
        List<Answer> answers = new ArrayList<>();
        List<Address> next = first;
        Duration patience = firstTimeout;
        while (!next.isEmpty()) {
            List<CompletableFuture<Answer>> questions = new ArrayList<>();
            for (Address address : next) {
                if (asked.size() < ADDRESSES_MAX && asked.add(address)) {
                    questions.add(question(address, patience));
                }
            }
            questions.forEach(question -> answers.add(question.join()));
            next = unheard(answers, asked);
            patience = timeout;
        }
        return answers;
    }

    /// Returns the HTTP addresses that are still to be queried. Leaves out members that have already replied at
    /// another address.
    private static List<Address> unheard(List<Answer> answers, Set<Address> asked) {
        Set<String> heard = new TreeSet<>();
        List<NodeStatus.Member> named = new ArrayList<>();
        for (Answer answer : answers) {
            if (answer instanceof Answer.Told(_, NodeStatus status)) {
                heard.add(status.node().id());
                named.addAll(status.members());
            }
        }
        Set<Address> unheard = new LinkedHashSet<>();
        for (NodeStatus.Member member : named) {
            String id = member.id();
            Address address = Address.ofMember(member);
            if (address != null && (id == null || !heard.contains(id))) {
                unheard.add(address);
            }
        }
        unheard.removeAll(asked);
        return asked.size() < ADDRESSES_MAX ? List.copyOf(unheard) : List.of();
    }

    private CompletableFuture<Answer> question(Address address, Duration patience) {
        HttpRequest request = http.request(address, "/status")
                .timeout(patience)
                .header("Accept", "application/json")
                .build();
        return client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), BYTES_MAX))
                .handle((response, failure) ->
                        failure == null ? read(address, response) : silent(address, failure, patience));
    }

    private Answer read(Address address, HttpResponse<byte[]> response) {
        if (response.statusCode() != 200) {
            String advice = http.advice(response.statusCode());
            String reason = "HTTP " + response.statusCode() + (advice.isEmpty() ? "" : ". " + advice);
            return new Answer.Silent(address, reason, true);
        }
        try {
            return new Answer.Told(address, StatusJson.read(response.body()));
        } catch (IOException _) {
            return new Answer.Silent(address, "it is not a Murmur node", true);
        }
    }

    private Answer.Silent silent(Address address, Throwable failure, Duration patience) {
        Throwable cause = failure instanceof CompletionException ? Objects.requireNonNull(failure.getCause()) : failure;
        return switch (cause) {
            case HttpTimeoutException _ ->
                new Answer.Silent(address, "no answer within " + patience.toMillis() + " ms", false);
            case ConnectException refused -> {
                boolean isUnknown = refused.getCause() instanceof UnresolvedAddressException;
                yield new Answer.Silent(address, isUnknown ? "unknown host" : REFUSED, false);
            }
            default -> new Answer.Silent(address, http.reason(cause), true);
        };
    }

    @Override
    public void close() {
        client.shutdownNow();
        client.close();
    }
}
