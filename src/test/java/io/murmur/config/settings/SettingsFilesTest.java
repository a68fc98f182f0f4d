package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.BadSettings;
import io.murmur.load.target.MurmurFleet;
import io.murmur.transport.tls.TlsMode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests configuration from files, includes and environment variables. Also checks the configurations for Kubernetes,
/// for the load tests, and in the directory `config`.
final class SettingsFilesTest {

    private static final int NODES = 3;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void readsKubernetesConfiguration() throws Exception {
        NodeSettings settings = NodeSettings.load(
                kubernetes(),
                Map.of(
                        "MURMUR_NODE_NAME",
                        "murmur-2",
                        "POD_NAMESPACE",
                        "prod",
                        "MURMUR_HEAP",
                        "1g",
                        "MURMUR_SOURCE_PASSWORD",
                        "secret",
                        "HOSTNAME",
                        "murmur-2"));
        assertEquals(
                "murmur-2=murmur-2.murmur-headless.prod.svc:7355",
                settings.place().address().toString());
        assertEquals("0.0.0.0", settings.place().bindHost());
        assertEquals("0.0.0.0", settings.redis().bindHost());
        assertEquals(Path.of("/data"), settings.place().data());
        assertEquals(
                List.of("murmur-0", "murmur-1", "murmur-2"),
                settings.cluster().terms().nodes());
        assertEquals(List.of(), settings.warnings());
        assertEquals(TlsMode.REQUIRED, settings.tls().clients());
        assertEquals(TlsMode.REQUIRED, settings.tls().nodes());
        assertEquals(1, settings.access().users().size());
    }

    /// Puts the files of the Kubernetes base and the file of the secret into this test's directory.
    private Path kubernetes() throws IOException {
        for (String name : List.of("murmur.conf", "memory.conf", "security.conf")) {
            String text = Files.readString(Path.of("k8s/base", name));
            Files.writeString(folder.resolve(name), text.replace("/etc/murmur-users", folder.toString()));
        }
        Files.writeString(folder.resolve("users.conf"), "murmur.access.users.default.password = secret\n");
        return folder.resolve("murmur.conf");
    }

    @Test
    void requiresNameOfPod() throws Exception {
        Path file = kubernetes();
        BadSettings bad =
                assertThrows(BadSettings.class, () -> NodeSettings.load(file, Map.of("POD_NAMESPACE", "prod")));
        assertTrue(bad.getMessage().contains("${MURMUR_NODE_NAME} has no value"), bad.getMessage());
    }

    @Test
    void readsLoadTestConfigurations() throws Exception {
        try (MurmurFleet fleet = new MurmurFleet(Path.of("bin/murmur"), folder, Map.of())) {
            for (int node = 0; node < NODES; node++) {
                NodeSettings settings = NodeSettings.load(folder.resolve("murmur-" + node + ".conf"), Map.of());
                assertEquals("murmur-" + node, settings.place().name());
                assertEquals(fleet.address(node).getPort(), settings.place().redisPort());
                assertEquals(NODES, settings.cluster().terms().replicas());
            }
        }
    }

    @Test
    void acceptsEveryProfile() throws Exception {
        List<Path> profiles = profiles();
        assertTrue(profiles.size() >= 2, profiles::toString);
        for (Path profile : profiles) {
            Path file = write("node.conf", """
                include required(file("%s"))
                murmur.node { name = a, data = "%s" }
                murmur.cluster.nodes = ["a=10.0.0.1:7355", "b=10.0.0.2:7355", "c=10.0.0.3:7355"]
                """.formatted(profile.toAbsolutePath(), folder));
            assertEquals(List.of(), NodeSettings.load(file, Map.of()).warnings(), profile::toString);
        }
    }

