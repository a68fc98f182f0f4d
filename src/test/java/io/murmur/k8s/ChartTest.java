package io.murmur.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1PodSecurityContext;
import io.kubernetes.client.openapi.models.V1SeccompProfile;
import io.murmur.cli.Main;
import io.murmur.cli.node.InProcessLauncher;
import io.murmur.config.settings.NodeSettings;
import io.murmur.testing.Full;
import io.murmur.watch.CertificateWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks what the chart renders for a Kubernetes namespace in which nothing exists yet.
@Execution(ExecutionMode.CONCURRENT)
final class ChartTest {

    private static final String NODES = "StatefulSet/murmur";
    private static final String PREPARE = "Job/murmur-prepare";
    private static final String SECRETS = "Job/murmur-create-secrets";
    private static final String SERVICE = "Service/murmur";
    private static final String CONFIG = "murmur.conf";
    private static final String NAME_LABEL = "app.kubernetes.io/name";
    private static final String AWKWARD_TEXT = "a \"b\" \\ ${HOME} {{ .Values }} #c: <d> & é\n--- // 'e'";
    /// The kinds of other projects, which the client library does not know.
    private static final Set<String> CUSTOM_KINDS = Set.of("ServiceMonitor", "PrometheusRule", "Certificate");
    private static final String EVERYTHING = """
        nodes: 5
        copies: 5
        cores: 500m
        image: {repository: "registry.example.com:5000/team/murmur", tag: "1.10", pullSecrets: [registry]}
        storage: {storageClass: fast}
        zones: {enabled: true}
        monitoring: {enabled: true, labels: {release: prometheus}}
        service: {type: LoadBalancer, annotations: {a: "true"}, loadBalancerSourceRanges: [203.0.113.0/24]}
        cpuLimits: {nodes: 2, jobs: 500m}
        backup:
          enabled: true
          timeZone: Europe/Berlin
          keepFor: 14d
          rehearsal: {enabled: true}
          temporary: {storageClass: fast}
          createArgs: [--require-existing]
          podLabels: {app.kubernetes.io/name: murmur}
          podAnnotations: {a: b}
        hooks: {podAnnotations: {a: b}}
        commonLabels: {cost: "42", team: common, release: common}
        networkPolicy: {enabled: true, clients: [{ipBlock: {cidr: 203.0.113.0/24}}], http: [{namespaceSelector: {}}]}
        nodeSelector: {pool: data}
        tolerations: [{key: data, operator: Exists}]
        priorityClassName: high
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 1, preference: {matchExpressions: [{key: ssd, operator: Exists}]}}
        podLabels: {team: a, app.kubernetes.io/name: other}
        podAnnotations: {a: b}
        extraEnv: [{name: LEVEL, value: "2"}]
        extraVolumes: [{name: more, emptyDir: {}}]
        extraVolumeMounts: [{name: more, mountPath: /more}]
        """;
    private static final String S3 = """
        backup:
          enabled: true
          s3: {url: "s3://backups/murmur", region: eu-west-1, endpoint: "https://s3.example.com", pathStyle: true,
               existingSecret: aws}
          encryptionSecret: key
          targetArgs: [--s3-authorities=/s3/ca.crt]
          serviceAccount: {annotations: {eks.amazonaws.com/role-arn: role}}
          extraEnv: [{name: AWS_PROFILE, value: backup}]
          extraVolumes: [{name: s3, configMap: {name: s3}}]
          extraVolumeMounts: [{name: s3, mountPath: /s3}]
        """;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void passesHelmsLinter() throws IOException {
        Helm.in(folder).lint();
    }

    @ParameterizedTest
    @ValueSource(strings = {EVERYTHING, S3, "{tls: {enabled: false}, auth: {enabled: false}, backup: {enabled: true}}"})
    void rendersValidObjectsAndCommands(String values) throws IOException {
        Release release = render(values);
        Manifests.strictly(release.documents().stream()
                .filter(document -> !CUSTOM_KINDS.contains(String.valueOf(document.get("kind"))))
                .toList());
        var program = new Main(new InProcessLauncher(), Map.of()).commandLine(Main.class);
        for (String id : release.workloads()) {
            for (V1Container container :
                    ContainerFiles.containersOf(release.pod(id).getSpec())) {
                var parsed = program.parseArgs(container.getArgs().toArray(String[]::new));
                assertEquals(List.of(), parsed.unmatched(), id);
            }
        }
    }

