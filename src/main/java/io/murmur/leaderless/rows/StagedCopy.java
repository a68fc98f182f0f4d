package io.murmur.leaderless.rows;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.CopiedPage;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Writes one [CopiedPage] to rows that a [RowStage] hides. The rows keep their old values beside the new ones. The
/// last page deletes the old values and removes the stage in one write, so a failed copy changes nothing for readers.
///
/// As with a copy in one write, the writes to the key that the copy has not seen survive.
public record StagedCopy(RowEdit.Draft draft, Key owner, CopiedPage page, Terms terms) {

    /// Writes the page, and returns the first event of the copy. Returns null and writes nothing if the copy cannot
    /// continue. That is the case if its earlier pages were deleted, freed or written by another replica, or if a
    /// later copy has begun.
    public @Nullable Dot apply() {
        Sibling stage = ownStage();
        if (page.start() != null && (stage == null || isOvertaken(stage))) {
            return null;
        }
        Dot start = Objects.requireNonNullElse(page.start(), new Dot(terms.self(), draft.lastCounter() + 1));
        if (page.isLast()) {
            publish(Objects.requireNonNull(stage));
        } else {
            extend(stage);
        }
        return start;
    }

    private @Nullable Sibling ownStage() {
        return RowStage.allIn(head()).stream()
                .filter(stage -> stage.isWrittenBy(terms.self())
                        && RowStage.startOf(stage).equals(page.start()))
                .findFirst()
                .orElse(null);
    }

    private boolean isOvertaken(Sibling stage) {
        Dot start = RowStage.startOf(stage);
        return RowSpan.deletedUpTo(head(), start.actor()) >= start.counter()
                || (RowStage.of(stage).freedUpTo() > 0 && terms.isEnabled(Safeguard.END_FREED_COPY))
                || RowStage.allIn(head()).stream()
                        .map(RowStage::startOf)
                        .anyMatch(other -> !other.equals(start)
                                && !page.replaced().context().covers(other));
    }

    private void extend(@Nullable Sibling stage) {
        RowStage earlier = stage == null ? new RowStage(page.type(), IntervalSet.EMPTY, 0) : RowStage.of(stage);
        // The counters in between belong to other keys, unless this replica has changed this one since the last page.
        boolean follows = stage != null
                && head().context().counterOf(terms.self()) == stage.dot().counter();
        long from = follows ? earlier.counters().max() + 1 : draft.lastCounter() + 1;
        long firstCounter = draft.lastCounter() + 1;
        long bytes = earlier.bytes() + writeRows();
        var span = new RowSpan(page.type(), firstCounter, head().bytesWithRows(), false);
        draft.change(owner, 1, event -> HeadMarks.coverStagedRows(head(), span, event, terms));
        var next = new RowStage(page.type(), earlier.counters().with(from, draft.lastCounter()), bytes);
        draft.change(owner, 1, event -> replace(sibling -> sibling.equals(stage), siblingOf(event, null, next)));
    }

    private void publish(Sibling stage) {
        draft.change(
                owner,
                1,
                event -> terms.merge()
                        .write(
                                head(),
                                page.replaced(),
                                new Sibling(event.first(), event.hybridTime(), terms.operation(), null)));
        long bytes = RowStage.of(stage).bytes() + writeRows();
        var span = new RowSpan(page.type(), RowSpan.deletedUpTo(head(), terms.self()) + 1, bytes);
        draft.change(owner, 1, event -> HeadMarks.showStagedRows(head(), stage, span, event, terms));
    }

    /// Adds the elements to their rows, and returns their size.
    private long writeRows() {
        WriteContent content = page.content();
        if (content == null) {
            return 0;
        }
        List<Sibling> stages = RowStage.allIn(head());
        long bytes = 0;
        for (Map.Entry<Value, Value> entry : Objects.requireNonNull(WriteContent.elementsOf(content.content()))
                .entries()
                .entrySet()) {
            Value name = entry.getKey();
            Key key = ElementRows.keyOf(owner, name);
            StoredObject row = ElementRows.withoutDeleted(
                    head(), draft.current(key), terms.rules().safeguards());
            Value value = page.type() == KeyType.SET ? null : entry.getValue();
            // The values of a failed copy are replaced, so that retries need no more space.
            draft.change(
                    key,
                    1,
                    event -> terms.merge()
                            .applyElementChange(
                                    row,
                                    old -> old.isRemoval()
                                            || (old.isWrittenBy(terms.self()) && RowStage.hides(stages, old)),
                                    List.of(siblingOf(event, value, new Element(page.type(), name)))));
            Long expiresAt = content.fieldExpiries().get(name);
            if (expiresAt != null) {
                StoredObject written = draft.current(key);
                var lifetime = new FieldLifetime(name, expiresAt, terms.wallMillis(), written.context());
                draft.change(
                        key,
                        1,
                        event -> terms.merge()
                                .applyElementChange(written, _ -> false, List.of(siblingOf(event, null, lifetime))));
            }
            bytes += name.length() + entry.getValue().length();
        }
        return bytes;
    }

    private StoredObject replace(Predicate<Sibling> superseded, Sibling written) {
        return terms.merge().applyElementChange(head(), superseded, List.of(written));
    }

    private Sibling siblingOf(NewEvents event, @Nullable Value value, Part part) {
        return new Sibling(event.first(), event.hybridTime(), terms.operation(), value, null, part);
    }

    private StoredObject head() {
        return draft.current(owner);
    }
}
