package io.murmur.cli.plan;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.KubernetesApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads the zones of pods from the Kubernetes API, with the service account of the pod that runs this command. The
/// zone of a pod is a label of its machine. The account needs the verb `get` on pods and on nodes.
final class KubernetesZones {

    private static final String ZONE_LABEL = "topology.kubernetes.io/zone";

    private final KubernetesApi api;
    private final Map<String, String> knownZones = new TreeMap<>();

    private KubernetesZones(KubernetesApi api) {
        this.api = api;
    }

    /// @param account the directory with the files `token`, `ca.crt` and `namespace`
    /// @throws CommandFailed if the command does not run in a pod with a service account
    static KubernetesZones of(Map<String, String> environment, Path account) throws CommandFailed {
        return new KubernetesZones(KubernetesApi.of(environment, account, "--zones-from-kubernetes"));
    }

    /// Returns the zone of a pod, or null if the pod does not exist or has no machine yet.
    ///
    /// @throws CommandFailed if the API fails, or the machine has no zone
    @Nullable
    String zoneOf(String pod) throws CommandFailed, InterruptedException {
        if (knownZones.containsKey(pod)) {
            return knownZones.get(pod);
        }
        try {
            String machine = api.get("/api/v1/namespaces/" + api.namespace() + "/pods/" + pod)
                    .path("spec")
                    .path("nodeName")
                    .asString("");
            if (machine.isEmpty()) {
                return null;
            }
            String zone = api.get("/api/v1/nodes/" + machine)
                    .path("metadata")
                    .path("labels")
                    .path(ZONE_LABEL)
                    .asString("");
            if (zone.isEmpty()) {
                throw new IOException("its machine " + machine + " has no label " + ZONE_LABEL);
            }
            knownZones.put(pod, zone);
            return zone;
        } catch (IOException | IllegalArgumentException failed) {
            throw unknownZone(pod, String.valueOf(failed.getMessage()));
        }
    }

    static CommandFailed unknownZone(String pod, String reason) {
        return new CommandFailed(ExitCode.FAILURE, "Kubernetes does not tell the zone of " + pod + ": " + reason);
    }
}