    /// The cluster domain does not occur in host names. The pod is one that does not exist at the installation.
    @Test
    void laterNodeAcceptsItsConfigurationAndCertificate() throws Exception {
        Release release =
                SecretsJob.install(Helm.in(folder).forRelease("shop").render("clusterDomain: example.org"), folder);
        ContainerFiles node = ContainerFiles.of(release, "StatefulSet/shop-murmur", "shop-murmur-7", folder);
        NodeSettings settings = node.settings(CONFIG);
        assertEquals(
                "shop-murmur-7=shop-murmur-7.shop-murmur-headless.prod.svc:7355",
                settings.place().address().toString());
        assertEquals(List.of(), CertificateWatch.validate(settings));
        assertEquals(
                release.data("Secret/shop-murmur-users").get("password"),
                settings.access().passwordOf("default"));
        assertEquals("on", node.effectiveValues().get("murmur.self-repair.enabled"));
        assertEquals("raft", node.effectiveValues().get("murmur.namespaces.default.protocol"));
    }

    @Test
    void jobsCanLogInButGetNoPrivateKey() throws Exception {
        Release release = SecretsJob.install(render(EVERYTHING), folder);
        List<String> jobs = release.workloads().stream()
                .filter(id -> !id.equals(NODES) && !id.equals(SECRETS) && !id.startsWith("Job/murmur-bind-"))
                .toList();
        assertEquals(9, jobs.size(), jobs::toString);
        for (String id : jobs) {
            ContainerFiles job = ContainerFiles.of(release, id, "job", folder);
            NodeSettings settings = job.settings(id.startsWith("Job/") ? CONFIG : "node.conf");
            assertEquals(
                    release.data("Secret/murmur-users").get("password"),
                    settings.access().passwordOf("default"));
            assertTrue(Files.exists(job.root().resolve("etc/murmur-tls/ca.crt")), id);
            assertFalse(Files.exists(job.root().resolve("etc/murmur-tls/tls.key")), id);
        }
    }

    @Test
    void selectorMatchesOnlyTheNodes() throws IOException {
        Release release = render(EVERYTHING);
        for (String id : release.workloads()) {
            assertEquals(
                    id.equals(NODES) ? "murmur" : null,
                    release.pod(id).getMetadata().getLabels().get(NAME_LABEL),
                    id);
        }
    }

    @Test
    @Full
    void twoReleasesShareNoObjectAndNoPod() throws IOException {
        Release other = Helm.in(folder).forRelease("shop").render(EVERYTHING);
        Set<String> shared = new TreeSet<>(other.objects().keySet());
        shared.retainAll(render(EVERYTHING).objects().keySet());
        assertEquals(Set.of(), shared);
        assertEquals(
                "shop-murmur",
                other.pod("StatefulSet/shop-murmur").getMetadata().getLabels().get(NAME_LABEL));
        assertEquals("shop-murmur", Release.text(other.object("Service/shop-murmur"), "spec", "selector", NAME_LABEL));
    }

    @Test
    void restartsNodesForSettingsButNotForTheirNumber() throws IOException {
        var pod = render("").pod(NODES);
        assertEquals(pod, render("{nodes: 5, backup: {enabled: true}}").pod(NODES));
        assertNotEquals(pod, render("extraConfig: murmur.redis.threads = 2").pod(NODES));
    }

