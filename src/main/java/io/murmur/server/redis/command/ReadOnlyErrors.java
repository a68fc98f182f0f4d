package io.murmur.server.redis.command;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.engine.WriteKind;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the commands that a namespace with `access = read-only` refuses.
public final class ReadOnlyErrors {

    private static final Reply.Failure EARLIER_ATTEMPT_UNKNOWN = new Reply.Failure(
            "UNKNOWN",
            "the namespace is read-only, so this attempt was not executed, but an earlier one with the same ID may"
                    + " have been");

    private ReadOnlyErrors() {}

    /// Returns the error if a command may change a read-only namespace, and otherwise null. A script is judged by the
    /// commands that it runs.
    public static Reply.@Nullable Failure of(Namespaces namespaces, CommandTable table, Request request) {
        CommandFacts named = namespaces.firstReadOnly() == null ? null : table.find(request.bytesAt(0));
        CommandFacts facts = named != null && table.isContainer(named) ? table.findSubcommand(request) : named;
        return facts == null || !facts.acceptsArgumentCount(request.size()) ? null : of(namespaces, facts, request);
    }

    public static Reply.@Nullable Failure of(Namespaces namespaces, CommandFacts facts, Request request) {
        Namespace namespace = facts.flags().contains("write") ? readOnlyTargetOf(namespaces, facts, request) : null;
        if (namespace == null) {
            return null;
        } else if (namespace.isLeaderless() && WriteKind.mayBeRetry(request)) {
            // READONLY would claim that the write has had no effect.
            return EARLIER_ATTEMPT_UNKNOWN;
        }
        return new Reply.Failure(
                "READONLY",
                "the namespace " + namespace.name()
                        + " is read-only; not executed. To allow writes, commit murmur plan namespace "
                        + namespace.name() + " access=read-write");
    }

    private static @Nullable Namespace readOnlyTargetOf(Namespaces namespaces, CommandFacts facts, Request request) {
        if (facts.name().startsWith("FLUSH")) {
            return namespaces.firstReadOnly();
        }
        List<Integer> positions = CommandKeys.positionsOf(facts, request);
        List<Integer> written = IntStream.range(0, positions.size())
                .filter(index -> facts.useOfKey(index, request).writes())
                .mapToObj(positions::get)
                .toList();
        // XREADGROUP needs only the right to read, but changes its stream.
        return (written.isEmpty() ? positions : written)
                .stream()
                        .map(position -> namespaces.of(Key.ofOwned(request.bytesAt(position))))
                        .filter(Namespace::isReadOnly)
                        .findFirst()
                        .orElse(null);
    }
}
