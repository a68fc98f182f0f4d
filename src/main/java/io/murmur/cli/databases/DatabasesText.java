package io.murmur.cli.databases;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.TextTable;
import java.util.List;

/// Builds the output of `murmur databases`: which databases are available, and what changes when the numbered ones
/// are enabled.
final class DatabasesText {

    static final String ENABLED_EVERYWHERE = """

        Databases 0 to 15 are enabled on all nodes. Restart the programs listed above: their open connections still use
        database 0.\
        """;

    static final String NOT_YET_CONFIRMED = """

        The databases are enabled, but not all nodes have confirmed this yet. Run the command again to check.\
        """;

    private static final String ALREADY_ENABLED =
            "Clients of the plain ports can select databases 0 to 15. Each database has its own" + " keys.\n";

    private static final String DISABLED = """
        Clients can select database 0 only. It holds all keys of this cluster.
        """;

    private static final String REFUSED_HEADING = """
        These programs tried to select another database and were refused. Most client libraries then use database 0:

        """;

    private static final String WHAT_CHANGES = """
        What "murmur databases --on" changes:
        - Clients of the plain ports can select databases 0 to 15. Each database has its own keys.
        - Existing keys stay in database 0. A program that selects another database finds it empty. Let the program
          recreate its keys, or move them with MOVE (src/docs/develop/databases.md).
        - FLUSHDB and cache:clear of such a program no longer delete the keys of other programs in database 0.
        - This cannot be undone. Versions of Murmur that do not support databases can no longer use the data.
        """;

    private DatabasesText() {}

    /// Describes the databases of the cluster and lists the programs that were refused.
    ///
    /// @param isEnabling whether the command is about to enable the databases. If not, the text also explains what
    ///     enabling them would change
    static String format(List<NodeStatus> nodes, boolean isEnabling) {
        if (nodes.stream()
                .allMatch(node -> node.databases() != null && node.databases().on())) {
            return ALREADY_ENABLED;
        }
        StringBuilder text = new StringBuilder(DISABLED);
        TextTable table = new TextTable();
        table.row(List.of("node", "from", "user", "client", "database", "times", "last"));
        int programCount = 0;
        for (NodeStatus node : nodes) {
            NodeStatus.Databases databases = node.databases();
            for (NodeStatus.RefusedProgram program :
                    databases == null ? List.<NodeStatus.RefusedProgram>of() : databases.refused()) {
                programCount++;
                table.row(List.of(
                        node.node().name(),
                        program.host(),
                        program.user(),
                        program.client().isEmpty() ? "-" : program.client(),
                        String.valueOf(program.database()),
                        String.valueOf(program.times()),
                        Texts.duration(program.lastSecondsAgo()) + " ago"));
            }
        }
        if (programCount > 0) {
            text.append(REFUSED_HEADING).append(table.text()).append('\n');
        }
        return isEnabling ? text.toString() : text.append(WHAT_CHANGES).toString();
    }
}
