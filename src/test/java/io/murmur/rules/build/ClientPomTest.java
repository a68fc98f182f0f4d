package io.murmur.rules.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/// Checks that users get the client and the test kit with the library versions that they are tested with.
final class ClientPomTest {

    private final XPath xpath = XPathFactory.newDefaultInstance().newXPath();
    private final Node server = read("pom.xml");
    private final Node client = read("src/client/pom.xml");

    ClientPomTest() throws Exception {}

    @Test
    void hasTheVersionOfTheServer() throws Exception {
        assertEquals(xpath.evaluate("version", server), xpath.evaluate("version", client));
    }

    @ParameterizedTest
    @ValueSource(strings = {"src/client/pom.xml", "src/testkit/pom.xml"})
    void pinnedVersionsMatchServer(String file) throws Exception {
        for (Node property : all(read(file), "properties/*[contains(name(), '.version')]")) {
            String pinned = xpath.evaluate("properties/" + property.getNodeName(), server);
            if (!pinned.isEmpty()) {
                assertEquals(pinned, property.getTextContent(), property.getNodeName());
            }
        }
    }

    @Test
    void dependsOnTheJarsThatTheTestsRunWith() throws Exception {
        String classPath = System.getProperty("java.class.path");
        for (Node dependency : all(client, "dependencies/dependency")) {
            String property = xpath.evaluate("version", dependency).replaceAll("[${}]", "");
            String version = xpath.evaluate("properties/" + property, client);
            String jar = xpath.evaluate("artifactId", dependency) + "-" + version + ".jar";
            assertTrue(classPath.contains(File.separator + jar), () -> "the tests do not run with " + jar);
        }
    }

    /// Netty 4.2 on the class path would break a program that uses Netty 4.1.
    @Test
    void nettyIsNotATransitiveDependency() throws Exception {
        for (Node netty : all(client, "dependencies/dependency[groupId = 'io.netty']")) {
            assertEquals("true", xpath.evaluate("optional", netty), xpath.evaluate("artifactId", netty));
        }
    }

    /// With Caffeine on the class path, Spring Boot's `@EnableCaching` would choose it as the cache.
    @Test
    void caffeineIsNotATransitiveDependency() throws Exception {
        assertEquals("true", xpath.evaluate("dependencies/dependency[artifactId = 'caffeine']/optional", client));
    }

    private List<Node> all(Node pom, String path) throws Exception {
        NodeList nodes = (NodeList) xpath.evaluate(path, pom, XPathConstants.NODESET);
        List<Node> found =
                IntStream.range(0, nodes.getLength()).mapToObj(nodes::item).toList();
        assertFalse(found.isEmpty(), path);
        return found;
    }

    private static Node read(String file) throws Exception {
        return DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(new File(file))
                .getDocumentElement();
    }
}
