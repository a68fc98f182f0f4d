package io.murmur.load.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.load.history.Violation.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests [Checker] with histories of one key that it must reject or accept. Times are small numbers.
final class CheckerTest {

    private final List<Event> history = new ArrayList<>();

    @Test
    void acceptsLastAcknowledgedWrite() {
        set(1, 10, 20);
        set(2, 30, 40);
        read(2, 50, 60);
        expect();
    }

    @Test
    void acceptsNoValueBeforeWritesAndAfterDelete() {
        read(0, 1, 2);
        set(1, 10, 20);
        delete(30, 40);
        read(0, 50, 60);
        expect();
    }

    @Test
    void rejectsLostAcknowledgedWrite() {
        set(1, 10, 20);
        read(0, 30, 40);
        expect(Kind.LOST);
    }

    @Test
    void rejectsLostWriteAfterEarlierDelete() {
        delete(1, 5);
        set(1, 10, 20);
        read(0, 30, 40);
        expect(Kind.LOST);
    }

    @Test
    void rejectsDeletedValue() {
        set(1, 10, 20);
        delete(30, 40);
        read(1, 50, 60);
        expect(Kind.DELETED_CAME_BACK);
    }

    @Test
    void rejectsSupersededValue() {
        set(1, 10, 20);
        set(2, 30, 40);
        read(1, 50, 60);
        expect(Kind.SUPERSEDED_CAME_BACK);
    }

    @Test
    void rejectsSupersededValueBetweenCorrectReads() {
        set(1, 10, 20);
        set(2, 30, 40);
        read(2, 50, 60);
        read(1, 70, 80);
        read(2, 90, 99);
        expect(Kind.SUPERSEDED_CAME_BACK);
    }

    @Test
    void rejectsValueThatWasNeverWritten() {
        set(1, 10, 20);
        read(7, 30, 40);
        read(Event.FOREIGN, 30, 40);
        expect(Kind.INVENTED, Kind.INVENTED);
    }

    @Test
    void rejectsValueOfAnotherKey() {
        set(1, 10, 20);
        history.add(new Event(Event.Kind.SET, 1, 2, 10, 20, Event.Outcome.ACKNOWLEDGED, 0));
        read(2, 30, 40);
        expect(Kind.INVENTED);
    }

    @Test
    void rejectsValueReadBeforeItsWrite() {
        read(1, 1, 5);
        set(1, 10, 20);
        expect(Kind.INVENTED);
    }

    @Test
    void rejectsValueOfRefusedWrite() {
        history.add(new Event(Event.Kind.SET, 0, 1, 10, 20, Event.Outcome.REFUSED, 0));
        read(1, 30, 40);
        expect(Kind.INVENTED);
    }

    @Test
    void acceptsEitherOfTwoConcurrentWrites() {
        set(1, 10, 30);
        set(2, 20, 40);
        read(1, 50, 60);
        read(2, 50, 60);
        expect();
    }

    @Test
    void acceptsOldOrNewValueDuringWrite() {
        set(1, 10, 20);
        set(2, 30, 60);
        read(1, 40, 50);
        read(2, 40, 50);
        expect();
    }

    @Test
    void rejectsSupersededWriteDespiteConcurrentThird() {
        set(3, 5, 45);
        set(1, 10, 20);
        set(2, 30, 40);
        read(3, 50, 60);
        expect();
        read(1, 50, 60);
        expect(Kind.SUPERSEDED_CAME_BACK);
    }

    @Test
    void acceptsUnansweredWriteAsVisibleOrNot() {
        set(1, 10, 20);
        unknown(Event.Kind.SET, 2, 30, 40);
        read(1, 50, 60);
        read(2, 70, 80);
        expect();
    }

    @Test
    void acceptsMissingValueAfterUnansweredDelete() {
        set(1, 10, 20);
        unknown(Event.Kind.DELETE, 0, 30, 40);
        read(0, 50, 60);
        expect();
    }

    @Test
    void rejectsMissingValueBeforeUnansweredDelete() {
        set(1, 10, 20);
        read(0, 25, 28);
        unknown(Event.Kind.DELETE, 0, 30, 40);
        expect(Kind.LOST);
    }

    @Test
    void rejectsOldValueDespiteUnansweredWrite() {
        set(1, 10, 20);
        unknown(Event.Kind.SET, 2, 30, 40);
        set(3, 50, 60);
        read(1, 70, 80);
        expect(Kind.SUPERSEDED_CAME_BACK);
    }

    @Test
    void countsReadsOfLateUnansweredWrites() {
        unknown(Event.Kind.SET, 2, 10, 20);
        set(3, 50, 60);
        read(2, 70, 80);
        expect();
        assertEquals(1, Checker.check(history).late());
    }

    @Test
    void acceptsMissingValueDuringDelete() {
        set(1, 10, 20);
        delete(25, 45);
        read(0, 30, 40);
        expect();
    }

    @Test
    void rejectsMissingValueAfterSupersededDelete() {
        set(1, 10, 20);
        delete(30, 40);
        unknown(Event.Kind.SET, 2, 41, 45);
        set(3, 50, 60);
        delete(90, 95);
        read(0, 70, 80);
        expect(Kind.LOST);
    }

    @Test
    void findsOneLostWriteAmongMany() {
        for (long index = 1; index <= 1_000; index++) {
            set(index, index * 10, index * 10 + 5);
            read(index, index * 10 + 6, index * 10 + 7);
        }
        read(998, 20_000, 20_001);
        expect(Kind.SUPERSEDED_CAME_BACK);
        assertEquals(1_001, Checker.check(history).reads());
    }

    private void set(long value, long begin, long end) {
        history.add(new Event(Event.Kind.SET, 0, value, begin, end, Event.Outcome.ACKNOWLEDGED, 0));
    }

    private void delete(long begin, long end) {
        history.add(new Event(Event.Kind.DELETE, 0, Event.NOTHING, begin, end, Event.Outcome.ACKNOWLEDGED, 0));
    }

    private void unknown(Event.Kind kind, long value, long begin, long end) {
        history.add(new Event(kind, 0, value, begin, end, Event.Outcome.UNKNOWN, 0));
    }

    private void read(long value, long begin, long end) {
        history.add(new Event(Event.Kind.READ, 0, value, begin, end, Event.Outcome.ACKNOWLEDGED, 0));
    }

    private void expect(Kind... broken) {
        List<Kind> found = Checker.check(history).violations().stream()
                .map(Violation::kind)
                .toList();
        assertEquals(Arrays.asList(broken), found);
    }
}
