package io.murmur.rules.tree;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.TreePath;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One parsed source file: its text, its syntax tree, and the position of each node.
///
/// @param path the path relative to the root of the repository, or any name if the text comes from a test
public record SourceTree(Path path, String text, CompilationUnitTree unit, DocTrees docs) {

    public List<String> lines() {
        return text.lines().toList();
    }

    public int startOf(Tree node) {
        return (int) docs.getSourcePositions().getStartPosition(unit, node);
    }

    public int endOf(Tree node) {
        return (int) docs.getSourcePositions().getEndPosition(unit, node);
    }

    /// Returns the line on which `node` begins, counted from 1.
    public int lineOf(Tree node) {
        return (int) unit.getLineMap().getLineNumber(startOf(node));
    }

    /// Returns the number of lines that `node` covers, without the comment before it.
    public int linesOf(Tree node) {
        return (int) unit.getLineMap().getLineNumber(endOf(node)) - lineOf(node) + 1;
    }

    public @Nullable DocCommentTree commentOf(Tree node) {
        return docs.getDocCommentTree(TreePath.getPath(unit, node));
    }

    public boolean isTest() {
        return SourceTrees.isTest(path);
    }

    public boolean isPackageInfo() {
        return path.endsWith("package-info.java");
    }

    /// Returns the name of the package, or an empty string if there is none.
    public String packageName() {
        return unit.getPackageName() == null ? "" : unit.getPackageName().toString();
    }
}
