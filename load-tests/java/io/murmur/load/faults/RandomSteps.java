package io.murmur.load.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Draws the random steps of a client. Each value is written only once in a run, so that a read identifies the write
/// that it has seen.
final class RandomSteps {

    private static final int TRANSACTION_PERCENT = 12;
    private static final int WATCH_PERCENT = 8;

    private final String client;
    private final List<KeyFamily> families;
    private final SplittableRandom random;
    private int written;

    /// @param client a name that no other client of the run has
    RandomSteps(String client, List<KeyFamily> families, SplittableRandom random) {
        this.client = client;
        this.families = families;
        this.random = random;
    }

    Step next() {
        KeyFamily family = families.get(random.nextInt(families.size()));
        if (family.protocol() == Protocol.PAXOS) {
            return new Step(family, null, false, List.of(command(family)));
        }
        int draw = random.nextInt(100);
        if (draw < WATCH_PERCENT) {
            String watched = random.nextBoolean() ? family.text() : family.count();
            return new Step(family, watched, true, List.of(List.of("GET", watched), command(family)));
        } else if (draw < WATCH_PERCENT + TRANSACTION_PERCENT) {
            List<List<String>> commands = new ArrayList<>(List.of(command(family), command(family)));
            if (random.nextBoolean()) {
                commands.add(command(family));
            }
            return new Step(family, null, true, commands);
        }
        return new Step(family, null, false, List.of(command(family)));
    }

    private List<String> command(KeyFamily family) {
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> List.of("GET", family.text());
            case 3, 4 -> List.of("SET", family.text(), mark());
            case 5, 6 -> List.of("SET", family.text(), mark(), "NX");
            case 7, 8 -> List.of("APPEND", family.text(), mark());
            case 9 -> List.of("GETDEL", family.text());
            case 10 -> List.of("DEL", family.text());
            case 11, 12, 13 -> List.of("INCR", family.count());
            case 14 -> List.of("GET", family.count());
            case 15 -> List.of(random.nextBoolean() ? "GETDEL" : "DEL", family.count());
            // The reply to APPEND stays short, while reads of the same key grow long.
            case 16, 17, 18 -> List.of("APPEND", family.marks(), mark());
            default -> List.of(random.nextInt(4) == 0 ? "GET" : "STRLEN", family.marks());
        };
    }

    private String mark() {
        written++;
        return client + "." + written + Marks.END;
    }
}
