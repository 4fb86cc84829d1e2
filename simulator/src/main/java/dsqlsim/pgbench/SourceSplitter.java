package dsqlsim.pgbench;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a schema or a pgbench script into SQL statements and backslash commands. It knows quotes, dollar quotes and comments. */
final class SourceSplitter {
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[A-Za-z_]\\w*)?\\$");
    private static final Pattern COPY_FROM_STDIN = Pattern.compile("(?is)copy .* from stdin\\b.*");
    private static final Pattern END_OF_COPY = Pattern.compile("(?m)^\\\\\\.$");

    private final String file;
    private final String source;
    private final List<SourceItem> items = new ArrayList<>();
    private final StringBuilder statement = new StringBuilder();
    private int at;
    private int line = 1;
    private int firstLine;

    private SourceSplitter(String file, String source) {
        this.file = file;
        this.source = source.replace("\r\n", "\n");
    }

    static List<SourceItem> split(String file, String source) {
        SourceSplitter splitter = new SourceSplitter(file, source);
        while (splitter.at < splitter.source.length()) {
            splitter.next();
        }
        splitter.endStatement();
        return splitter.items;
    }

    private void next() {
        char c = source.charAt(at);
        if (Character.isWhitespace(c)) {
            skipTo(at + 1);
        } else if (source.startsWith("--", at)) {
            skipTo(endOfLine(at));
        } else if (source.startsWith("/*", at)) {
            blockComment();
        } else if (c == ';' || source.startsWith("\\;", at)) {
            at += c == ';' ? 1 : 2;
            endStatement();
        } else if (c == '\\' && !statement.isEmpty()) {
            endStatement();
        } else if (c == '\\') {
            metaCommand();
        } else if (c == '\'' || c == '"') {
            quoted(c);
        } else if (c != '$' || !dollarQuoted()) {
            copyTo(at + 1);
        }
    }

    private void metaCommand() {
        int end = endOfLine(at);
        while (end < source.length() && source.charAt(end - 1) == '\\') {
            end = endOfLine(end + 1);
        }
        String text = "\\" + source.substring(at + 1, end).replace("\\\n", " ").replaceFirst("\\s--\\s.*", "");
        items.add(new SourceItem(file, line, text.strip().replaceAll("\\s+", " ")));
        skipTo(end);
    }

    private void blockComment() {
        int depth = 0;
        for (int i = at; i < source.length(); i++) {
            if (source.startsWith("/*", i)) {
                depth++;
                i++;
            } else if (source.startsWith("*/", i)) {
                i++;
                if (--depth == 0) {
                    skipTo(i + 1);
                    return;
                }
            }
        }
        unterminated("comment");
    }

    /** A doubled quote needs no special case: it ends one quoted text and starts the next. */
    private void quoted(char quote) {
        boolean escapes =
                quote == '\'' && at > 0 && Character.toLowerCase(source.charAt(at - 1)) == 'e' && !isWordPart(at - 2);
        for (int i = at + 1; i < source.length(); i++) {
            if (escapes && source.charAt(i) == '\\') {
                i++;
            } else if (source.charAt(i) == quote) {
                if (escapes) {
                    statement.setLength(statement.length() - 1);
                    literal(source.substring(at + 1, i).replace("\\\\", "/").replace("\\'", "'"), i + 1);
                } else {
                    copyTo(i + 1);
                }
                return;
            }
        }
        unterminated("quote");
    }

    private boolean dollarQuoted() {
        Matcher tag = DOLLAR_QUOTE.matcher(source).region(at, source.length());
        if (isWordPart(at - 1) || !tag.lookingAt()) {
            return false;
        }
        int end = source.indexOf(tag.group(), tag.end());
        if (end < 0) {
            unterminated("dollar quote");
        } else {
            literal(source.substring(tag.end(), end), end + tag.group().length());
        }
        return true;
    }

    /** Appends any kind of string as a standard SQL literal, so that later stages know only that form. */
    private void literal(String content, int end) {
        begin();
        statement
                .append('\'')
                .append(content.replace("'", "''").replaceAll("\\s+", " "))
                .append('\'');
        advanceTo(end);
    }

    private void unterminated(String what) {
        copyTo(endOfLine(at));
        SourceItem item = new SourceItem(file, firstLine, statement.toString().strip());
        item.unsupported("a " + what + " is not closed, so the rest of the file was not read; close it");
        items.add(item);
        statement.setLength(0);
        at = source.length();
    }

    private void endStatement() {
        String text = statement.toString().strip();
        statement.setLength(0);
        if (text.isEmpty()) {
            return;
        }
        items.add(new SourceItem(file, firstLine, text));
        if (COPY_FROM_STDIN.matcher(text).matches()) {
            Matcher end = END_OF_COPY.matcher(source);
            if (end.find(at)) {
                advanceTo(end.end());
            }
        }
    }

    private void copyTo(int end) {
        begin();
        statement.append(source.substring(at, end).replace('\n', ' '));
        advanceTo(end);
    }

    private void skipTo(int end) {
        if (!statement.isEmpty() && statement.charAt(statement.length() - 1) != ' ') {
            statement.append(' ');
        }
        advanceTo(end);
    }

    private void begin() {
        if (statement.isEmpty()) {
            firstLine = line;
        }
    }

    private void advanceTo(int end) {
        for (; at < end; at++) {
            line += source.charAt(at) == '\n' ? 1 : 0;
        }
    }

    private int endOfLine(int from) {
        int end = source.indexOf('\n', from);
        return end < 0 ? source.length() : end;
    }

    private boolean isWordPart(int index) {
        return index >= 0 && (Character.isLetterOrDigit(source.charAt(index)) || source.charAt(index) == '_');
    }
}
