package io.murmur.load.operator;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records the outcome of each write in one namespace, and checks reads against these records. Thread-safe.
///
/// Each write increments a hash field that no other write uses, so a read shows whether the write took effect never,
/// once or twice. Some fields are deleted later. Each hash is called a *page* of the ledger. Times are those of
/// [System#nanoTime], but never repeat.
final class Ledger {

    /// The number of pages that are written at the same time, so that the writes reach several partitions.
    private static final int OPEN_PAGES = 8;

    private static final int PAGE_FIELDS = 32;
    /// If single-field pages are enabled, one in this number of fields gets its own page.
    private static final int FIELDS_PER_SINGLE = 3;

    private static final int VIOLATIONS_MAX = 100;

    /// The outcome of a command, as far as its client knows.
    enum Outcome {
        ACKNOWLEDGED,
        /// The command certainly had no effect.
        REFUSED,
        /// The command may take effect at any time, or never.
        UNKNOWN
    }

    /// The increment or the deletion of a field.
    static final class Write {
        private final int field;
        private final int page;
        private final long sent;
        private long answered = Long.MAX_VALUE;
        private Outcome outcome = Outcome.UNKNOWN;
        /// Whether an accepted data loss may have undone this write.
        private boolean isExcused;

        private Write(int field, int page, long sent) {
            this.field = field;
            this.page = page;
            this.sent = sent;
        }

        int field() {
            return field;
        }

        int page() {
            return page;
        }

        private boolean bindsReadAt(long began) {
            return outcome == Outcome.ACKNOWLEDGED && answered < began && !isExcused;
        }
    }

    /// The ledger's counts.
    ///
    /// @param excused the acknowledged writes that an accepted data loss may have undone
    /// @param judged how often a read was required to include or to omit a field
    record Totals(long acknowledged, long deleted, long unknown, long refused, long excused, long reads, long judged) {}

    private final List<Write> increments = new ArrayList<>();
    private final Map<Integer, Write> deletes = new HashMap<>();
    private final NavigableMap<Integer, List<Write>> pages = new TreeMap<>();
    private final Map<Integer, Long> lastChanges = new HashMap<>();
    private final Map<Integer, String> violations = new LinkedHashMap<>();
    private final IntUnaryOperator paging;
    private long clock;
    private long acknowledged;
    private long reads;
    private long judged;

    /// @param hasSinglePages whether some pages have only one field, so that deleting the field removes the key
    Ledger(boolean hasSinglePages) {
        this(field -> pageOf(field, hasSinglePages));
    }

    private Ledger(IntUnaryOperator paging) {
        this.paging = paging;
    }

    /// Returns a ledger whose fields are all on page 0.
    static Ledger ofOnePage() {
        return new Ledger(_ -> 0);
    }

    private int pageOf(int field) {
        return paging.applyAsInt(field);
    }

    /// Returns the page of a field. Single-field pages have negative numbers.
    private static int pageOf(int field, boolean hasSinglePages) {
        if (hasSinglePages && (field + 1) % FIELDS_PER_SINGLE == 0) {
            return -field;
        }
        return field / (OPEN_PAGES * PAGE_FIELDS) * OPEN_PAGES + field % OPEN_PAGES;
    }

    synchronized long now() {
        clock = Math.max(clock + 1, System.nanoTime());
        return clock;
    }

    /// Records the increment of a new field. Called before the command is sent.
    synchronized Write beginIncrement() {
        Write write = new Write(increments.size(), pageOf(increments.size()), now());
        increments.add(write);
        pages.computeIfAbsent(write.page(), _ -> new ArrayList<>()).add(write);
        lastChanges.put(write.page(), write.sent);
        return write;
    }

    /// Works like [#beginIncrement], for consecutive fields.
    synchronized List<Write> beginIncrements(int count) {
        List<Write> writes = new ArrayList<>();
        while (writes.size() < count) {
            writes.add(beginIncrement());
        }
        return writes;
    }

    /// Returns the number of fields that have been used.
    synchronized int fields() {
        return increments.size();
    }

