package io.murmur.testkit;

import io.murmur.client.MurmurClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.TestInstancePreDestroyCallback;

/// A JUnit 5 extension that runs real Murmur nodes on free ports. A test can kill them and cut their links.
///
/// Put it into a field with `@RegisterExtension`. In a static field, the tests of the class share the cluster and its
/// data, and all faults are healed after each test. In an instance field, each test gets a new cluster.
///
/// Nodes are counted from 1. A method that causes a fault returns when the running nodes have noticed it. A method
/// throws an `IllegalStateException` if the nodes do not react within two minutes. Thread-safe.
public final class MurmurCluster
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                InvocationInterceptor,
                TestInstancePreDestroyCallback,
                AutoCloseable {

    private final int size;

    /// The round-trip time between two regions, or null for one cluster.
    private final @Nullable Duration roundTrip;
    private final StringBuilder settings = new StringBuilder();
    private @Nullable Path program;
    private @Nullable String password;
    private boolean usesTls;
    private @Nullable RunningCluster running;

    /// The ids of the running classes and tests. The cluster stops after the last one, unless [#start] was called.
    private final Set<String> users = new HashSet<>();

    private boolean isStartedByHand;
    private boolean isStopped;

    private MurmurCluster(int size, @Nullable Duration roundTrip) {
        this.roundTrip = roundTrip;
        this.size = size;
    }

    /// Describes a cluster of one node, which starts fastest.
    public static MurmurCluster oneNode() {
        return new MurmurCluster(1, null);
    }

    /// Describes a cluster of three nodes, each with a replica of every key.
    public static MurmurCluster threeNodes() {
        return new MurmurCluster(3, null);
    }

    /// Describes two linked clusters, whose default namespace uses `active`. The first region has the lower node
    /// numbers. [#url()], [#client()] and [#leaderOf] refer to it. Needs a server of version 0.7.
    ///
    /// @param nodesPerRegion 1 or 3
    /// @param roundTrip the round-trip time between the regions, up to one second
    public static MurmurCluster twoRegions(int nodesPerRegion, Duration roundTrip) {
        if (nodesPerRegion != 1 && nodesPerRegion != 3) {
            throw new IllegalArgumentException("A region has one node or three.");
        } else if (roundTrip.isNegative() || roundTrip.compareTo(Duration.ofSeconds(1)) > 0) {
            throw new IllegalArgumentException("The round-trip time must be from zero to one second.");
        }
        return new MurmurCluster(2 * nodesPerRegion, roundTrip);
    }

    private int regionSize() {
        return roundTrip == null ? size : size / 2;
    }

    /// Adds HOCON to the configuration of all nodes. Without it, there is one namespace, which uses `raft`.
    public synchronized MurmurCluster settings(String hocon) {
        requireNotRunning();
        settings.append(Objects.requireNonNull(hocon, "hocon")).append('\n');
        return this;
    }

    /// Gives the user `default` this password. The clients and URLs of this cluster use it.
    public synchronized MurmurCluster password(String secret) {
        requireNotRunning();
        if (secret.isEmpty()) {
            throw new IllegalArgumentException("The password must not be empty.");
        }
        password = secret;
        return this;
    }

    /// Requires TLS on the Redis and HTTP ports, with a new certificate for `127.0.0.1` and `localhost`. Murmur's
    /// client trusts it through the URLs of this cluster. Other clients need [#sslContext] or [#authorityFile].
    public synchronized MurmurCluster tls() {
        requireNotRunning();
        usesTls = true;
        return this;
    }

    /// Runs the nodes with this `bin/murmur` of version 0.6 or later, instead of the server in the test kit's jar.
    /// A password and TLS need version 0.7.
    public synchronized MurmurCluster program(Path script) {
        requireNotRunning();
        if (!Files.isRegularFile(script)) {
            throw new IllegalArgumentException(script + " is not a file. Give the path of bin/murmur.");
        }
        program = script.toAbsolutePath();
        return this;
    }

    private void requireNotRunning() {
        if (running != null) {
            throw new IllegalStateException("The cluster is already running. Configure it before its first use.");
        }
    }

    /// Starts the cluster now, and keeps it until [#close] or the end of this JVM. Several test classes can share it.
    public synchronized MurmurCluster start() {
        isStopped = false;
        running();
        isStartedByHand = true;
        return this;
    }

    /// Starts the cluster at its first use, because a framework may ask for its address before JUnit's first callback.
    private synchronized RunningCluster running() {
        if (isStopped) {
            throw new IllegalStateException(
                    "The cluster has stopped. To share it between test classes, call start() where you create it.");
        } else if (running == null) {
            try {
                ClusterProcess process =
                        new ClusterProcess(program, size, roundTrip, settings.toString(), password, usesTls);
                running = new RunningCluster(process, size);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return running;
    }

    /// Returns all nodes, including killed ones.
    public List<MurmurNode> nodes() {
        return running().nodes();
    }

    /// Returns the node with this number.
    public MurmurNode node(int number) {
        int index = checked(number) - 1;
        return nodes().get(index);
    }

    /// Returns the URL of the whole cluster, for Murmur's client. It includes the password and the TLS settings.
    public String url() {
        return url(1);
    }

    /// Returns the URL of region 1 or 2, for Murmur's client.
    public String url(int region) {
        if (region < 1 || region * regionSize() > size) {
            throw new IllegalArgumentException("There is no region " + region + ".");
        }
        String addresses = nodes().subList((region - 1) * regionSize(), region * regionSize()).stream()
                .map(node -> node.host() + ":" + node.port())
                .collect(Collectors.joining(","));
        return running().security().murmurUrl(addresses);
    }

    /// Returns the PEM file of the authority that has signed the nodes' certificate. It is deleted when the cluster
    /// stops. Requires [#tls].
    public Path authorityFile() {
        return running().security().authorityFile();
    }

    /// Returns a new context that trusts only the nodes of this cluster. Requires [#tls].
    public SSLContext sslContext() {
        return running().security().sslContext();
    }

    /// Returns a shared client that reaches all running nodes, and fails over between them.
    public MurmurClient client() {
        return running().client(url());
    }

    /// Returns a shared client that uses only one node, and so stays on its side of a partition.
    public MurmurClient client(int node) {
        String url = node(node).url();
        return running().client(url);
    }

    /// Returns the number of the node that leads a `raft` key. Waits for an election if necessary.
    public int leaderOf(String key) {
        return Integer.parseInt(running().request("leader " + URLEncoder.encode(key, StandardCharsets.UTF_8)));
    }

    /// Kills a node with SIGKILL. Its data stays.
    public void kill(int node) {
        inject("kill " + checked(node));
    }

    /// Starts a node again, and waits until it is ready. A running node is killed first.
    public void restart(int node) {
        inject("restart " + checked(node));
    }

    /// Drops all messages between two nodes. Clients still reach both.
    public void cut(int one, int other) {
        if (checked(one) == checked(other)) {
            throw new IllegalArgumentException("A link needs two different nodes.");
        } else if ((one - 1) / regionSize() != (other - 1) / regionSize()) {
            throw new IllegalArgumentException("These nodes are in different regions. Use cutRegions().");
        }
        inject("cut " + one + " " + other);
    }

    /// Drops all messages between a node and the other nodes. Clients still reach it.
    public void isolate(int node) {
        if (regionSize() == 1) {
            throw new IllegalStateException("A single node has no links. Use threeNodes(), or kill(1).");
        }
        inject("isolate " + checked(node));
    }

    /// Cuts the link between two regions. Clients still reach both.
    public void cutRegions() {
        if (roundTrip == null) {
            throw new IllegalStateException("This cluster has one region. Use twoRegions(), or isolate().");
        }
        inject("cut-regions");
    }

    private void inject(String fault) {
        running().inject(fault);
    }

    private int checked(int node) {
        if (node < 1 || node > size) {
            throw new IllegalArgumentException("There is no node " + node + ". The nodes are 1 to " + size + ".");
        }
        return node;
    }

    /// Restores all links, starts all killed nodes, and waits until they are ready and reach each other.
    public void heal() {
        running().heal();
    }

    /// Waits until all replicas have the same data, as `murmur verify` checks it. The cluster must have no faults.
    public void awaitConvergence() {
        running().request("converge");
    }

    /// Closes the clients, kills the nodes, and deletes their data.
    @Override
    public synchronized void close() {
        RunningCluster stopping = running;
        running = null;
        isStopped = true;
        isStartedByHand = false;
        if (stopping != null) {
            stopping.close();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        enter(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        enter(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        leave(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        leave(context);
    }

    /// JUnit calls [#afterEach] only once for all dynamic tests of a factory.
    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) throws Throwable {
        try {
            invocation.proceed();
        } finally {
            healFaults();
        }
    }

    /// JUnit creates an instance even for a disabled test, and then calls only this method. The instance's fields may
    /// have started the cluster.
    @Override
    public synchronized void preDestroyTestInstance(ExtensionContext context) {
        if (users.isEmpty() && !isStartedByHand) {
            close();
        }
    }

    private synchronized void enter(ExtensionContext context) {
        users.add(context.getUniqueId());
        isStopped = false;
        running();
    }

    private synchronized void leave(ExtensionContext context) {
        users.remove(context.getUniqueId());
        if (users.isEmpty() && !isStartedByHand) {
            close();
        } else {
            healFaults();
        }
    }

    private synchronized void healFaults() {
        if (running != null && running.hasFaults()) {
            running.heal();
        }
    }
}
