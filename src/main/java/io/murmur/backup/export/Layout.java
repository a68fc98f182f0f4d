package io.murmur.backup.export;

import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.resp.Reply;
import io.murmur.transport.redis.Resp;
import java.util.List;

/// The partitions and namespaces of a cluster, parsed from the reply to `KV.BACKUP LAYOUT`.
///
/// @param replicas the largest number of replicas that a partition has
/// @param supportsFenceBackups whether all members can list fences and raise token counters
public record Layout(
        String clusterId, int partitions, int replicas, List<Namespace> namespaces, boolean supportsFenceBackups) {

    /// A namespace of the cluster.
    ///
    /// @param settings the settings as `key=value` words, in the form that `murmur plan namespace` accepts
    /// @param groups the numbers of the namespace's Raft or Paxos groups; empty for a leaderless namespace
    /// @param limit the settings of the size limit, in the same form
    public record Namespace(String name, List<String> settings, List<Long> groups, List<String> limit) {

        private static Namespace parse(Reply reply) {
            List<Reply> fields = Resp.elements(reply);
            return new Namespace(
                    Resp.text(fields.get(0)),
                    texts(fields.get(1)),
                    Resp.elements(fields.get(2)).stream()
                            .map(group -> Resp.number(group, 0))
                            .toList(),
                    // Nodes of earlier releases do not send the fourth field.
                    fields.size() > 3 ? texts(fields.get(3)) : List.of());
        }

        private static List<String> texts(Reply array) {
            return Resp.elements(array).stream().map(Resp::text).toList();
        }

        /// Returns the value of a setting, or an empty string if the namespace has no such setting.
        public String setting(String key) {
            return settings.stream()
                    .filter(setting -> setting.startsWith(key + "="))
                    .map(setting -> setting.substring(key.length() + 1))
                    .findFirst()
                    .orElse("");
        }

        public boolean hasFeed() {
            return limit.stream().anyMatch(setting -> setting.startsWith("changes="));
        }

        public boolean isRaft() {
            return setting("protocol").equals(ReplicationProtocol.RAFT.settingName());
        }
    }

    /// Parses the reply. Its fields are in the order of this record's components, and so are the fields of each
    /// namespace.
    public static Layout parse(Reply reply) {
        List<Reply> fields = Resp.elements(reply);
        return new Layout(
                Resp.text(fields.get(0)),
                (int) Resp.number(fields.get(1), 0),
                (int) Resp.number(fields.get(2), 0),
                Resp.elements(fields.get(3)).stream().map(Namespace::parse).toList(),
                // Nodes of earlier releases do not send the fifth field.
                fields.size() > 4 && Resp.number(fields.get(4), 0) == 1);
    }

    /// Returns whether `other` is the same cluster with the same namespaces, apart from their size limits.
    boolean hasSameNamespaces(Layout other) {
        return clusterId.equals(other.clusterId) && withoutLimits().equals(other.withoutLimits());
    }

    private List<Namespace> withoutLimits() {
        return namespaces.stream()
                .map(namespace -> new Namespace(namespace.name(), namespace.settings(), namespace.groups(), List.of()))
                .toList();
    }
}