    @Test
    void keepsTextAndYamlKeywordsAsTheyWereMeant() throws Exception {
        String extraConfig = "  # {{ not a template }}\n"
                + "murmur.access.users.app { rules = \"+@read\", password = %s }\n".formatted(json(AWKWARD_TEXT));
        Release release = render("""
            auth: {password: %s}
            extraConfig: %s
            selfRepair: {rebuildAfter: off}
            namespaces:
              'a."$b': {together: off, commit: two-phase, leaders: [eu-1a, murmur-2], size-max: 4294967296}
              cache: {protocol: active, read-repair: off, sloppy: on, write-quorum: 3, expendable: true}
              sessions: {protocol: active, conditions: best-effort}
              carts: {protocol: active, conditions: off}
            """.formatted(json(AWKWARD_TEXT), json(extraConfig)));
        release = SecretsJob.install(release, folder);
        assertEquals(extraConfig, release.data("ConfigMap/murmur-config").get("extra.conf"));
        ContainerFiles node = ContainerFiles.of(release, NODES, "murmur-0", folder);
        NodeSettings settings = node.settings(CONFIG);
        assertEquals(AWKWARD_TEXT, settings.access().passwordOf("default"));
        assertEquals(AWKWARD_TEXT, settings.access().passwordOf("app"));
        Map<String, String> values = node.effectiveValues();
        assertEquals("off", values.get("murmur.self-repair.rebuild-after"));
        assertEquals("off", values.get("murmur.namespaces.\"a.\\\"$b\".together"));
        assertEquals("4294967296", values.get("murmur.namespaces.\"a.\\\"$b\".size-max"));
        assertEquals("on", values.get("murmur.namespaces.cache.expendable"));
        assertEquals("best-effort", values.get("murmur.namespaces.sessions.conditions"));
        assertEquals("off", values.get("murmur.namespaces.carts.conditions"));
    }

    @Test
    void usesExistingSecretsInsteadOfCreatingAny() throws Exception {
        Release own = SecretsJob.install(
                Helm.in(folder).forRelease("own").render("{fullnameOverride: own, monitoring: {enabled: true}}"),
                folder);
        Release release = render("""
            auth: {existingSecret: own-users, passwordKey: password}
            tls: {existingSecret: own-tls}
            monitoring: {enabled: true, existingSecret: own-metrics}
            """);
        assertEquals(List.of(), release.ids("Secret"));
        assertFalse(release.ids("Job").contains(SECRETS));
        var access = ContainerFiles.of(release.withSecretsOf(own), NODES, "murmur-0", folder)
                .settings(CONFIG)
                .access();
        assertEquals(own.data("Secret/own-users").get("password"), access.passwordOf("default"));
        assertEquals(own.data("Secret/own-metrics").get("password"), access.passwordOf("metrics"));
    }

    @Test
    void leavesTheCertificateToCertManager() throws IOException {
        Release release =
                render("tls: {extraNames: [db.example.org], certManager: {enabled: true, issuerRef: {name: ca}}}");
        assertEquals(List.of("secrets", "--name=murmur", "--users"), release.arguments(SECRETS));
        String certificate = release.object("Certificate/murmur").get("spec").toString();
        for (String part : List.of("murmur-tls", "*.murmur-headless.prod.svc", "db.example.org", "client auth")) {
            assertTrue(certificate.contains(json(part)), certificate);
        }
        assertEquals(List.of("pre-upgrade"), release.hookEvents(PREPARE), "the secret does not exist before that");
    }

    /// Helm runs hooks in the order of their weights, and a job has the weight 0.
    @Test
    void createsEverythingThatTheFirstJobNeedsBeforeIt() throws IOException {
        Release release = render("monitoring: {enabled: true}");
        Release earlier = new Release(release.documents().stream()
                .filter(document -> document.toString().contains("helm.sh/hook-weight=-")
                        || document.toString().contains("name=murmur-prepare,"))
                .toList());
        ContainerFiles.of(earlier.withSecretsOf(SecretsJob.install(release, folder)), PREPARE, "job", folder);
        assertTrue(earlier.ids("Job").contains(SECRETS));
        for (String id : earlier.objects().keySet()) {
            assertTrue(earlier.hookEvents(id).containsAll(List.of("pre-install", "pre-upgrade")), id);
        }
        assertEquals(release.data("ConfigMap/murmur-config"), release.data("ConfigMap/murmur-next-config"));
    }

    @Test
    void followsChangeFeeds() throws IOException {
        Release release = render("{backup: {enabled: true, follow: true}, namespaces: {default: {changes: 24h}}}");
        String pod = Release.field(release.object("Deployment/murmur-backup-follow"), "spec", "template", "spec")
                .toString();

        assertTrue(
                pod.contains("\"restartPolicy\":\"Always\"")
                        && pod.contains("[\"backup\",\"follow\",\"/backup/murmur\""),
                pod);
    }

