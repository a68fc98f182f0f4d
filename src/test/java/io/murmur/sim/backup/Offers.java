package io.murmur.sim.backup;

import io.murmur.backup.ArchiveActions;
import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.Period;
import io.murmur.backup.changes.Moments;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The periods that `backup list` prints.
record Offers(List<Offer> all) {

    private static final Pattern LINE =
            Pattern.compile("Every moment from (.*) to (.*) can be restored: (.*) of cluster (.*)\\.");

    record Offer(String clusterId, List<String> namespaces, Period period) {}

    static Offers of(SimWorld world) throws CommandFailed {
        StringWriter text = new StringWriter();
        try {
            new ArchiveActions(world.open(Archive.Mode.EXISTING), new PrintWriter(text)).list();
        } catch (IOException | CommandFailed _) {
            // The target is missing or has a damaged manifest. What was printed still counts.
        }
        List<Offer> offers = new ArrayList<>();
        for (Matcher line = LINE.matcher(text.toString()); line.find(); ) {
            offers.add(new Offer(
                    line.group(4),
                    List.of(line.group(3).split(", ", -1)),
                    new Period(millisOf(line.group(1)), millisOf(line.group(2)))));
        }
        return new Offers(offers);
    }

    private static long millisOf(String text) throws CommandFailed {
        return Moments.parse(text, Clock.systemUTC(), null).toInstant().toEpochMilli();
    }

    List<Period> periodsOf(String clusterId, String namespace) {
        return Period.union(all.stream()
                .filter(offer -> offer.clusterId.equals(clusterId) && offer.namespaces.contains(namespace))
                .map(Offer::period)
                .toList());
    }

    boolean has(String clusterId, String namespace, long millis) {
        return periodsOf(clusterId, namespace).stream().anyMatch(period -> period.contains(millis));
    }
}
