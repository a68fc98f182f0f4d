package io.murmur.server.redis.statistics;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.NameTable;
import io.murmur.resp.Request;
import java.util.List;

/// The commands whose key lookups count as hits and misses. Immutable.
public final class LookupCommands {

    /// Writes that are sent for the value that they return.
    private static final List<String> READING_WRITES = List.of("GETDEL", "GETEX", "GETSET", "HGETDEL", "HGETEX");

    private final NameTable<Boolean> names;

    public LookupCommands(CommandTable table) {
        this.names = new NameTable<>(table.all().size());
        table.all().stream()
                .filter(LookupCommands::counts)
                .map(facts -> facts.name().split(" ", -1)[0])
                .distinct()
                .forEach(name -> names.put(name, true));
    }

    /// A script does not count, but the commands that it calls do. Redis does not count `MEMORY USAGE` either.
    private static boolean counts(CommandFacts facts) {
        return READING_WRITES.contains(facts.name())
                || (facts.flags().contains("readonly")
                        && facts.keys().hasAny()
                        && !facts.group().equals("scripting")
                        && !facts.name().equals("MEMORY USAGE"));
    }

    /// Whether `request` is one of them.
    public boolean includes(Request request) {
        return names.get(request.at(0)) != null;
    }
}
