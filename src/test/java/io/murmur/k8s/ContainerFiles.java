package io.murmur.k8s;

import com.typesafe.config.Config;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1EnvVarSource;
import io.kubernetes.client.openapi.models.V1KeyToPath;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.kubernetes.client.openapi.models.V1VolumeProjection;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigurationFile;
import io.murmur.config.settings.NodeSettings;
import java.io.IOException;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files and variables that Kubernetes would give a container, with the files below a directory of the test.
record ContainerFiles(Path root, Map<String, String> environment) {

    /// Provides the files and variables of a workload's first container.
    ///
    /// @param podName the name of the pod, which runs in the Kubernetes namespace `prod`
    static ContainerFiles of(Release release, String id, String podName, Path folder) throws IOException {
        Path root = Files.createTempDirectory(folder, "container");
        V1PodSpec pod = release.pod(id).getSpec();
        V1Container container = containersOf(pod).getFirst();
        for (V1VolumeMount mount : orEmpty(container.getVolumeMounts())) {
            Path directory = Files.createDirectories(Path.of(root + mount.getMountPath()));
            for (var file : filesOf(release, pod, mount.getName()).entrySet()) {
                Files.writeString(
                        directory.resolve(file.getKey()), file.getValue().replace("\"/etc/", "\"" + root + "/etc/"));
            }
        }
        Map<String, String> environment = new TreeMap<>();
        orEmpty(container.getEnv())
                .forEach(variable ->
                        environment.put(variable.getName(), valueOf(variable, release, container, podName)));
        return new ContainerFiles(root, environment);
    }

    /// Returns the containers in the order in which they run.
    static List<V1Container> containersOf(V1PodSpec pod) {
        List<V1Container> first = Objects.requireNonNullElse(pod.getInitContainers(), List.of());
        return Stream.concat(first.stream(), pod.getContainers().stream()).toList();
    }

    NodeSettings settings(String file) throws BadSettings {
        return NodeSettings.load(root.resolve("etc/murmur").resolve(file), environment);
    }

    /// Returns the effective value of every key, with the paths that the container would see.
    Map<String, String> effectiveValues() throws BadSettings {
        Config config = ConfigurationFile.load(root.resolve("etc/murmur/murmur.conf"), environment)
                .config();
        Map<String, String> values = new TreeMap<>();
        config.entrySet()
                .forEach(entry -> values.put(
                        entry.getKey(),
                        String.valueOf(entry.getValue().unwrapped()).replace(root.toString(), "")));
        return values;
    }

    private static Map<String, String> filesOf(Release release, V1PodSpec pod, String volumeName) {
        V1Volume volume = pod.getVolumes().stream()
                .filter(each -> each.getName().equals(volumeName))
                .findFirst()
                .orElseGet(V1Volume::new);
        if (volume.getConfigMap() != null) {
            return release.data("ConfigMap/" + volume.getConfigMap().getName());
        } else if (volume.getProjected() != null) {
            Map<String, String> files = new TreeMap<>();
            volume.getProjected().getSources().forEach(source -> files.putAll(filesOf(release, source)));
            return Collections.unmodifiableMap(files);
        } else if (volume.getSecret() == null) {
            return Map.of();
        }
        Map<String, String> files = release.data("Secret/" + volume.getSecret().getSecretName());
        List<V1KeyToPath> items = volume.getSecret().getItems();
        if (items != null && !items.isEmpty()) {
            files.keySet().retainAll(items.stream().map(V1KeyToPath::getKey).toList());
        }
        return Collections.unmodifiableMap(files);
    }

    private static Map<String, String> filesOf(Release release, V1VolumeProjection source) {
        var secret = source.getSecret();
        var map = source.getConfigMap();
        Map<String, String> data =
                release.data(secret == null ? "ConfigMap/" + map.getName() : "Secret/" + secret.getName());
        Map<String, String> files = new TreeMap<>();
        for (V1KeyToPath item : secret == null ? map.getItems() : secret.getItems()) {
            files.put(item.getPath(), Objects.requireNonNull(data.get(item.getKey()), item.getKey()));
        }
        return files;
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return Objects.requireNonNullElse(list, List.of());
    }

    private static String valueOf(V1EnvVar variable, Release release, V1Container container, String podName) {
        V1EnvVarSource source = variable.getValueFrom();
        if (source == null) {
            return Objects.requireNonNull(variable.getValue());
        } else if (source.getFieldRef() != null) {
            return source.getFieldRef().getFieldPath().equals("metadata.name") ? podName : "prod";
        } else if (source.getSecretKeyRef() != null) {
            var reference = source.getSecretKeyRef();
            return Objects.requireNonNull(
                    release.data("Secret/" + reference.getName()).get(reference.getKey()));
        }
        var resources = container.getResources();
        var quantity = source.getResourceFieldRef().getResource().equals("limits.memory")
                ? resources.getLimits().get("memory")
                : resources.getRequests().get("cpu");
        return Objects.requireNonNull(quantity)
                .getNumber()
                .setScale(0, RoundingMode.UP)
                .toPlainString();
    }
}
