package io.murmur.report;

import io.murmur.cluster.bootstrap.heartbeat.Suspicion;
import io.murmur.cluster.membership.MemberStage;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.membership.WatchReport;
import io.murmur.server.http.status.FailureDetection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/// Describes the failure detector for `/status`.
final class DetectionReport {

    private static final double MILLIS_PER_SECOND = 1e3;

    private DetectionReport() {}

    static FailureDetection of(MembershipView view, WatchReport report) {
        List<FailureDetection.Suspicion> suspicions = new ArrayList<>();
        for (WatchReport.Observed observed : report.suspicions()) {
            Suspicion suspicion = observed.suspicion();
            MemberView observer = view.member(observed.observer());
            MemberView suspect = view.member(suspicion.suspect());
            if (observer != null && suspect != null && suspect.stage() != MemberStage.LEAVING) {
                suspicions.add(new FailureDetection.Suspicion(
                        observer.name(),
                        suspect.name(),
                        suspicion.phi(),
                        suspicion.isUnreachable(),
                        suspicion.isRefuted()));
            }
        }
        suspicions.sort(Comparator.comparing(FailureDetection.Suspicion::suspect)
                .thenComparing(FailureDetection.Suspicion::observer));
        return new FailureDetection(
                names(view, member -> report.watched().contains(member.node())),
                names(view, member -> member.stage() == MemberStage.LEAVING),
                suspicions,
                report.ownDelayMillis() / MILLIS_PER_SECOND);
    }

    private static List<String> names(MembershipView view, Predicate<MemberView> filter) {
        return view.members().stream().filter(filter).map(MemberView::name).toList();
    }
}
