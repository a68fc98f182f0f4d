package io.murmur.lab.playground;

import io.murmur.cluster.ring.Partitions;
import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.machine.Key;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Manages the playground's key in each protocol. The playground has its own namespaces, so it never touches the
/// user's keys. Thread-safe.
final class PlaygroundKeys {

    private static final int NAME_CHARS_MAX = 100;

    private final Inspector inspector;
    private volatile String name = "cart";

    /// The preferred leader of each partition. The list is empty until the namespaces are known to exist.
    private volatile List<Integer> preferredLeaders = List.of();

    PlaygroundKeys(Inspector inspector) {
        this.inspector = inspector;
    }

    private static String namespaceOf(Protocol protocol) {
        return "play-" + protocol.displayName();
    }

    /// Returns the configuration that gives a new cluster the playground's namespaces. The cluster gets few
    /// partitions, because commands such as `DBSIZE` query one group for each partition and namespace.
    static String settings() {
        return Stream.of(Protocol.values())
                        .map(protocol -> protocol.hocon(namespaceOf(protocol)) + "\n")
                        .collect(Collectors.joining())
                + "murmur.cluster.partitions = 16\n";
    }

    String name() {
        return name;
    }

    void rename(String newName) throws Refusal {
        if (newName.isEmpty()
                || newName.length() > NAME_CHARS_MAX
                || newName.chars().anyMatch(Character::isISOControl)) {
            throw new Refusal("A key needs 1 to " + NAME_CHARS_MAX + " characters, and no control characters.");
        }
        name = newName;
    }

    /// Checks whether the namespaces exist by now, and if so loads the preferred leaders.
    void refresh(int node) throws IOException, InterruptedException {
        if (preferredLeaders.isEmpty()
                && protocolsWithoutNamespace(node).isEmpty()
                && !isChangingNamespace(inspector.plan(node).running())) {
            preferredLeaders = inspector.preferredLeaders(node);
        }
    }

    private static boolean isChangingNamespace(PlanDocument.@Nullable Progress plan) {
        return plan != null && plan.changes().stream().anyMatch(change -> change.startsWith("namespace "));
    }

    private List<Protocol> protocolsWithoutNamespace(int node) throws IOException, InterruptedException {
        NodeStatus.Cluster cluster = inspector.status(node, false).cluster();
        List<NodeStatus.Namespace> present = cluster == null ? List.of() : cluster.namespaces();
        return Stream.of(Protocol.values())
                .filter(protocol ->
                        present.stream().noneMatch(namespace -> namespace.name().equals(namespaceOf(protocol))))
                .toList();
    }

    /// Adds the missing namespaces with plans, as an operator would, and waits until the plans have finished.
    synchronized void addNamespaces(int node) throws Refusal, IOException, InterruptedException {
        for (Protocol protocol : protocolsWithoutNamespace(node)) {
            List<String> arguments = Stream.concat(Stream.of(namespaceOf(protocol)), protocol.settings().stream())
                    .toList();
            try {
                inspector.runPlan(node, "namespace", List.of(arguments));
            } catch (IOException failed) {
                throw new Refusal("A namespace was not added. " + failed.getMessage());
            }
        }
        refresh(node);
    }

    /// Returns the item of each protocol, or an empty list until the namespaces exist.
    List<Item> items() {
        List<Integer> leaders = preferredLeaders;
        String currentName = name;
        return leaders.isEmpty()
                ? List.of()
                : Stream.of(Protocol.values())
                        .map(protocol -> itemOf(protocol, currentName, leaders))
                        .toList();
    }

    Item item(Protocol protocol) throws Refusal {
        return items().stream()
                .filter(item -> item.protocol() == protocol)
                .findFirst()
                .orElseThrow(() -> new Refusal("Add the namespaces of the playground first."));
    }

    /// Returns the item of one protocol. For a commit protocol, the second key is in another Raft group with the
    /// same preferred leader. There is then always a node that leads neither group, so killing that node affects
    /// only its role as coordinator.
    private static Item itemOf(Protocol protocol, String name, List<Integer> leaders) {
        Partitions partitions = new Partitions(leaders.size());
        String key = namespaceOf(protocol) + ":" + name;
        int firstPartition = partitions.of(Key.of(key));
        int secondPartition = IntStream.range(0, leaders.size())
                .filter(partition ->
                        partition != firstPartition && leaders.get(partition).equals(leaders.get(firstPartition)))
                .findFirst()
                .orElse((firstPartition + 1) % leaders.size());
        return new Item(
                protocol,
                protocol.isCommitProtocol()
                        ? List.of(key, Item.keyInPartition(secondPartition, partitions, namespaceOf(protocol), name))
                        : List.of(key));
    }
}
