package io.murmur.load.operator;

import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Holds the [Ledger] of each kind of namespace, the [Application]s, and the errors that clients got. Thread-safe.
final class Ledgers {

    /// One point in time, given as the time of each ledger, and as a time of [System#nanoTime].
    record Moment(Map<Kind, Long> times, long nanos) {
        long of(Kind kind) {
            return times.getOrDefault(kind, 0L);
        }
    }

    /// The time before all writes.
    static final Moment BEGINNING = new Moment(Map.of(), Long.MIN_VALUE);

    private final Map<Kind, Ledger> ledgers = new EnumMap<>(Kind.class);
    private final List<Application> applications;
    private final Map<String, Integer> errors = new ConcurrentHashMap<>();
    private volatile String expectedError = "";

    Ledgers() {
        this(List.of());
    }

    Ledgers(List<Application> applications) {
        this.applications = applications;
        Kind.all().forEach(kind -> ledgers.put(kind, new Ledger(kind == Kind.PAXOS)));
    }

    Ledger of(Kind kind) {
        return Objects.requireNonNull(ledgers.get(kind));
    }

    List<Application> applications() {
        return applications;
    }

    Moment now() {
        return new Moment(
                Kind.all().stream().collect(Collectors.toMap(kind -> kind, kind -> of(kind).now())), System.nanoTime());
    }

    /// Records that one disk has lost the writes after `since`. Only asynchronous namespaces may lose writes as a
    /// result.
    void acceptLossOfOneDisk(Moment since) {
        Kind.where(kind -> !kind.isSynchronous()).forEach(kind -> acceptLoss(kind, since));
    }

    /// Records that a majority of the disks has lost the writes after `since`.
    void acceptLossOfMajority(Moment since) {
        Kind.all().forEach(kind -> acceptLoss(kind, since));
        applications.forEach(Application::acceptLoss);
    }

    private void acceptLoss(Kind kind, Moment since) {
        of(kind).acceptLoss(since.of(kind));
        rowCollections(kind).forEach(collections -> collections.acceptLossSince(since.nanos()));
    }

    List<RowCollections> rowCollections(Kind kind) {
        return applications.stream()
                .filter(RowCollections.class::isInstance)
                .map(RowCollections.class::cast)
                .filter(collections -> collections.isIn(kind))
                .toList();
    }

    /// Counts an error by its code.
    void countError(IOException failed) {
        String code = failed instanceof RespClient.RefusedException refused ? refused.code() : "no answer";
        if (!code.equals(expectedError)) {
            errors.merge(code, 1, Integer::sum);
        }
    }

    /// Stops counting an error that the current step causes on purpose.
    ///
    /// @param code an empty string to count all errors again
    void expectError(String code) {
        expectedError = code;
    }

    Map<String, Integer> errors() {
        return new TreeMap<>(errors);
    }

    /// Returns the number of violations and the first violation, for each namespace.
    List<String> violations() {
        List<String> all = new ArrayList<>();
        for (Kind kind : Kind.all()) {
            List<String> found = of(kind).violations();
            if (!found.isEmpty()) {
                String more = found.size() == 1 ? "" : "; at least " + (found.size() - 1) + " more writes are wrong";
                all.add(kind.namespace() + ": " + found.getFirst() + more);
            }
        }
        for (Application application : applications) {
            application.violations().stream().limit(1).forEach(found -> all.add(application.name() + ": " + found));
        }
        return all;
    }
}
