package dsqlsim.importer.schema;

import java.util.List;

/** Applies ALTER and DROP of schemas, routines, types and roles, as far as tables depend on them. */
final class ObjectChanges {
    /** Objects that hold no key and cause no write. */
    static final List<String> OTHER_OBJECTS = SchemaReader.phrases(
            "database, sequence, temp sequence, temporary sequence, unlogged sequence, extension, type, domain, role, user, group, statistics, aggregate, collation, cast, operator, policy, publication, subscription, server, foreign data wrapper, text search, language, procedural language, trusted, conversion, default, tablespace, event trigger, access method, transform, system, large object");

    static final List<String> ROUTINES = List.of("function", "procedure", "routine");

    private static final List<String> TYPES = List.of("type", "domain");

    private ObjectChanges() {}

    /** Applies what follows ALTER. {@code path} is the session's search path. */
    static void alter(SqlSchema schema, SourceItem item, SqlTokens sql, SearchPath path) {
        String kind = sql.peek();
        if (!sql.accept("schema") && !sql.acceptAny(ROUTINES) && !sql.acceptAny(OTHER_OBJECTS)) {
            throw new UnsupportedSql("ALTER " + kind + " is not supported", TableDefinition.KEYS_BY_HAND);
        }
        if (List.of("database", "role", "user").contains(kind) && sql.skipPast("set search_path")) {
            schema.defaultPath = sql.accept("from current") ? path : SearchPath.parse(sql, SearchPath.DEFAULT);
            item.approximated("the workload is assumed to connect with the search path of this " + kind);
        } else if (ROUTINES.contains(kind)) {
            SqlRoutine routine = routine(schema, sql, path);
            if (sql.accept("rename to")) {
                routine.name = new QualifiedName(routine.name.schema(), sql.name());
            } else if (sql.accept("set schema")) {
                routine.name = new QualifiedName(sql.name(), routine.name.name());
            } else {
                routine.body = routine.body.with(sql);
            }
        } else if (kind.equals("sequence")) {
            sql.accept("if exists");
            String name = sql.qualifiedName().name();
            if (!sql.accept("rename to")) {
                schema.setCycling(name, sql);
            } else if (schema.cyclingSequences.contains(name)) {
                // Earlier defaults keep the old name.
                schema.cyclingSequences.add(sql.name());
            }
        } else if (sql.contains("rename to")) {
            String from = sql.qualifiedName().name();
            sql.skipPast("rename to");
            rename(schema, kind, from, sql.name());
        }
    }

    private static SqlRoutine routine(SqlSchema schema, SqlTokens sql, SearchPath path) {
        return schema.routine(
                sql.qualifiedName(), sql.peek().equals("(") ? sql.group().size() : -1, path);
    }

    private static void rename(SqlSchema schema, String kind, String from, String to) {
        if (kind.equals("schema")) {
            schema.namespaces.remove(from);
            schema.namespaces.add(to);
            schema.routines.stream()
                    .filter(each -> each.name.schema().equals(from))
                    .forEach(each -> each.name = new QualifiedName(to, each.name.name()));
        } else if (TYPES.contains(kind) && schema.domains.containsKey(from)) {
            schema.domains.put(to, schema.domains.remove(from));
        }
        for (SqlTable table : schema.tables()) {
            if (kind.equals("schema") && table.name.schema().equals(from)) {
                schema.rename(table, new QualifiedName(to, table.name.name()));
            } else if (TYPES.contains(kind)) {
                table.types.replaceAll((column, type) -> type.renamed(from, to));
            }
        }
    }

    /** Applies what follows DROP. A function takes its triggers with it, and a type its columns. */
    static void drop(SqlSchema schema, SqlTokens sql, SearchPath path) {
        String kind = sql.peek();
        if (!sql.acceptAny(ROUTINES) && !sql.acceptAny(OTHER_OBJECTS)) {
            throw new UnsupportedSql("DROP " + kind + " is not supported", TableDefinition.KEYS_BY_HAND);
        }
        if (kind.equals("statistics")) {
            SchemaReader.names(sql.copy())
                    .forEach(each -> schema.tables().forEach(table -> table.statistics.remove(each.name())));
        } else if (ROUTINES.contains(kind)) {
            sql.accept("if exists");
            for (SqlTokens signature : sql.elements()) {
                SqlRoutine dropped = routine(schema, signature, path);
                schema.routines.remove(dropped);
                schema.tables().forEach(table -> table.triggers.removeIf(each -> dropped.equals(each.function)));
            }
        } else if (TYPES.contains(kind) && sql.contains("cascade")) {
            for (QualifiedName dropped : SchemaReader.names(sql)) {
                for (SqlTable table : schema.tables()) {
                    List.copyOf(table.columns).stream()
                            .filter(each -> table.hasType(each, dropped.name()))
                            .forEach(each -> schema.dropColumn(table, each));
                }
            }
        }
    }
}