    @Test
    void letsNodesLeaveBeforeARollback() throws IOException {
        Release release = render("nodes: 4");
        String job = "Job/murmur-prepare-rollback";
        assertEquals(List.of("pre-rollback"), release.hookEvents(job));
        assertTrue(release.hookEvents("ConfigMap/murmur-next-config").contains("pre-rollback"));
        assertTrue(release.arguments(job)
                .containsAll(
                        List.of("--before-rollout", "--keep-unlisted", "--nodes=murmur-0,murmur-1,murmur-2,murmur-3")));
        assertFalse(release.arguments(PREPARE).contains("--keep-unlisted"));
        for (String id : release.ids("Job")) {
            assertEquals(id.endsWith("-rollback"), release.arguments(id).contains("--keep-protections"), id);
        }
    }

    @Test
    void backsUpToS3WithItsOwnAccountAndNoVolume() throws IOException {
        Release release = render(S3);
        assertEquals(List.of(), release.ids("PersistentVolumeClaim"));
        assertTrue(release.object("ServiceAccount/murmur-backup").toString().contains("role-arn"));
        for (String id : release.ids("CronJob")) {
            var pod = release.pod(id).getSpec();
            assertEquals("murmur-backup", pod.getServiceAccountName());
            for (V1Container container : ContainerFiles.containersOf(pod)) {
                assertTrue(container.getArgs().toString().contains("s3://backups/murmur"), id);
                assertTrue(container.getArgs().contains("--key-file=/etc/murmur-backup/backup.key"), id);
                assertEquals(
                        "aws", container.getEnvFrom().getFirst().getSecretRef().getName());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        replicas: 5                                        | replicas
        nodes: 2                                           | nodes
        copies: 5                                          | nodes must be at least that
        copies: 1                                          | at least 3
        {nodes: 1, copies: 5}                              | has one copy
        {nodes: 1, zones: {enabled: true}}                 | zones.enabled needs
        {nodes: 1, namespaces: {a: {read-quorum: 2}}}      | must be 1 or majority
        commonLabels: {app.kubernetes.io/name: a}          | sets that label itself
        commonLabels: {team: a b}                          | team
        sidecars: [{name: murmur, image: a}]               | already has a container
        sidecars: [{name: agent}]                          | image
        networkPolicy: {clients: [{app: shop}]}            | clients
        networkPolicy: {http: [{podSelector: {app: a}}]}   | podSelector
        memory: 2GB                                        | such as 2Gi
        memory: 512                                        | such as 2Gi
        storage: {size: 1Gi}                               | at least 2Gi
        backup: {memory: 1Mi}                              | at least 256Mi
        selfRepair: {rebuildAfter: 30}                     | with one unit
        selfRepair: {replaceAfter: "off"}                  | with one unit
        extraEnv: [{name: A, value: 5}]                    | want string
        namespaces: {Default: {protocol: active}}          | Write namespaces.default
        auth: {password: "secret\\n"}                      | line break
        tls: {certManager: {issuerRef: {name: ca}}}        | without tls.certManager.enabled
        memory: 256Mi                                      | at least 512Mi
        image: {repository: "example.com/murmur:1"}        | Set image.tag
        namespaces: {cache: {protocol: fast}}              | protocol
        namespaces: {cache: {sizeMax: 1 GiB}}              | sizeMax
        namespaces: {"a:b": {}}                            | a:b
        cores: 500                                         | Did you mean 500m?
        backup: {rehearsal: {schedule: "0 25 * * *"}}      | backup.rehearsal.schedule is
        backup: {keepFor: 2 weeks}                         | keepFor
        backup: {temporary: {size: 1Mi}}                   | backup.temporary.size is 1Mi
        backup: {schedule: nightly}                        | needs five fields
        backup: {schedule: "2 30 * * *"}                   | hour must be from 0 to 23
        backup: {schedule: "*/0 * * * *"}                  | minute must be from 0 to 59
        backup: {schedule: "0 0 * * fri-mon"}              | day of the week runs backward
        backup: {schedule: "0 0 31 feb,4-6/2 *"}           | never comes
        monitoring: {interval: 30s1m}                      | interval
        tls: {certManager: {duration: 720h}}               | below the duration of 720h
        backup: {s3: {region: eu-west-1}}                  | need backup.s3.url
        auth: {password: a, existingSecret: b}             | auth.password has no effect
        tls: {certManager: {enabled: true}}                | needs issuerRef.name
        fullnameOverride: 1.store                          | must start with a letter
        tls: {certManager: {duration: 12m}}                | must be at least 1h
        tls: {certManager: {renewBefore: 1m}}              | must be at least 5m
        tls: {certManager: {duration: 90d}}                | such as 2160h
        backup: {schedule: "*/90 * * * *"}                 | step of its minute must be at most 60
        backup: {schedule: "0 22-4 * * *"}                 | hour runs backward
        backup: {schedule: "@every 1d"}                    | @every 24h
        backup: {schedule: "CRON_TZ=UTC 0 2 * * *"}        | Set backup.timeZone
        image: {repository: Murmur}                        | in lower case
        image: {repository: ghcr.io/MyOrg/murmur}          | in lower case
        image: {repository: "https://example.com/murmur"}  | without https://
        image: {tag: 20250101}                             | --set-string
        cores: 500M                                        | such as 2, 0.5 or 500m
        cores: 0                                           | such as 2, 0.5 or 500m
        selfRepair: {rebuildAfter: 1h30m}                  | with one unit
        cpuLimits: {nodes: 500m}                           | at least 1
        service: {ports: [redis]}                          | must contain single
        service: {loadBalancerSourceRanges: [10.0.0.0/8]}  | needs service.type
        service: {externalTrafficPolicy: Local}            | needs service.type
        tls: {trustBundle: {secret: a, configMap: b}}      | only one of
        links: {regions: {west: "rediss://west:6379"}}     | needs links.secret
        """)
    @Full
    void refusesWrongValues(String values, String reason) throws IOException {
        String refusal = Helm.in(folder).refusal(values);
        assertTrue(refusal.contains(reason), refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        backup: {s3: {url: "s3://backups/murmur"}}              | No backups are written to s3://backups/murmur
        monitoring: {existingSecret: own}                       | has no effect without monitoring.enabled
        {service: {type: LoadBalancer}, auth: {enabled: false}} | delete all data from outside Kubernetes
        service: {type: LoadBalancer}                           | omits the administrative port 7380
        nodes: 1                                                | only copy
        networkPolicy: {http: [{podSelector: {}}]}              | has no effect without networkPolicy.enabled
        {networkPolicy: &on {enabled: true}, monitoring: *on}   | networkPolicy.http
        global: {storageClass: fast}                            | set ignoreGlobalValues
        """)
    @Full
    void warnsAboutValues(String values, String warning) throws IOException {
        String warnings = render(values).warnings();
        assertTrue(warnings.contains(warning), warnings);
    }

    @Test
    void givesEmptyKeysTheirDefaults() throws IOException {
        Release release = render("""
            podAnnotations:
            tolerations:
            memory:
            backup:
            namespaces:
            tls: {extraNames: null, certManager: null, enabled: null}
            hooks: {podAnnotations: null}
            """);
        assertEquals(render(""), release);
        assertEquals("", release.warnings());
    }

    @Test
    @Full
    void usesGlobalValuesUnlessItsOwnSayOtherwise() throws IOException {
        String global =
                "global: {storageClass: fast, imageRegistry: a.example.com, imagePullSecrets: [a, {name: b}]}\n";
        Release release = render(global + "backup: {enabled: true}");
        assertEquals("fast", release.storageClass());
        assertEquals(
                "fast",
                Release.text(release.object("PersistentVolumeClaim/murmur-online-backup"), "spec", "storageClassName"));
        for (String id : release.workloads()) {
            assertTrue(release.image(id).startsWith("a.example.com/murmur:"), id);
            assertEquals(2, release.pod(id).getSpec().getImagePullSecrets().size(), id);
        }
        Release own = render(global + "storage: {storageClass: own}\nimage: {repository: b.example.com/murmur}");
        assertEquals("own", own.storageClass());
        assertTrue(own.image(NODES).startsWith("b.example.com/murmur:"));
        assertEquals(render(""), render(global + "ignoreGlobalValues: true"));
    }

    @Test
    @Full
    void acceptsARegistryWithASchemeAndTheUnitMin() throws IOException {
        Release release =
                render("{global: {imageRegistry: 'https://a.example.com/ '}, selfRepair: {rebuildAfter: 9min}}");
        assertTrue(release.image(NODES).startsWith("a.example.com/murmur:"));
        assertTrue(release.data("ConfigMap/murmur-config").toString().contains("9min"));
    }

    @Test
    void publishesTheAdministrativePortOnlyOnRequest() throws IOException {
        Release release = render(EVERYTHING);
        assertEquals(List.of(7379, 6379, 26379), release.ports(SERVICE));
        assertEquals("203.0.113.0/24", Release.text(release.object(SERVICE), "spec", "loadBalancerSourceRanges"));
        assertEquals(
                List.of(6379, 7380),
                render("service: {type: NodePort, ports: [single, http]}").ports(SERVICE));
    }

    @Test
    @Full
    void satisfiesQuotasAndOpenShiftInEveryPod() throws IOException {
        Release release = render(EVERYTHING + "podSecurityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}");
        for (String id : release.workloads()) {
            var pod = release.pod(id).getSpec();
            var context = new V1PodSecurityContext().runAsNonRoot(true).fsGroupChangePolicy("OnRootMismatch");
            assertEquals(
                    context.seccompProfile(new V1SeccompProfile().type("RuntimeDefault")),
                    pod.getSecurityContext(),
                    id);
            for (V1Container container : ContainerFiles.containersOf(pod)) {
                assertEquals(
                        Set.of("cpu", "memory"),
                        container.getResources().getRequests().keySet(),
                        id);
                assertEquals(
                        Set.of("cpu", "memory"),
                        container.getResources().getLimits().keySet(),
                        id);
            }
        }
    }

    @Test
    @Full
    void leavesRoomForACommandBesideASmallNode() throws Exception {
        Release release = render("{memory: 512Mi, auth: {enabled: false}, tls: {enabled: false}}");
        var resources = release.pod(NODES).getSpec().getContainers().getFirst().getResources();
        assertEquals("608Mi", resources.getLimits().get("memory").toSuffixedString());
        assertEquals(
                "512Mi",
                ContainerFiles.of(release, NODES, "murmur-0", folder)
                        .effectiveValues()
                        .get("murmur.node.memory"));
    }

    @Test
    void trustsASeparateBundle() throws IOException {
        Release release = render("{tls: {trustBundle: {configMap: roots, key: all.pem}}, monitoring: {enabled: true}}");
        List<Map<String, Object>> documents =
                new ArrayList<>(SecretsJob.install(release, folder).documents());
        documents.addAll(Manifests.documents("{kind: ConfigMap, metadata: {name: roots}, data: {all.pem: both}}"));
        for (String id : List.of(NODES, PREPARE)) {
            Path files = ContainerFiles.of(new Release(documents), id, "murmur-0", folder)
                    .root()
                    .resolve("etc/murmur-tls");
            assertEquals("both", Files.readString(files.resolve("ca.crt")), id);
            assertEquals(id.equals(NODES), Files.exists(files.resolve("tls.key")), id);
        }
        String monitor = release.object("ServiceMonitor/murmur").toString();
        assertTrue(monitor.contains("{\"configMap\":{\"name\":\"roots\",\"key\":\"all.pem\"}}"), monitor);
    }

    @Test
    void needsAnImage() throws IOException {
        String values = Files.readString(Helm.CHART.resolve("values.yaml"));
        assertTrue(Helm.in(folder).refusal(values).contains("no public image"));
    }

    @Test
    void configuresLinksWithoutShowingTheirPassword() throws IOException {
        Release release = render("links: {secret: shared, regions: {west: 'rediss://west.example.com:6379'}}");
        String settings =
                String.join("\n", release.data("ConfigMap/murmur-config").values());
        assertTrue(settings.contains("\"west=rediss://west.example.com:6379\""), settings);
        assertTrue(settings.contains("links { user = link, password = ${LINK_PASSWORD} }"), settings);
        assertTrue(
                release.object("StatefulSet/murmur").toString().contains("{\"name\":\"shared\",\"key\":\"password\"}"));
    }

    @Test
    void refusesAnUnknownTimeZone() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/share/zoneinfo/Europe/Berlin")), "Helm needs the tz database for this");
        assertTrue(Helm.in(folder).refusal("backup: {timeZone: Europe/Munich}").contains("from the tz database"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{cores: 128000m, backup: {schedule: '@every 1h30m', timeZone: Etc/UTC}}",
                "{cores: 0.5, backup: {schedule: '08,5/10 0-23/6 31 Feb/2 ?', timeZone: Africa/Abidjan}}",
                "{cores: 64, backup: {schedule: '0 0 30 2 SUN-tue'}}",
                "{tls: {certManager: {duration: 1h, renewBefore: 5m}}, backup: {schedule: '*/60 22-23,0-4 * * */7'}}",
                "image: {repository: 'Registry:5000/my_team/murmur', tag: '20250101'}"
            })
    @Full
    void acceptsUnusualValues(String values) throws IOException {
        render(values);
    }

    @Test
    void acceptsTheValuesOfThePage() throws IOException {
        String page = Files.readString(Path.of("k8s/README.md"));
        List<String> examples = matches("(?ms)^```yaml\\n(.*?)^```$", page);
        assertFalse(examples.isEmpty());
        for (String example : examples) {
            render(example);
        }
        List<String> options = new ArrayList<>();
        matches("--set (\\S+=[^\\s`]+)", page).forEach(value -> options.add("--set=" + value));
        Helm.in(folder).with(options).render("");
    }

    @Test
    void singleNodeFormsAClusterByItself() throws Exception {
        Release release = SecretsJob.install(render("{nodes: 1, backup: {enabled: true}}"), folder);
        ContainerFiles node = ContainerFiles.of(release, NODES, "murmur-0", folder);
        assertEquals(List.of(), CertificateWatch.validate(node.settings(CONFIG)));
        assertEquals("1", node.effectiveValues().get("murmur.cluster.replicas"));
        assertTrue(release.arguments(PREPARE).containsAll(List.of("--nodes=murmur-0", "--replicas=1")));
        assertFalse(release.toString().contains("murmur-1.murmur-headless"));
    }

    @Test
    void putsCommonLabelsOnEveryObjectAndPod() throws IOException {
        Release release = render(EVERYTHING);
        release.objects()
                .forEach((id, object) -> assertEquals("42", Release.text(object, "metadata", "labels", "cost"), id));
        for (String id : release.workloads()) {
            Map<String, String> labels = release.pod(id).getMetadata().getLabels();
            assertEquals(id.equals(NODES) ? "a" : "common", labels.get("team"), id);
            assertEquals("42", labels.get("cost"), id);
        }
        assertEquals(
                "prometheus", Release.text(release.object("ServiceMonitor/murmur"), "metadata", "labels", "release"));
        assertNotEquals(
                release.ids("Job"),
                render(EVERYTHING.replace("cost:", "price:")).ids("Job"),
                "a job cannot be changed");
    }

    /// A job with a sidecar would never complete.
    @Test
    @Full
    void addsSidecarsOnlyToTheNodes() throws IOException {
        Release release = render("{sidecars: [{name: agent, image: agent}], backup: {enabled: true}}");
        for (String id : release.workloads()) {
            List<String> names = release.pod(id).getSpec().getContainers().stream()
                    .map(V1Container::getName)
                    .toList();
            assertEquals(id.equals(NODES) ? 1 : -1, names.indexOf("agent"), id);
        }
        assertEquals(
                "murmur",
                release.pod(NODES).getMetadata().getAnnotations().get("kubectl.kubernetes.io/default-container"));
    }

    private Release render(String values) throws IOException {
        return Helm.in(folder).render(values);
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static String json(String text) {
        return new Gson().toJson(text);
    }
}
