package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1NetworkPolicySpec;
import io.kubernetes.client.util.labels.LabelSelector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Evaluates the chart's NetworkPolicy for pods in the Kubernetes namespace of the release.
@Execution(ExecutionMode.CONCURRENT)
final class ChartNetworkPolicyTest {

    private static final Set<Integer> REDIS_PORTS = Set.of(7378, 7379, 26379);
    private static final String RESTRICTED = """
        backup: {enabled: true}
        networkPolicy:
          enabled: true
          clients: [{podSelector: {matchLabels: {app: shop}}}]
          http: [{podSelector: {matchLabels: {app: prometheus}}}]
        """;

    @TempDir
    private Path folder = Path.of("");

    /// Otherwise an upgrade would cut off existing clients.
    @Test
    void isOffByDefault() throws IOException {
        assertEquals(List.of(), Helm.in(folder).render("").ids("NetworkPolicy"));
    }

    @Test
    void opensOnlyTheRedisPortsWithoutAListOfClients() throws IOException {
        assertEquals(REDIS_PORTS, openPorts(Helm.in(folder).render("networkPolicy: {enabled: true}"), Map.of()));
    }

    @Test
    void admitsOnlyTheListedPodsAndThoseOfTheChart() throws IOException {
        Release release = Helm.in(folder).render(RESTRICTED);
        assertEquals(REDIS_PORTS, openPorts(release, Map.of("app", "shop")));
        assertEquals(Set.of(7380), openPorts(release, Map.of("app", "prometheus")));
        assertEquals(Set.of(), openPorts(release, Map.of("app.kubernetes.io/instance", "murmur")));
        for (String id : release.workloads()) {
            Map<String, String> labels = release.pod(id).getMetadata().getLabels();
            boolean isNode = id.startsWith("StatefulSet/");
            assertEquals(isNode, selects(policy(release).getPodSelector(), labels), id);
            // A rehearsal must not touch the cluster.
            Set<Integer> jobPorts = id.endsWith("-rehearsal") ? Set.of() : Set.of(7378, 7379, 7380);
            assertEquals(isNode ? Set.of(7355, 7356, 7378, 7379, 7380) : jobPorts, openPorts(release, labels), id);
        }
    }

    @Test
    void warnsUnlessTheLoadBalancerKeepsTheAddressesOfClients() throws IOException {
        Release hidden = Helm.in(folder).render(RESTRICTED + "service: {type: LoadBalancer}");
        assertTrue(hidden.warnings().contains("service.externalTrafficPolicy=Local"), hidden.warnings());
        Release kept =
                Helm.in(folder).render(RESTRICTED + "service: {type: LoadBalancer, externalTrafficPolicy: Local}");
        assertFalse(kept.warnings().contains("externalTrafficPolicy"), kept.warnings());
        assertEquals("Local", Release.text(kept.object("Service/murmur"), "spec", "externalTrafficPolicy"));
    }

    private static Set<Integer> openPorts(Release release, Map<String, String> labels) {
        return policy(release).getIngress().stream()
                .filter(rule -> rule.getFrom().isEmpty()
                        || rule.getFrom().stream().anyMatch(peer -> selects(peer.getPodSelector(), labels)))
                .flatMap(rule -> rule.getPorts().stream())
                .map(port -> port.getPort().getIntValue())
                .collect(Collectors.toSet());
    }

    private static boolean selects(V1LabelSelector selector, Map<String, String> labels) {
        return LabelSelector.parse(selector).test(labels);
    }

    private static V1NetworkPolicySpec policy(Release release) {
        return JSON.getGson()
                .fromJson(release.object("NetworkPolicy/murmur"), V1NetworkPolicy.class)
                .getSpec();
    }
}