    private static List<Path> profiles() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("config"))) {
            return files.filter(file -> file.toString().endsWith(".conf"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void environmentOverridesFile() throws Exception {
        Path file = good("murmur.ports.redis = 7000\nmurmur.namespaces.web-pages { read-quorum = 3 }");
        NodeSettings settings = NodeSettings.load(
                file,
                Map.of(
                        "MURMUR_PORTS_REDIS", "7001",
                        "MURMUR_REDIS_STALL_TIMEOUT", "7 s",
                        "MURMUR_CLUSTER_NODES", "a=h1:7355, b=h2:7355,",
                        "MURMUR_CLUSTER_REPLICAS", "2",
                        "MURMUR_NAMESPACES_WEB_PAGES_READ_OWNERS", "1",
                        "MURMUR_NODE_NAME", "b"));
        assertEquals(7001, settings.redis().port());
        assertEquals(7_000, settings.redis().stallMillis());
        assertEquals("b=h2:7355", settings.place().address().toString());
        assertEquals(1, settings.namespaces().named().getFirst().readQuorum());
    }

    @Test
    void acceptsFormerNamesOfKeys() throws Exception {
        Path file = good("murmur.membership.hello-interval = 200 ms\nmurmur.namespaces.default { write-owners = 3 }");
        NodeSettings settings = NodeSettings.load(file, Map.of("MURMUR_NAMESPACES_DEFAULT_READ_OWNERS", "1"));
        assertEquals(200, settings.membership().heartbeatMillis());
        assertEquals(3, settings.namespaces().defaultNamespace().writeQuorum());
        assertEquals(1, settings.namespaces().defaultNamespace().readQuorum());
    }

    @Test
    void refusesKeyUnderBothOfItsNames() throws Exception {
        Path file = good("murmur.namespaces.x { write-owners = 3, write-quorum = 2 }");
        BadSettings bad = assertThrows(BadSettings.class, () -> NodeSettings.load(file, Map.of()));
        assertTrue(
                bad.problems()
                        .getFirst()
                        .startsWith("murmur.namespaces.x.write-quorum is also set by its former name write-owners ("),
                bad::getMessage);
    }

    @Test
    void namesInvalidVariables() throws Exception {
        Path file = good("");
        BadSettings bad = assertThrows(
                BadSettings.class,
                () -> NodeSettings.load(
                        file, Map.of("MURMUR_PORTS_REDIS", "x", "MURMUR_PORTS_HTPP", "1", "MURMUR_QQQQQ", "1")));
        List<String> problems = bad.problems();
        assertEquals(3, problems.size(), problems::toString);
        assertTrue(
                problems.contains("the environment variable MURMUR_PORTS_HTPP matches no Murmur setting; did you mean"
                        + " MURMUR_PORTS_HTTP?"),
                problems::toString);
        assertTrue(problems.getLast()
                .startsWith("murmur.ports.redis is \"x\" (environment variable MURMUR_PORTS_REDIS);"));
    }

    @Test
    void readsIncludes() throws Exception {
        write("shared.conf", "murmur.storage.lanes = 7\nmurmur.ports.redis = ${PORT}");
        NodeSettings settings = NodeSettings.load(good("include \"shared.conf\""), Map.of("PORT", "7009"));
        assertEquals(7, settings.lanes());
        assertEquals(7009, settings.redis().port());
    }

    @Test
    void namesMissingInclude() throws Exception {
        for (String include : List.of("\"shared.conf\"", "file(\"shared.conf\")", "classpath(\"shared.conf\")")) {
            Path file = good("include " + include);
            BadSettings bad = assertThrows(BadSettings.class, () -> NodeSettings.load(file, Map.of()), include);
            assertTrue(bad.getMessage().contains("shared.conf"), bad.getMessage());
        }
        String said = refusalOf(good("include \"shared.conf\""));
        assertTrue(said.endsWith(": it includes shared.conf, which does not exist in the same directory"), said);
        String whole = refusalOf(good("include file(\"/none/shared.conf\")"));
        assertTrue(whole.endsWith(": it includes /none/shared.conf, which does not exist"), whole);
    }

    @Test
    void refusesStrayKeysUnlessTheyAreVariables() throws Exception {
        Path stray = good("ports.redis = 7009\nmurmr.storage.lanes = 2\nrack = 12");
        BadSettings bad = assertThrows(BadSettings.class, () -> NodeSettings.load(stray, Map.of()));
        assertEquals(2, bad.problems().size(), bad::getMessage);
        assertTrue(bad.getMessage().contains("did you mean murmur.ports?"), bad.getMessage());
        assertTrue(bad.getMessage().contains("did you mean murmur?"), bad.getMessage());
        Path variable = good("lanes-of-all = 7\nmurmur.storage.lanes = ${lanes-of-all}");
        assertEquals(7, NodeSettings.load(variable, Map.of()).lanes());
    }

    @ParameterizedTest
    @CsvSource({"databases, 1.size-max", "eviction, uses-bytes-max"})
    void keepsVariablesWithTheNamesOfNewBlocks(String block, String setting) throws Exception {
        String use = "\nmurmur.storage.lanes = ${" + block + ".lanes}";
        Path variable = good("seven = 7\n" + block + ".lanes = ${seven}" + use);
        assertEquals(7, NodeSettings.load(variable, Map.of()).lanes());
        String said = refusalOf(good(block + "." + setting + " = 1 GiB"));
        assertTrue(said.contains("did you mean murmur." + block + "?"), said);
    }

    @Test
    void problemNamesFileAndLine() throws Exception {
        Path file = good("murmur.storage.lanes = 700");
        BadSettings bad = assertThrows(BadSettings.class, () -> NodeSettings.load(file, Map.of()));
        assertTrue(bad.getMessage().contains("(" + file + ": 3)"), bad.getMessage());
    }

    @Test
    void namesMissingFile() {
        Path missing = folder.resolve("none.conf");
        BadSettings bad = assertThrows(BadSettings.class, () -> NodeSettings.load(missing, Map.of()));
        assertTrue(bad.getMessage().contains(missing.toString()), bad.getMessage());
    }

    @Test
    void namesLineOfSyntaxError() throws Exception {
        Path file = write("broken.conf", "murmur {\n  node { name = \n");
        BadSettings bad = assertThrows(BadSettings.class, () -> NodeSettings.load(file, Map.of()));
        assertTrue(bad.getMessage().contains("broken.conf: 3"), bad.getMessage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "murmur.log.level = \"info      | 3: the closing quotation mark of a string is missing",
                "murmur.log { level = info       | 4: the file ends within a block: a closing } is missing",
                "murmur.log { level = info } }   | 3: this } closes no block",
                "murmur.tls { key-password = a   | 4: the file ends within a block: a closing } is missing",
                "murmur.log.level = ${LEVEL}     | 3: ${LEVEL} has no value; set this variable in the environment of"
                        + " the node, or correct its name",
            })
    void explainsCauseOfSyntaxError(String line, String says) throws Exception {
        String said = refusalOf(good(line));
        assertTrue(said.endsWith("good.conf: " + says), said);
    }

    @Test
    void namesUndefinedVariable() throws Exception {
        Path file = good("murmur.storage.lanes = ${LANES}");
        BadSettings bad = assertThrows(BadSettings.class, () -> NodeSettings.load(file, Map.of()));
        assertTrue(bad.getMessage().contains("${LANES}"), bad.getMessage());
    }

    @Test
    void resolvesPathsRelativeToConfigurationFile() throws Exception {
        NodeSettings settings = NodeSettings.load(good("murmur.node.data = data/n1"), Map.of());
        assertEquals(folder.resolve("data/n1"), settings.place().data());
        assertEquals(
                Path.of("data/n1").toAbsolutePath(),
                settings.place().dataLocation().legacyPath());
    }

    @Test
    void findsIncludesBesideFile() throws Exception {
        write("shared.conf", "murmur.storage.lanes = 7");
        assertEquals(
                7,
                NodeSettings.load(good("include file(\"shared.conf\")"), Map.of())
                        .lanes());
    }

    @Test
    void ignoresCaseAndTrailingDotOfHosts() throws Exception {
        String nodes = "murmur.cluster { nodes = [\"a=DB1.example.org:7355\"], replicas = 1 }\n";
        NodeSettings settings = NodeSettings.load(good(nodes + "murmur.node.host = db1.Example.org."), Map.of());
        assertEquals("DB1.example.org", settings.place().address().host());
    }

    /// Editors add byte order marks, carriage returns or special spaces. The content must be read the same.
    @ParameterizedTest
    @ValueSource(strings = {"\uFEFF%s", "%s\r\n", "\u00A0%s\u00A0", "# M\u00FChle\r\n%s"})
    void readsFilesAsEditorsSaveThem(String form) throws Exception {
        String text = Files.readString(good("murmur.storage.lanes = 7"));
        Path file = write("form.conf", form.formatted(text.replace("\n", "\r\n")));
        assertEquals(7, NodeSettings.load(file, Map.of()).lanes());
    }

    /// The HOCON library treats a carriage return as a space, so the comment would extend to the end of the file.
    @Test
    void readsLinesThatEndInCarriageReturnAlone() throws Exception {
        write("shared.conf", "# lanes\rmurmur.storage.lanes = 7\r");
        String text = "# nodes\n" + Files.readString(good("include \"shared\"\nmurmur.redis.threads = many"));
        for (String lineEnd : List.of("\r", "\r\r\n")) {
            Path file = write("mac.conf", text.replace("\n", lineEnd));
            String said = refusalOf(file);
            assertTrue(said.startsWith("murmur.redis.threads is \"many\" (" + file + ": 5)"), said);
            Files.writeString(file, text.replace("many", "3").replace("\n", lineEnd));
            assertEquals(7, NodeSettings.load(file, Map.of()).lanes());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# murmur.node.name = a\n", "\uFEFF\r\n"})
    void refusesFileWithoutSettings(String text) throws Exception {
        Path file = write("empty.conf", text);
        String said = refusalOf(file);
        assertTrue(said.startsWith(file + " has no settings: it is empty, or has comments only"), said);
    }

    @Test
    void acceptsFileWithoutSettingsIfTheEnvironmentHasThem() throws Exception {
        Map<String, String> environment = Map.of(
                "MURMUR_NODE_NAME", "a",
                "MURMUR_NODE_DATA", folder.toString(),
                "MURMUR_CLUSTER_NODES", "a=h1:7355, b=h2:7355, c=h3:7355");
        List<String> warnings =
                NodeSettings.load(write("empty.conf", ""), environment).warnings();
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().contains("empty.conf has no settings"), warnings::toString);
        assertEquals(
                List.of(), NodeSettings.load(Path.of("/dev/null"), environment).warnings());
    }

    @Test
    void refusesOtherEncodings() throws Exception {
        String text = Files.readString(good("murmur.node.data = \"/srv/m\u00FChle\""));
        for (Charset charset :
                List.of(StandardCharsets.UTF_16, StandardCharsets.UTF_16LE, Charset.forName("x-UTF-16LE-BOM"))) {
            Path file = Files.write(folder.resolve("wide.conf"), text.getBytes(charset));
            String said = refusalOf(file);
            assertTrue(said.contains("wide.conf is saved as UTF-16") && said.contains("save it as UTF-8"), said);
            String including = refusalOf(good("include \"wide.conf\""));
            assertTrue(including.contains("wide.conf is saved as UTF-16"), including);
        }
        String latin = refusalOf(Files.write(folder.resolve("latin.conf"), text.getBytes(StandardCharsets.ISO_8859_1)));
        assertTrue(latin.contains("latin.conf: 3) contains bytes that are not valid UTF-8"), latin);
    }

    @Test
    void allowsOtherEncodingsInComments() throws Exception {
        String text = "# M\u00FChle\n" + Files.readString(good("murmur.storage.lanes = 7"));
        Path file = Files.write(folder.resolve("latin.conf"), text.getBytes(StandardCharsets.ISO_8859_1));
        assertEquals(7, NodeSettings.load(file, Map.of()).lanes());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "murmur.access.users.default { password = hunter,xyzzy=1 }",
                "murmur.access.users.default { password = hunter,xyzzy\uFFFD=1 }",
                "murmur.access.users.default { password hunter=xyzzy }",
                "murmur.access.users.default { password hunter }",
                "murmur.access.users { default.password = hunter,xyzzy:1 }",
                "murmur.access.users { default.password = hunter,xyzzy.hunter=1 }",
                "murmur.access.users.ann { password = a, rules = [\">a\", xyzzy] }",
                "murmur.access.users = hunter",
                "murmur.cluster { join-token = hunter,xyzzy=1 }",
                "murmur.cluster.replicas { join-token = hunter }",
                "# Old line ends.\rmurmur.tls { key-password = hunter,xyzzy=1 }",
                "# Old line ends.\rmurmur.tls { key-password = hunter,xyzzy }",
                "requirepass hunter"
            })
    void noErrorQuotesAPasswordThatBecameAKeyOrIsMisplaced(String written) throws Exception {
        String said = refusalOf(good(written));
        assertTrue(said.contains("good.conf: "), said);
        assertFalse(said.contains("hunter") || said.contains("xyzzy"), said);
    }

    @Test
    void namesAMisspelledKeyBesideAPassword() throws Exception {
        String said = refusalOf(good("murmur.access.users.default { password = a, rulez = b }"));
        assertTrue(said.contains("did you mean rules?"), said);
        said = refusalOf(good("murmur.access.users.default.pasword = a"));
        assertTrue(said.contains("default.pasword is not a Murmur setting"), said);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"hunter\uFFFDxyzzy\"",
                "\u201Chunter-xyzzy\u201D",
                "hunter@xyzzy",
                "hunter,xyzzy",
                "hunter$xyzzy",
                "hunter{xyzzy",
                "hunter]xyzzy",
                "\"hunter\"xyzzy\"",
                "\"hunter\\xyzzy\"",
                "[hunter xyzzy"
            })
    void noErrorQuotesAPassword(String written) throws Exception {
        for (String key : List.of("murmur.access.users.default.password", "murmur.cluster.join-token", "my-secret")) {
            String said =
                    refusalOf(good(key + " = " + written + "\n\n# a comment\nmurmur.tls.key-password = ${?my-secret}"));
            assertTrue(said.contains("good.conf: "), said);
            assertFalse(said.contains("hunter") || said.contains("xyzzy"), said);
        }
    }

    @Test
    void refusesTypographicQuotes() throws Exception {
        String said = refusalOf(good("murmur.node.data = \u201C/srv/a\u201D"));
        assertTrue(said.contains("good.conf: 3) begins with a typographic quote"), said);
    }

    @Test
    void rejectsDirectory() {
        assertTrue(refusalOf(folder).contains(folder + " is a directory"), refusalOf(folder));
    }

    private static String refusalOf(Path file) {
        return assertThrows(BadSettings.class, () -> NodeSettings.load(file, Map.of()))
                .getMessage();
    }

    private Path good(String more) throws IOException {
        return write("good.conf", """
            murmur.node { name = a, data = "%s" }
            murmur.cluster.nodes = ["a=10.0.0.1:7355", "b=10.0.0.2:7355", "c=10.0.0.3:7355"]
            %s
            """.formatted(folder, more));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }
}
