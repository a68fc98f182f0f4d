package io.murmur.rules.released;

import com.typesafe.config.ConfigFactory;
import io.murmur.cli.Main;
import io.murmur.cli.node.InProcessLauncher;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Lists the flags, JSON fields, HTTP routes, metrics, configuration keys and chart values of this checkout. Each name
/// is a line that begins with its kind.
public final class PublicNames {

    /// A row of the page of metrics, which `MetricsDocumentTest` compares with what a node exports.
    private static final Pattern METRIC = Pattern.compile("\\| `([a-z0-9_]+)` \\| (\\w+) \\| ([a-z_, ]*)\\|.*");

    private final SortedSet<String> lines = new TreeSet<>();

    private PublicNames() {}

    /// Prints the lines. Run it in the root of a release, and add them to the file of [ReleasedNamesTest].
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        all().forEach(System.out::println);
    }

    static SortedSet<String> all() throws IOException, ReflectiveOperationException {
        var names = new PublicNames();
        names.addCommand("murmur", new Main(new InProcessLauncher(), Map.of()).commandLine(Main.class));
        names.lines.addAll(JsonFields.all());
        names.addRoutes();
        names.addMetrics();
        ConfigFactory.parseFile(Path.of("src/main/resources/reference.conf").toFile())
                .resolveWith(ConfigFactory.defaultReference())
                .entrySet()
                .stream()
                .map(Map.Entry::getKey)
                .filter(key -> key.startsWith("murmur."))
                .forEach(key -> names.lines.add("setting " + key));
        JsonNode schema = new JsonMapper()
                .readTree(Path.of("k8s/chart/values.schema.json").toFile());
        names.addChartValues("", schema, schema);
        return names.lines;
    }

    private void addCommand(String path, CommandLine command) {
        lines.add("command " + path);
        command.getCommandSpec().optionsMap().forEach((name, option) -> {
            String value = option.arity().min() > 0 ? " VALUE" : "";
            lines.add("flag " + path + " " + name + value);
        });
        command.getSubcommands().forEach((name, subcommand) -> addCommand(path + " " + name, subcommand));
    }

    /// Reads the list that the server prints for an unknown path.
    private void addRoutes() throws ReflectiveOperationException {
        Field paths = Class.forName("io.murmur.server.http.HttpRoutes").getDeclaredField("ALL_PATHS");
        paths.setAccessible(true);
        Stream.of(paths.get(null).toString().split(", ")).forEach(path -> lines.add("route " + path));
    }

    private void addMetrics() throws IOException {
        for (String line : Files.readAllLines(Path.of("src/docs/reference/metrics.md"))) {
            Matcher row = METRIC.matcher(line);
            if (row.matches()) {
                lines.add("metric " + row.group(1) + " " + row.group(2));
                Stream.of(row.group(3).split(","))
                        .filter(label -> !label.isBlank())
                        .forEach(label -> lines.add("label " + row.group(1) + " " + label.strip()));
            }
        }
    }

    /// The schema refuses every value that it does not name.
    private void addChartValues(String path, JsonNode schema, JsonNode root) {
        if (schema.has("$ref")) {
            addChartValues(path, root.at(schema.get("$ref").asString().substring(1)), root);
        }
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            lines.add("value " + path + property.getKey());
            addChartValues(path + property.getKey() + ".", property.getValue(), root);
        }
        for (String element : new String[] {"items", "additionalProperties"}) {
            if (schema.path(element).isObject()) {
                addChartValues(path + "*.", schema.get(element), root);
            }
        }
    }
}
