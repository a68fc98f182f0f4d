package io.murmur.load.programs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The notes about one program, in the order in which they were appended to its file. `load-tests/README.md` lists
/// the kinds of notes.
record Evidence(List<String> lines) {
    private static final int EXAMPLES_MAX = 10;

    /// Returns the rest of each note that begins with `word`.
    List<String> of(String word) {
        return lines.stream()
                .filter(line -> line.equals(word) || line.startsWith(word + " "))
                .map(line -> line.substring(word.length()).strip())
                .toList();
    }

    int count(String word) {
        return of(word).size();
    }

    Evidence sinceLastKill() {
        return new Evidence(lines.subList(lines.lastIndexOf("killed") + 1, lines.size()));
    }

    /// Returns the work that was accepted but is not done.
    List<String> missing() {
        Set<String> done = new HashSet<>(of("done"));
        return of("accepted").stream().filter(id -> !done.contains(id)).toList();
    }

    /// Returns how many of the missing jobs the server has sent to a worker.
    long dropped() {
        Set<String> popped = new HashSet<>(of("popped"));
        return missing().stream().filter(popped::contains).count();
    }

    /// Returns the number of duplicate executions.
    int duplicates() {
        return count("done") - new HashSet<>(of("done")).size();
    }

    /// Returns whether more work is missing than the library's guarantee allows.
    boolean lacksWork(Program.Delivery delivery) {
        return switch (delivery) {
            case DIRECT, RESERVED -> !missing().isEmpty();
            case POPPED -> dropped() > count("cut") || missing().size() - dropped() > count("cut pop");
            case PUBLISHED -> missing().size() > (count("killed") == 0 ? 0 : count("accepted") / 4);
        };
    }

    /// Returns the violated guarantees. A duplicate or an error is allowed only after a broken connection, because
    /// the library then cannot know whether its command was executed.
    List<String> violations(Program.Delivery delivery) {
        List<String> found = new ArrayList<>();
        if (count("done") == 0) {
            found.add("nothing was done");
        }
        if (lacksWork(delivery)) {
            found.add("accepted and never done: "
                    + missing().stream().limit(EXAMPLES_MAX).toList());
        }
        if (duplicates() > count("cut")) {
            found.add(duplicates() + " repeats, but only " + count("cut") + " cut connections");
        }
        if (count("error") > 0 && count("cut") == 0) {
            found.add(
                    "an error although no connection was closed: " + of("error").getFirst());
        }
        if (count("cut") > 0 && count("killed") == 0) {
            found.add("a node that was not killed has closed a connection");
        }
        firstSharedLock().ifPresent(found::add);
        return found;
    }

    private Optional<String> firstSharedLock() {
        Set<String> held = new HashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            String lock = line.substring(line.indexOf(' ') + 1);
            if (line.startsWith("leave ")) {
                held.remove(lock);
            } else if (line.startsWith("enter ") && !held.add(lock)) {
                return Optional.of("two clients held the lock " + lock + " in line " + (i + 1));
            }
        }
        return Optional.empty();
    }
}
