package io.murmur.backup.aws;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// An element of an XML reply from an S3 store or from STS.
public record XmlElement(Element element) {

    /// Parses a reply and returns its root element. Returns null if the bytes are not valid XML.
    public static @Nullable XmlElement parse(byte[] xml) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            // Without a DOCTYPE, a reply cannot make the parser load external entities.
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            // The default error handler would print each error.
            parser.setErrorHandler(new DefaultHandler());
            return new XmlElement(parser.parse(new ByteArrayInputStream(xml)).getDocumentElement());
        } catch (SAXException | IOException malformed) {
            return null;
        } catch (ParserConfigurationException impossible) {
            throw new IllegalStateException("the JDK's parser has these features", impossible);
        }
    }

    public boolean hasTag(String tag) {
        return element.getTagName().equals(tag);
    }

    /// Returns the descendants with this tag, at any depth.
    public List<XmlElement> findAll(String tag) {
        NodeList nodes = element.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(index -> new XmlElement((Element) nodes.item(index)))
                .toList();
    }

    /// Returns the text of the first element with this tag, or an empty string if there is no such element.
    public String text(String tag) {
        return findAll(tag).stream()
                .findFirst()
                .map(first -> first.element.getTextContent())
                .orElse("");
    }
}
