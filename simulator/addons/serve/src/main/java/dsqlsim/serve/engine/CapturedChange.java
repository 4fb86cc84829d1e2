package dsqlsim.serve.engine;

import dsqlsim.serve.protocol.PgMessage;
import java.util.List;

/** A notice of the capture trigger, as capture.sql raises it. A missing version is null, and its place is empty. */
record CapturedChange(
        long table, RowImage before, String beforePlace, RowImage after, String afterPlace, List<String> references) {
    static CapturedChange of(PgMessage notice) {
        String message = notice.field('M');
        return new CapturedChange(
                Long.parseLong(message, 0, message.indexOf(' '), 10),
                image(notice.field('D'), notice.field('H')),
                notice.field('s'),
                image(notice.field('c'), notice.field('d')),
                notice.field('t'),
                TextArrays.read(notice.field('n')));
    }

    private static RowImage image(String text, String keys) {
        return text.isEmpty() ? null : new RowImage(text, TextArrays.read(keys));
    }

    /** The table and place of the old version. */
    String from() {
        return table + beforePlace;
    }

    /** The table and place of the new version. */
    String to() {
        return table + afterPlace;
    }
}
