package io.murmur.cluster.membership;

import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Collects the states of the members, and publishes a [MembershipView] or a [WatchReport] when one has changed.
final class ViewPublisher {

    private final Map<NodeId, Integer> indexes = new LinkedHashMap<>();
    private final List<MemberView> members = new ArrayList<>();
    private boolean hasChanged;
    private @Nullable MembershipView published;
    private WatchReport publishedReport = WatchReport.NONE;

    boolean hasPublished() {
        return published != null;
    }

    void replaceAll(List<MemberView> all) {
        hasChanged |= !members.equals(all);
        members.clear();
        members.addAll(all);
        indexes.clear();
        all.forEach(member -> indexes.put(member.node(), indexes.size()));
    }

    /// Replaces the state of one member, and returns its previous state.
    MemberView replace(MemberView member) {
        MemberView previous = members.set(Objects.requireNonNull(indexes.get(member.node())), member);
        hasChanged |= !previous.equals(member);
        return previous;
    }

    void publishIfChanged(MembershipView.Clock clock, TimeOfDay time, boolean isConfirmed, Outputs<Void> out) {
        MembershipView last = published;
        if (last == null
                || hasChanged
                || last.isConfirmed() != isConfirmed
                || !last.clock().equals(clock)
                || !last.time().equals(time)) {
            hasChanged = false;
            published = new MembershipView(last == null ? 1 : last.version() + 1, members, clock, time, isConfirmed);
            out.publish(published);
        }
    }

    void publishIfChanged(WatchReport report, Outputs<Void> out) {
        if (!report.equals(publishedReport)) {
            publishedReport = report;
            out.publish(report);
        }
    }
}
