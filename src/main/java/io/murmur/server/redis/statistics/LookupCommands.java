package io.murmur.server.redis.statistics;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.NameTable;
import io.murmur.resp.Request;
import java.util.List;

/// The set of commands whose key lookups count as hits or misses in `INFO stats`. Immutable.
public final class LookupCommands {

    /// The write commands that count too, because clients send them to read a value.
    private static final List<String> READING_WRITES = List.of("GETDEL", "GETEX", "GETSET", "HGETDEL", "HGETEX");

    private final NameTable<Boolean> names;

    public LookupCommands(CommandTable table) {
        this.names = new NameTable<>(table.all().size());
        table.all().stream()
                .filter(LookupCommands::isCounted)
                // For a subcommand such as `OBJECT ENCODING`, only the first word is looked up.
                .map(facts -> facts.name().split(" ", -1)[0])
                .distinct()
                .forEach(name -> names.put(name, true));
    }

    /// Returns whether the lookups of a command are counted. A script is not counted, but the commands that it calls
    /// are. `MEMORY USAGE` is not counted, as in Redis.
    private static boolean isCounted(CommandFacts facts) {
        return READING_WRITES.contains(facts.name())
                || (facts.flags().contains("readonly")
                        && facts.keys().hasKeys()
                        && !facts.group().equals("scripting")
                        && !facts.name().equals("MEMORY USAGE"));
    }

    /// Returns whether the command of `request` is in this set.
    public boolean includes(Request request) {
        return names.get(request.bytesAt(0)) != null;
    }
}
