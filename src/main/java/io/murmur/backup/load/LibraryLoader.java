package io.murmur.backup.load;

import io.murmur.encoding.rdb.FunctionPayload;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.script.Catalog;
import io.murmur.script.Library;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Loads libraries of functions into the cluster, for a restore or an import. [#plan] compiles them in this process, as
/// a node would, so that a dry run finds those that do not fit.
public record LibraryLoader(TargetSession session) {

    private static final String SUBJECT = "a library of functions";
    private static final Pattern NAME = Pattern.compile("(?i)\\A#![^\\n]*?name=[\"']?(\\w+)");

    /// A library that is not loaded.
    public record Omitted(String name, Value source, String reason) {}

    /// What [#load] will do with some libraries.
    ///
    /// @param equal the sources of the libraries that the cluster has already, by name
    /// @param toLoad the sources of the libraries to add or replace, by name
    /// @param existing the libraries that the cluster has with other code, and that may not be replaced
    /// @param unfit the libraries that the cluster cannot store
    public record Plan(
            SortedMap<String, Value> equal,
            SortedMap<String, Value> toLoad,
            List<Omitted> existing,
            List<Omitted> unfit) {

        /// Returns the libraries that the cluster has after the load.
        public SortedMap<String, Value> fitting() {
            SortedMap<String, Value> fitting = new TreeMap<>(equal);
            fitting.putAll(toLoad);
            return fitting;
        }
    }

    /// Returns a text such as "2 libraries of functions".
    public static String count(long libraries) {
        return libraries + (libraries == 1 ? " library" : " libraries") + " of functions";
    }

    /// Returns the sources in a reply to `FUNCTION LIST WITHCODE`, by name. An error has none.
    public static SortedMap<String, Value> sourcesIn(Reply list) {
        SortedMap<String, Value> sources = new TreeMap<>();
        for (Reply library : Resp.elements(list)) {
            byte[] source = ((Reply.Bulk) Resp.field(library, "library_code")).bytes();
            sources.put(Resp.text(Resp.field(library, "library_name")), Value.ofOwned(source));
        }
        return sources;
    }

    /// Returns the sources of the cluster's libraries, by name.
    public SortedMap<String, Value> list() throws CommandFailed, InterruptedException {
        return sourcesIn(session.sendOrThrow(0, "FUNCTION", "LIST", "WITHCODE"));
    }

    /// Checks libraries without writing. Without any, it sends nothing, so the cluster need not have functions.
    ///
    /// @param mayReplace whether the cluster's library of a given name may be overwritten
    public Plan plan(Collection<Value> sources, Predicate<String> mayReplace)
            throws CommandFailed, InterruptedException {
        Plan plan = new Plan(new TreeMap<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
        if (sources.isEmpty()) {
            return plan;
        }
        String obstacle = findObstacle();
        Map<String, Value> stored = obstacle == null ? list() : Map.of();
        List<Value> distinct = sources.stream().distinct().toList();
        List<String> names = distinct.stream().map(LibraryLoader::nameOf).toList();
        for (Value source : distinct) {
            String name = nameOf(source);
            if (obstacle != null) {
                plan.unfit().add(new Omitted(name, source, SUBJECT + obstacle));
            } else if (Collections.frequency(names, name) > 1) {
                plan.unfit().add(new Omitted(name, source, SUBJECT + " whose code differs between the primaries"));
            } else if (Objects.equals(source, stored.get(name))) {
                plan.equal().put(name, source);
            } else if (stored.containsKey(name) && !mayReplace.test(name)) {
                plan.existing().add(new Omitted(name, source, SUBJECT + " that the cluster has with other code"));
            } else {
                plan.toLoad().put(name, source);
            }
        }
        if (!plan.toLoad().isEmpty()) {
            removeUnfit(plan, stored);
        }
        return plan;
    }

    /// Returns the name in the first line of a source, which looks like `#!lua name=mine`.
    private static String nameOf(Value source) {
        Matcher name = NAME.matcher(source.toString());
        return name.find() ? name.group(1) : "";
    }

    /// Returns why the cluster cannot store any library, or null if it can.
    private @Nullable String findObstacle() throws CommandFailed, InterruptedException {
        // Only a change reveals whether all members have functions. No library can have this name.
        return session.send(0, "FUNCTION", "DELETE", "-") instanceof Reply.Failure failure && isBeforeUpgrade(failure)
                ? ", which not all nodes support yet; upgrade them"
                : null;
    }

    /// Returns whether an error says that a member of the cluster runs a release without the command.
    public static boolean isBeforeUpgrade(Reply.Failure failure) {
        return failure.code().equals("NOTSUPPORTED") || failure.message().startsWith("unknown ");
    }

    /// Moves each library that does not compile, takes the name of another library's function, or exceeds a limit from
    /// [Plan#toLoad] to [Plan#unfit].
    private static void removeUnfit(Plan plan, Map<String, Value> stored) {
        Catalog catalog = Catalog.EMPTY;
        for (Map.Entry<String, Value> kept : stored.entrySet()) {
            if (!plan.toLoad().containsKey(kept.getKey())) {
                catalog = catalog.with(Library.load(kept.getValue().bytes()), false);
            }
        }
        for (Value source : List.copyOf(plan.toLoad().values())) {
            try {
                Catalog larger = catalog.with(Library.load(source.bytes()), false);
                larger.encode(Catalog.STORED_BYTES_MAX);
                catalog = larger;
            } catch (CommandError error) {
                String reason = KeyNames.maskControlCharacters(Resp.text(error.reply()));
                plan.toLoad().remove(nameOf(source));
                plan.unfit().add(new Omitted(nameOf(source), source, SUBJECT + " that Murmur cannot load: " + reason));
            }
        }
    }

    /// Loads the libraries of a plan in one atomic step, so that a function can move from one of them to another.
    public void load(Plan plan) throws CommandFailed, InterruptedException {
        // The equal libraries are included, because an interrupted run may not have brought them to all groups.
        List<Value> sources = List.copyOf(plan.fitting().values());
        if (!sources.isEmpty()) {
            byte[] payload = FunctionPayload.encode(sources);
            session.sendOrThrow(0, "FUNCTION", "RESTORE", payload, "REPLACE");
        }
    }

    /// Deletes a library if it exists.
    public void delete(String name) throws CommandFailed, InterruptedException {
        // A retry finds that its first attempt has deleted the library.
        if (session.send(0, "FUNCTION", "DELETE", name) instanceof Reply.Failure failure && list().containsKey(name)) {
            throw new CommandFailed(ExitCode.FAILURE, "the cluster has refused FUNCTION DELETE: " + failure.text());
        }
    }
}
