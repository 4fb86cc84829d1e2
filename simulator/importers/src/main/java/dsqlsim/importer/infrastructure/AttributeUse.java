package dsqlsim.importer.infrastructure;

import com.google.common.collect.Sets;
import dsqlsim.importer.infrastructure.AttributeValue.ListValue;
import dsqlsim.importer.infrastructure.AttributeValue.MapValue;
import dsqlsim.importer.infrastructure.AttributeValue.TextValue;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records which values of one resource the translators have read. Every other value is reported, unless it is known to be harmless.
 * An attribute that the import does not know therefore cannot be omitted silently.
 */
final class AttributeUse {
    /** A scalar that the file sets. The path has the file's own names, and no list indexes. */
    private record StatedValue(String path, AttributeValue value) {}

    private final List<StatedValue> stated = new ArrayList<>();

    /** Compared by identity, because equal values in two places are different attributes. */
    private final Set<AttributeValue> read = Sets.newIdentityHashSet();

    /** Returns a copy of a resource's attributes in which each scalar is an object of its own. */
    AttributeValue track(AttributeValue source) {
        return track("", source);
    }

    private AttributeValue track(String path, AttributeValue value) {
        if (value instanceof ListValue list) {
            return new ListValue(
                    list.items().stream().map(each -> track(path, each)).toList());
        }
        if (value instanceof MapValue map) {
            return new MapValue(trackFields(path, map));
        }
        AttributeValue copy = value;
        if (value instanceof TextValue text && !text.text().isEmpty()) {
            copy = new TextValue(text.text(), text.sensitive());
        } else if (value instanceof UnknownValue unknown) {
            copy = unknown.with(unknown.parts());
        } else {
            return copy;
        }
        stated.add(new StatedValue(path, copy));
        return copy;
    }

    /** The value of a key-value pair is listed under its key, like an entry of a map. */
    private Map<String, AttributeValue> trackFields(String path, MapValue map) {
        boolean hasValue = AttributeRule.VALUES.stream().anyMatch(map.fields()::containsKey);
        TextValue key =
                hasValue && AttributeRule.firstOf(map, AttributeRule.KEYS) instanceof TextValue text ? text : null;
        Map<String, AttributeValue> fields = new LinkedHashMap<>();
        map.fields().forEach((name, each) -> {
            String step = name;
            if (key != null && AttributeRule.VALUES.contains(name)) {
                step = key.sensitive() ? "?" : key.text();
            }
            step = step.matches("[\\w.:/ -]{1,100}") ? step : "?";
            boolean isKey = key != null && AttributeRule.KEYS.contains(name);
            fields.put(name, isKey ? each : track(path.isEmpty() ? step : path + "." + step, each));
        });
        return fields;
    }

    /** Records a scalar, or the scalars of a list. The fields of a block must be read one by one. */
    void markRead(AttributeValue value) {
        read.addAll(value.elements());
    }

    /** Records everything within a value. */
    void markAllRead(AttributeValue value) {
        read.add(value);
        if (value instanceof MapValue map) {
            map.fields().values().forEach(this::markAllRead);
        } else if (value instanceof ListValue list) {
            list.items().forEach(this::markAllRead);
        }
    }

    /** Returns the paths of the values that are neither read nor in one of some lists. */
    List<String> unread(ResourceKind kind, HarmlessAttributes... lists) {
        return stated.stream()
                .filter(each -> !read.contains(each.value()))
                .filter(each -> Stream.of(lists).noneMatch(list -> list.includes(kind, each.path(), each.value())))
                .map(StatedValue::path)
                .distinct()
                .sorted()
                .toList();
    }
}
