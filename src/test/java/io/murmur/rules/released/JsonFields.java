package io.murmur.rules.released;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.murmur.server.http.status.JsonFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;

/// Lists the fields of the JSON documents that the HTTP routes and `--json` print, each with the kind of its value.
final class JsonFields {

    private static final JsonMapper MAPPER = JsonFormat.builder().build();

    /// The name of each document in the list, and its class. Only the classes may be renamed.
    private static final Map<String, String> DOCUMENTS = Map.ofEntries(
            Map.entry("node", "server.http.status.NodeStatus"),
            Map.entry("ready", "server.http.status.Health"),
            Map.entry("live", "server.http.status.Liveness"),
            Map.entry("overview", "server.http.status.Overview"),
            Map.entry("keys", "server.http.status.KeysDocument"),
            Map.entry("commands", "server.http.status.CommandsDocument"),
            Map.entry("verify", "server.http.status.Verification"),
            Map.entry("explain", "server.http.status.Explanation"),
            Map.entry("cuts", "server.http.status.OutageDocument"),
            Map.entry("recover", "server.http.status.RecoveryDocument"),
            Map.entry("plan", "server.http.status.PlanDocument"),
            Map.entry("transactions", "server.http.status.TransactionsDocument"),
            Map.entry("regions", "server.http.status.RegionsDocument"),
            Map.entry("region-facts", "server.http.status.RegionFacts"),
            Map.entry("status", "cli.status.StatusDocument"),
            Map.entry("restart-check", "cli.status.RestartCheck"),
            Map.entry("regions-command", "cli.regions.RegionsCommand$Document"),
            Map.entry("outages", "cli.outages.OutagesCommand$Document"),
            Map.entry("import", "backup.migrate.ImportOutput$Document"),
            Map.entry("lab", "lab.LabResult"));

    private final Map<Class<?>, String> documents = new LinkedHashMap<>();
    private final List<String> lines = new ArrayList<>();

    private JsonFields() {}

    static List<String> all() throws ClassNotFoundException {
        var fields = new JsonFields();
        for (Map.Entry<String, String> document : DOCUMENTS.entrySet()) {
            fields.documents.put(Class.forName("io.murmur." + document.getValue()), document.getKey());
        }
        fields.documents.forEach((type, name) -> fields.addFields(name + " ", MAPPER.constructType(type)));
        return fields.lines;
    }

    private void addFields(String prefix, JavaType record) {
        SerializationConfig config = MAPPER.serializationConfig();
        ClassIntrospector introspector = config.classIntrospectorInstance().forOperation(config);
        for (BeanPropertyDefinition field : introspector
                .introspectForSerialization(record, introspector.introspectClassAnnotations(record))
                .findProperties()) {
            if (!field.couldSerialize()) {
                continue;
            }
            if (field.getPrimaryMember().hasAnnotation(JsonUnwrapped.class)) {
                addFields(prefix, field.getPrimaryType());
            } else {
                addValue(prefix + field.getName(), field.getPrimaryType());
            }
        }
    }

    private void addValue(String path, JavaType type) {
        if (type.isContainerType()) {
            addValue(path + (type.isMapLikeType() ? "{}" : "[]"), type.getContentType());
        } else if (documents.containsKey(type.getRawClass())) {
            lines.add("json " + path + " document " + documents.get(type.getRawClass()));
        } else if (type.isRecordType()) {
            addFields(path + ".", type);
        } else {
            lines.add("json " + path + " " + kindOf(type));
        }
    }

    private static String kindOf(JavaType type) {
        if (type.hasRawClass(boolean.class) || type.hasRawClass(Boolean.class)) {
            return "boolean";
        }
        return type.isPrimitive() || type.isTypeOrSubTypeOf(Number.class) ? "number" : "text";
    }
}
