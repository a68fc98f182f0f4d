package io.murmur.backup.move;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.Layout;
import io.murmur.backup.export.ReadThrottle;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.node.OperatedNodes;
import io.murmur.resp.Reply;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the commands that a move reports as refused with those that a node really refuses.
final class DifferencesTest {

    /// An `@` stands for the namespace. Each name occurs once, because the report lists only names.
    private static final List<String> COMMANDS = List.of(
            "GET @:text",
            "SET @:text value NX",
            "SETNX @:text value",
            "GETDEL @:text",
            "APPEND @:text more",
            "INCR @:count",
            "KV.SET @:text value W 1",
            "KV.ONCE id INCR @:count",
            "KV.LOCK @:lock holder 1000",
            "MSET @:one 1 @:other 2",
            "MSETNX @:{tag}one 1 @:{tag}other 2",
            "MGET @:one @:other",
            "DEL @:one @:other",
            "RPUSH @:list a",
            "LPOP @:list",
            "LMOVE @:list @:target LEFT LEFT",
            "SADD @:set a",
            "SMOVE @:set @:members a",
            "SUNION @:set @:members",
            "COPY @:set @:set DB 1",
            "MOVE @:set 2",
            "XADD @:stream * field value");

    private static final String SETTINGS = """
        murmur.namespaces {
          lenient { protocol = passive, conditions = best-effort }
          committed { protocol = raft, together = off, commit = two-phase }
          slots { protocol = raft, together = off, commit = off }
        }
        """;

    /// The report leaves out what the source refuses too. Each command works in one of these sources.
    private static final List<Differences.Rules> SOURCES =
            List.of(new Differences.Rules("raft", true, false), new Differences.Rules("active", false, false));

    @Test
    void reportsExactlyTheCommandsThatAProtocolRefuses(@TempDir Path folder) throws Exception {
        Map<String, Set<String>> reported = new TreeMap<>();
        Map<String, Set<String>> refused = new TreeMap<>();
        try (OperatedNodes nodes = Targets.start(folder, SETTINGS)) {
            TargetCluster cluster = Targets.cluster(nodes.plainPort(1));
            var progress = new ProgressLine(new PrintWriter(Writer.nullWriter()), false);
            try (var reader = new ClusterReader(cluster, new ReadThrottle(0, progress))) {
                for (Layout.Namespace namespace : reader.layout().namespaces()) {
                    refused.put(namespace.name(), refusedIn(namespace, reader.session()));
                    reported.put(namespace.name(), reportedFor(namespace, reader.session()));
                }
            }
        }
        assertEquals(refused, reported);
    }

    private static Set<String> refusedIn(Layout.Namespace namespace, TargetSession session) throws Exception {
        Set<String> names = new TreeSet<>();
        for (String command : COMMANDS) {
            String[] words = command.replace("@", namespace.name()).split(" ", -1);
            if (session.send(0, (Object[]) words) instanceof Reply.Failure) {
                names.add(words[0]);
            }
        }
        return names;
    }

    private static Set<String> reportedFor(Layout.Namespace target, TargetSession session) throws Exception {
        List<Reply> sent = List.of(session.sendOrThrow(0, "KV.MOVE", "SENT", target.name()));
        Set<String> names = new TreeSet<>();
        for (Differences.Rules source : SOURCES) {
            for (String line : Differences.describe(sent, source, Differences.Rules.of(target))) {
                if (line.strip().startsWith("will be refused")) {
                    names.addAll(List.of(line.substring(line.indexOf(": ") + 2).split(", ", -1)));
                }
            }
        }
        return names;
    }
}
