package io.murmur.lab.probe;

import io.murmur.cluster.ring.Partitions;
import io.murmur.lab.local.DevNode;
import io.murmur.resp.Reply;
import io.murmur.server.http.status.Explanation;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.StatusJson;
import io.murmur.server.http.status.TransactionsDocument;
import io.murmur.tool.Address;
import io.murmur.tool.NodeHttp;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.RedisConnection;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Queries the HTTP endpoints of local nodes. Methods identify a node by its index. Thread-safe.
public final class Inspector implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PLAN_TIMEOUT = Duration.ofMinutes(2);
    private static final long POLL_MILLIS = 100;
    private static final int OK = 200;

    /// The state of a key in the replica on one node.
    ///
    /// @param values the values of the key; empty if the key does not exist there, and several if they are
    ///     concurrent
    /// @param leader the name of the replica's leader; null if the replica knows no leader or the protocol has none
    public record Replica(List<String> values, @Nullable String leader) {

        public Replica {
            values = List.copyOf(values);
        }
    }

    private final List<DevNode> nodes;
    private final NodeHttp http;
    private final HttpClient client;

    /// Creates an inspector for nodes without TLS and without a password.
    public Inspector(List<DevNode> nodes) {
        this(nodes, NodeHttp.anonymous(null));
    }

    public Inspector(List<DevNode> nodes, NodeHttp http) {
        this.nodes = List.copyOf(nodes);
        this.http = http;
        this.client = http.client(TIMEOUT);
    }

    /// Opens a connection to the node's port for ordinary Redis clients.
    public RedisConnection connect(int node) throws IOException {
        return new RedisConnection(nodes.get(node).ports().single(), http.redisLogin());
    }

    /// Sends a GET request and returns the response, even if its status is an error.
    public HttpResponse<byte[]> fetch(int node, String path) throws IOException, InterruptedException {
        return client.send(newRequest(node, path).build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private HttpRequest.Builder newRequest(int node, String path) {
        return http.request(new Address(DevNode.HOST, nodes.get(node).ports().http()), path)
                .timeout(TIMEOUT);
    }

    private byte[] get(int node, String path) throws IOException, InterruptedException {
        try {
            return requireOkBody(node, fetch(node, path));
        } catch (ConnectException down) {
            throw new IOException(nodes.get(node).name() + " is not running", down);
        }
    }

    private byte[] requireOkBody(int node, HttpResponse<byte[]> response) throws IOException {
        if (response.statusCode() != OK) {
            throw new IOException(
                    nodes.get(node).name() + ": " + new String(response.body(), StandardCharsets.UTF_8).strip());
        }
        return response.body();
    }

    public boolean isReady(int node) throws InterruptedException {
        try {
            return fetch(node, "/health/ready").statusCode() == OK;
        } catch (IOException down) {
            return false;
        }
    }

    /// Returns the node's `/status` document.
    ///
    /// @param withPartitions whether to list the replicas of each partition
    public NodeStatus status(int node, boolean withPartitions) throws IOException, InterruptedException {
        return StatusJson.read(get(node, "/status?partitions=" + withPartitions));
    }

    /// Returns the indexes of each partition's replicas, in the order of the partition map.
    private List<List<Integer>> replicas(int node) throws IOException, InterruptedException {
        NodeStatus.Partitions partitions = status(node, true).partitions();
        if (partitions == null || partitions.each() == null) {
            throw new IOException(nodes.get(node).name() + " belongs to no cluster yet");
        }
        return partitions.each().stream()
                .map(partition -> partition.owners().stream().map(this::indexOf).toList())
                .toList();
    }

    /// Returns, for each partition, the index of the node to which Redis Cluster clients are sent. If all nodes are
    /// equally near, that node is the preferred leader in spread `raft` namespaces and the proposer in `paxos`
    /// namespaces.
    public List<Integer> preferredLeaders(int node) throws IOException, InterruptedException {
        Partitions partitions = new Partitions(replicas(node).size());
        List<Reply> ports = nodes.stream()
                .map(candidate -> Reply.number(candidate.ports().redis()))
                .toList();
        NavigableMap<Long, Integer> byFirstSlot = new TreeMap<>();
        try (RedisConnection connection =
                new RedisConnection(nodes.get(node).ports().redis(), http.redisLogin())) {
            connection.send(List.of("CLUSTER", "SLOTS"));
            for (Reply range : Client.elementsOf(connection.receive())) {
                List<Reply> fields = Client.elementsOf(range);
                // An entry is the first slot, the last slot, and then the primary as host and port.
                if (fields.getFirst() instanceof Reply.Int(var slot)) {
                    byFirstSlot.put(
                            slot, ports.indexOf(Client.elementsOf(fields.get(2)).get(1)));
                }
            }
        }
        if (!byFirstSlot.containsKey(0L)) {
            throw new IOException(nodes.get(node).name() + " has no map of the slots yet");
        }
        return IntStream.range(0, partitions.count())
                .mapToObj(partition -> byFirstSlot
                        .floorEntry((long) partitions.firstSlotOf(partition))
                        .getValue())
                .toList();
    }

    /// Returns the index of the node with this name, or -1 if there is none.
    public int indexOf(@Nullable String name) {
        return nodes.stream().map(DevNode::name).toList().indexOf(name);
    }

    /// Returns the value of a series in `/metrics`, such as `murmur_transactions_total{outcome="retried"}`. For a name
    /// without labels, returns the sum of all its series. Returns 0 if there is none.
    public double metric(int node, String series) throws IOException, InterruptedException {
        return new String(get(node, "/metrics"), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(series + " ") || line.startsWith(series + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /// Returns the time of the node's own clock, which may differ from the time on which the cluster agrees.
    public Instant localTime(int node) throws IOException, InterruptedException {
        return Instant.parse(StatusJson.readOutages(get(node, "/cuts")).at());
    }

    public PlanDocument plan(int node) throws IOException, InterruptedException {
        return StatusJson.readPlan(get(node, "/plan"));
    }

    /// Drafts one change for each list of arguments, commits the plan, and waits until it has finished.
    ///
    /// @throws IOException if the cluster has another draft or plan, or if this plan fails
    public void runPlan(int node, String action, List<List<String>> changes) throws IOException, InterruptedException {
        commitPlan(node, action, changes);
        awaitPlan(node);
    }

    /// Fails if the cluster has a draft or a running plan.
    public void requireNoPlan(int node) throws IOException, InterruptedException {
        PlanDocument plan = plan(node);
        if (plan.draft() != null || plan.running() != null) {
            throw new IOException("The cluster has a draft or a running plan. Finish it with bin/murmur plan first.");
        }
    }

    /// Starts a plan like [#runPlan], but does not wait for it.
    void commitPlan(int node, String action, List<List<String>> changes) throws IOException, InterruptedException {
        requireNoPlan(node);
        try {
            for (List<String> arguments : changes) {
                executePlanAction(node, action, arguments);
            }
            executePlanAction(node, "commit", List.of());
        } catch (IOException refused) {
            if (plan(node).draft() != null) {
                executePlanAction(node, "abort", List.of());
            }
            throw refused;
        }
    }

    /// Waits until the running plan has finished.
    ///
    /// @throws IOException if it fails or takes too long
    public void awaitPlan(int node) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PLAN_TIMEOUT.toNanos();
        PlanDocument plan = plan(node);
        while (plan.running() != null && System.nanoTime() - deadline < 0) {
            Pause.millis(POLL_MILLIS);
            plan = plan(node);
        }
        if (plan.running() != null || !plan.succeeded()) {
            throw new IOException("The plan has not succeeded. bin/murmur plan says why.");
        }
    }

    /// Executes an action of `murmur plan`.
    private void executePlanAction(int node, String action, List<String> arguments)
            throws IOException, InterruptedException {
        StringBuilder path = new StringBuilder("/plan?cluster=" + plan(node).cluster() + "&action=" + action);
        arguments.forEach(
                argument -> path.append("&word=").append(URLEncoder.encode(argument, StandardCharsets.UTF_8)));
        post(node, path.toString());
    }

    /// Asks a node to end all blocked transactions, as `murmur transactions --resolve` does.
    public void resolveTransactions(int node) throws IOException, InterruptedException {
        TransactionsDocument blocked = StatusJson.readTransactions(get(node, "/transactions"));
        // A replaced node has the name of the lost one, so only the id identifies the coordinator.
        List<String> ids = blocked.transactions().stream()
                .map(TransactionsDocument.Transaction::coordinatorId)
                .distinct()
                .toList();
        for (String id : ids) {
            post(node, "/transactions?cluster=" + plan(node).cluster() + "&resolve=" + id);
        }
    }

    private void post(int node, String path) throws IOException, InterruptedException {
        HttpRequest request =
                newRequest(node, path).POST(HttpRequest.BodyPublishers.noBody()).build();
        var _ = requireOkBody(node, client.send(request, HttpResponse.BodyHandlers.ofByteArray()));
    }

    /// Returns the index of the Raft leader or Paxos proposer of each group of a namespace, as one node knows them. For
    /// a group without a leader, returns the node that should lead it. A leaderless namespace has no groups.
    ///
    /// @throws IOException if a group has no reachable replica
    public List<Integer> leaders(int node, String namespace) throws IOException {
        Reply topology;
        try (RedisConnection connection = connect(node)) {
            topology = connection.call("KV.TOPOLOGY");
        }
        if (topology instanceof Reply.Failure failure) {
            throw new IOException(nodes.get(node).name() + ": " + failure.text());
        }
        List<Reply> members = Client.elementsOf(Client.fieldOf(topology, "nodes"));
        List<Reply> positions = Client.elementsOf(Client.fieldOf(topology, "namespaces")).stream()
                .filter(candidate -> Client.fieldOf(candidate, "name").equals(Reply.bulk(namespace)))
                .flatMap(groups -> Client.elementsOf(Client.fieldOf(groups, "leaders")).stream())
                .toList();
        List<Integer> leaders = new ArrayList<>();
        for (Reply position : positions) {
            if (!(position instanceof Reply.Int(var index) && index >= 0)) {
                throw new IOException(nodes.get(node).name() + " reaches no replica of a group of " + namespace);
            }
            leaders.add(indexOf(Client.fieldOf(members.get((int) index), "name").toString()));
        }
        return leaders;
    }

    /// Returns whether a node considers itself the leader of a `raft` key.
    public boolean leads(int node, String key) throws IOException, InterruptedException {
        Explanation explanation = explainLocally(node, key);
        Explanation.ConsensusDetails consensus = explanation.led();
        if (consensus == null || explanation.namespace().conflict().equals(Explanation.BY_MAJORITY)) {
            throw new IOException("the key " + key + " has no leader, because its namespace does not use raft");
        }
        return indexOf(consensus.leader()) == node;
    }

    private Explanation explainLocally(int node, String key) throws IOException, InterruptedException {
        String hex = HexFormat.of().formatHex(key.getBytes(StandardCharsets.UTF_8));
        return StatusJson.readExplanation(get(node, "/explain?local=true&keyhex=" + hex));
    }

    /// Reads a key from the local storage of one node. Unlike a client's read, this contacts no other node and
    /// repairs nothing.
    public Replica replica(int node, String key) throws IOException, InterruptedException {
        Explanation explanation = explainLocally(node, key);
        if (explanation.replicas().isEmpty()) {
            throw new IOException(nodes.get(node).name() + " cannot show its replica yet");
        }
        Explanation.ConsensusDetails consensus = explanation.led();
        Stream<@Nullable String> values = consensus == null
                ? explanation.versions().stream()
                        .filter(candidate -> candidate.kind().startsWith("value"))
                        .map(Explanation.Version::preview)
                : consensus.rows().stream().map(Explanation.Row::value);
        return new Replica(
                values.filter(Objects::nonNull).map(Client::unpad).sorted().toList(),
                consensus == null ? null : consensus.leader());
    }

    @Override
    public void close() {
        client.shutdownNow();
        client.close();
    }
}
