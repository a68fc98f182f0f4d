package io.murmur.load.regions;

import io.murmur.lab.Network;
import io.murmur.load.target.Ports;
import io.murmur.load.target.ServerProcess;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// An etcd cluster with default settings and one member at each site of a simulated network. Only the traffic between
/// members is delayed.
final class DelayedEtcd implements AutoCloseable {

    private static final int NO_LEADER = -1;
    private static final long POLL_MILLIS = 200;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(60);

    private final Network network;
    private final List<Integer> clientPorts;
    private final List<Integer> advertisedPorts;
    private final List<Integer> peerPorts;
    private final List<ServerProcess> processes = new ArrayList<>();
    private final List<EtcdPeerProxy> proxies = new ArrayList<>();
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    DelayedEtcd(Network network) throws IOException {
        this.network = network;
        this.clientPorts = Ports.free(network.size());
        this.advertisedPorts = Ports.free(network.size());
        this.peerPorts = Ports.free(network.size());
    }

    /// Starts the members with their data under `folder`. [#moveLeaderTo] waits until they serve.
    void start(Path folder) throws IOException {
        for (int member = 0; member < network.size(); member++) {
            proxies.add(new EtcdPeerProxy(network, member, advertisedPorts, peerPorts.get(member)));
            processes.add(ServerProcess.start(
                    command(member, folder),
                    Map.of("ETCD_UNSUPPORTED_ARCH", System.getProperty("os.arch")),
                    folder.resolve("n" + member + ".log")));
        }
    }

    private List<String> command(int member, Path folder) {
        String cluster = IntStream.range(0, network.size())
                .mapToObj(index -> "n" + index + "=" + urlOf(advertisedPorts.get(index)))
                .collect(Collectors.joining(","));
        return List.of(
                "etcd",
                "--name=n" + member,
                "--data-dir=" + folder.resolve("n" + member),
                "--listen-client-urls=" + urlOf(clientPorts.get(member)),
                "--advertise-client-urls=" + urlOf(clientPorts.get(member)),
                "--listen-peer-urls=" + urlOf(peerPorts.get(member)),
                "--initial-advertise-peer-urls=" + urlOf(advertisedPorts.get(member)),
                "--initial-cluster=" + cluster,
                "--logger=zap",
                "--log-outputs=stderr",
                "--log-level=warn");
    }

    static String urlOf(int port) {
        return "http://127.0.0.1:" + port;
    }

    List<InetSocketAddress> addresses() {
        return clientPorts.stream().map(Ports::loopback).toList();
    }

    /// Transfers the leadership, and waits until all members follow the new leader.
    void moveLeaderTo(int member) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + LEADER_TIMEOUT.toNanos();
        String problem = "there is no leader";
        while (System.nanoTime() - deadline < 0) {
            try {
                int leader = leader();
                if (leader == member) {
                    return;
                } else if (leader != NO_LEADER) {
                    var _ = post(leader, "transfer-leadership", "{\"targetID\": \"" + idOf(status(member)) + "\"}");
                }
            } catch (IOException starting) {
                problem = starting.toString();
            }
            Pause.millis(POLL_MILLIS);
        }
        throw new IOException("etcd has not moved its leader: " + problem + "\n"
                + processes.get(member).logTail());
    }

    /// Returns the member that all members follow, or -1 if there is none.
    int leader() throws IOException, InterruptedException {
        List<String> ids = new ArrayList<>();
        List<String> leaders = new ArrayList<>();
        for (int member = 0; member < network.size(); member++) {
            JsonNode status = status(member);
            ids.add(idOf(status));
            leaders.add(status.path("leader").asString());
        }
        return leaders.stream().distinct().count() == 1 ? ids.indexOf(leaders.getFirst()) : NO_LEADER;
    }

    private static String idOf(JsonNode status) {
        return status.at("/header/member_id").asString();
    }

    private JsonNode status(int member) throws IOException, InterruptedException {
        return post(member, "status", "{}");
    }

    private JsonNode post(int member, String method, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(urlOf(clientPorts.get(member)) + "/v3/maintenance/" + method))
                .timeout(REQUEST_TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("etcd has refused " + method + ": " + response.body());
        }
        return new JsonMapper().readTree(response.body());
    }

    @Override
    public void close() throws IOException {
        processes.forEach(ServerProcess::kill);
        http.close();
        for (EtcdPeerProxy proxy : proxies) {
            proxy.close();
        }
    }
}