    /// Records the deletion of a field. Called before the command is sent.
    ///
    /// @param back how many increments ago the field was written
    /// @return null if that increment was not acknowledged, or if the field already has a deletion
    synchronized @Nullable Write beginDelete(int back) {
        int field = increments.size() - 1 - back;
        if (field < 0 || increments.get(field).outcome != Outcome.ACKNOWLEDGED || deletes.containsKey(field)) {
            return null;
        }
        Write write = new Write(field, pageOf(field), now());
        deletes.put(field, write);
        lastChanges.put(write.page(), write.sent);
        return write;
    }

    synchronized void end(Write write, Outcome outcome) {
        write.answered = now();
        write.outcome = outcome;
        acknowledged += outcome == Outcome.ACKNOWLEDGED ? 1 : 0;
    }

    /// Accepts the loss of all writes so far that had no reply yet at the time `since`. These writes must still not
    /// take effect twice.
    synchronized void acceptLoss(long since) {
        Stream.concat(increments.stream(), deletes.values().stream())
                .filter(write -> write.answered > since)
                .forEach(write -> write.isExcused = true);
    }

    /// Checks a read of one page.
    ///
    /// @param began the time before the read was sent
    /// @param shown the fields and values that the read returned
    /// @param reader the name of the reader, for the report
    synchronized void judge(int page, long began, Map<Integer, Long> shown, String reader) {
        reads++;
        for (Write increment : pages.getOrDefault(page, List.of())) {
            String violation = violationOf(increment, began, shown.get(increment.field));
            if (violation != null) {
                note(increment.field, violation + ", read " + reader);
            }
        }
        for (int field : shown.keySet()) {
            if (field < 0 || field >= increments.size() || pageOf(field) != page) {
                note(field, "was never written to page " + page + ", read " + reader);
            }
        }
    }

    private @Nullable String violationOf(Write increment, long began, @Nullable Long value) {
        Write delete = deletes.get(increment.field);
        boolean mustShow = increment.bindsReadAt(began) && (delete == null || delete.outcome == Outcome.REFUSED);
        boolean isDeleted = delete != null && delete.bindsReadAt(began);
        boolean isRefused = increment.outcome == Outcome.REFUSED;
        judged += mustShow || isDeleted || isRefused ? 1 : 0;
        if (value == null) {
            return mustShow ? "was acknowledged and is lost" : null;
        }
        if (value != 1) {
            return "took effect " + value + " times";
        }
        if (isRefused) {
            return "was refused and took effect";
        }
        return isDeleted ? "is back after its acknowledged delete" : null;
    }

    /// Records a violation, unless the field has one already.
    synchronized void note(int field, String violation) {
        if (violations.size() < VIOLATIONS_MAX) {
            violations.putIfAbsent(field, "write " + field + " of page " + pageOf(field) + " " + violation);
        }
    }

    /// Returns the pages with writes that were sent after the time `since`.
    synchronized List<Integer> pagesChangedAfter(long since) {
        return pages.keySet().stream()
                .filter(page -> lastChanges.getOrDefault(page, 0L) > since)
                .toList();
    }

    /// Returns the page of one of the latest increments.
    synchronized int recentPage(RandomGenerator random) {
        return pageOf(Math.max(0, increments.size() - 1 - random.nextInt(2 * OPEN_PAGES)));
    }

    /// Returns the number of acknowledged increments and deletions.
    synchronized long acknowledged() {
        return acknowledged;
    }

    /// Returns one message for each write that a read returned wrongly.
    synchronized List<String> violations() {
        return List.copyOf(violations.values());
    }

    synchronized Totals totals() {
        List<Write> all =
                Stream.concat(increments.stream(), deletes.values().stream()).toList();
        return new Totals(
                acknowledged,
                count(deletes.values(), write -> write.outcome == Outcome.ACKNOWLEDGED),
                count(all, write -> write.outcome == Outcome.UNKNOWN),
                count(all, write -> write.outcome == Outcome.REFUSED),
                count(all, write -> write.outcome == Outcome.ACKNOWLEDGED && write.isExcused),
                reads,
                judged);
    }

    private static long count(Collection<Write> writes, Predicate<Write> condition) {
        return writes.stream().filter(condition).count();
    }
}
