/// Checks that everything the documents refer to exists: links, headings, settings and classes.
///
/// Start with [DocumentsTest]. Other tests compare the content of individual pages with the program: the tests of
/// metrics, of commands, and of the client examples.
@NullMarked
package io.murmur.rules.documents;

import org.jspecify.annotations.NullMarked;
