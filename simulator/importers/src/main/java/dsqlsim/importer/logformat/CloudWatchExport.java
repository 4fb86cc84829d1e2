package dsqlsim.importer.logformat;

import dsqlsim.files.JsonFormat;
import java.io.IOException;
import java.io.Reader;
import java.util.Collections;
import java.util.Iterator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Streams the log lines inside the JSON of {@code aws logs filter-log-events}, {@code get-log-events} and {@code get-query-results},
 * and of {@code aws rds download-db-log-file-portion}. Several pages may follow each other.
 */
final class CloudWatchExport {
    private static final Pattern START = Pattern.compile(
            "\\s*(\\[\\s*\"|[\\[\\s]*\\{.*?"
                    + "(?<!\\\\)\"(events|LogFileData|logStreamName|ingestionTime|@message)\"\\s*[:,])",
            Pattern.DOTALL);

    /** True if the JSON was cut off or invalid. The lines before that place have been read. */
    boolean isDamaged;

    private final JsonParser parser;
    private Iterator<String> lines = Collections.emptyIterator();

    /** The name of the latest field of a query result. */
    private String field = "";

    CloudWatchExport(Reader json) {
        parser = JsonFormat.factory().build().createParser(ObjectReadContext.empty(), json);
    }

    /** Returns true if a file with this beginning is such an export. */
    static boolean begins(String text) {
        return START.matcher(text).lookingAt();
    }

    /** Returns the line of the JSON file that holds the latest log line. */
    int lineNumber() {
        return parser.currentTokenLocation().getLineNr();
    }

    /** Returns the next log line, or null at the end. */
    @Nullable
    String next() throws IOException {
        try {
            while (!lines.hasNext()) {
                JsonToken token = isDamaged ? null : parser.nextToken();
                if (token == null) {
                    return null;
                }
                if (token == JsonToken.VALUE_STRING && isMessage(parser.currentName())) {
                    lines = parser.getString().lines().iterator();
                }
            }
        } catch (JacksonIOException e) {
            throw e.getCause();
        } catch (JacksonException e) {
            isDamaged = true; // The exception can quote the log.
            return null;
        }
        return lines.next();
    }

    /** {@code name} is null in the list of texts that {@code --query 'events[].message'} gives. */
    private boolean isMessage(@Nullable String name) {
        if ("field".equals(name)) {
            field = parser.getString();
        }
        return name == null
                || name.equals("message")
                || name.equals("LogFileData")
                || (name.equals("value") && field.equals("@message"));
    }
}
