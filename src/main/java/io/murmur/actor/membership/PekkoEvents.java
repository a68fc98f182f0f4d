package io.murmur.actor.membership;

import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.membership.MemberStage;
import io.murmur.cluster.membership.MembershipInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;

/// Translates the events of Pekko Cluster into inputs of the membership. Not thread-safe.
///
/// A process names its boot number in a Pekko role. An address would not do, because Pekko Cluster may still list the
/// previous process of a node there.
public final class PekkoEvents {

    private static final String ROLE_PREFIX = "boot-";
    private static final Pattern ROLE = Pattern.compile(ROLE_PREFIX + "[0-9a-f]{16}");

    private final long ownBoot;
    private final Set<Long> unreachable = new TreeSet<>();

    /// The boot numbers of the processes for which Pekko Cluster waits.
    private final Map<UniqueAddress, Long> listed = new HashMap<>();

    PekkoEvents(long ownBoot) {
        this.ownBoot = ownBoot;
    }

    public static String roleOf(long boot) {
        return ROLE_PREFIX + HexFormat.of().toHexDigits(boot);
    }

    List<MembershipInput> translate(ClusterEvent.ClusterDomainEvent event) {
        Member member = switch (event) {
            case ClusterEvent.MemberEvent changed -> changed.member();
            case ClusterEvent.ReachabilityEvent changed -> changed.member();
            default -> null;
        };
        if (member == null) {
            return List.of();
        }
        List<MembershipInput> inputs = new ArrayList<>();
        long boot = bootOf(member);
        listed.compute(member.uniqueAddress(), (_, _) -> isAwaited(member) ? boot : null);
        inputs.add(new MembershipInput.ProcessesListed(List.copyOf(listed.values())));
        if (boot == Contact.NO_BOOT) {
            return List.copyOf(inputs);
        }
        boolean isRemoved = event instanceof ClusterEvent.MemberRemoved;
        if (event instanceof ClusterEvent.UnreachableMember) {
            unreachable.add(boot);
        } else if (event instanceof ClusterEvent.ReachableMember || isRemoved) {
            unreachable.remove(boot);
        }
        inputs.add(new MembershipInput.StageChanged(boot, stageOf(member.status(), boot)));
        if (boot == ownBoot) {
            inputs.add(new MembershipInput.TransportChanged(!isRemoved));
        }
        return List.copyOf(inputs);
    }

    /// Returns whether Pekko Cluster makes no progress while this process is unreachable.
    public static boolean isAwaited(Member member) {
        return !List.of(MemberStatus.exiting(), MemberStatus.down(), MemberStatus.removed())
                .contains(member.status());
    }

    private MemberStage stageOf(MemberStatus status, long boot) {
        if (status.equals(MemberStatus.leaving()) || status.equals(MemberStatus.exiting())) {
            return MemberStage.LEAVING;
        }
        return status.equals(MemberStatus.up()) && !unreachable.contains(boot) ? MemberStage.UP : MemberStage.OUTSIDE;
    }

    /// Returns [Contact#NO_BOOT] for a process of an earlier release.
    public static long bootOf(Member member) {
        return member.getRoles().stream()
                .filter(ROLE.asMatchPredicate())
                .mapToLong(role -> HexFormat.fromHexDigitsToLong(role.substring(ROLE_PREFIX.length())))
                .findFirst()
                .orElse(Contact.NO_BOOT);
    }
}
