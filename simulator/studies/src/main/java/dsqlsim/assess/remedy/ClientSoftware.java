package dsqlsim.assess.remedy;

import java.util.List;
import java.util.regex.Pattern;

/** A runtime, driver or pool whose settings a remedy can name, with the client libraries that use it. */
public enum ClientSoftware {
    JAVA("dsql-jdbc|hikaricp"),
    HIKARICP("hikaricp"),
    LIBPQ("dsql-python|dsql-ruby-pg|dsql-php-pdo"),
    PSYCOPG("dsql-python"),
    RUBY("dsql-ruby-pg"),
    PGX("dsql-pgx|pgx");

    private final Pattern ids;

    ClientSoftware(String names) {
        this.ids = Pattern.compile("(" + names + ")@.*");
    }

    /** Each library has the form {@code name@version}. */
    boolean isUsedBy(List<String> libraries) {
        return libraries.stream().anyMatch(each -> ids.matcher(each).matches());
    }
}
