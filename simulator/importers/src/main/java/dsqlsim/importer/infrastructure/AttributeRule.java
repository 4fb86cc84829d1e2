package dsqlsim.importer.infrastructure;

import com.google.common.collect.ImmutableMap;
import dsqlsim.importer.infrastructure.AttributeValue.AbsentValue;
import dsqlsim.importer.infrastructure.AttributeValue.ListValue;
import dsqlsim.importer.infrastructure.AttributeValue.MapValue;
import dsqlsim.importer.infrastructure.AttributeValue.TextValue;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One attribute that the import uses, with its path in each format. An empty path means that the format lacks the attribute.
 * A bar separates the paths of several resource types.
 *
 * @param parts the rules for each element of a list of blocks, or for the entries of a map
 */
record AttributeRule(String name, String terraform, String template, AttributeForm form, List<AttributeRule> parts) {
    /** The names under which the formats store the two halves of a key-value pair. */
    static final List<String> KEYS = List.of("key", "Key", "name", "Name", "ConditionKey");

    static final List<String> VALUES = List.of("value", "Value", "ConditionValue");

    /** The field of a copied block that holds the original block. It serves only to dismiss the block as a whole. */
    static final String ORIGINAL = "";

    /** The form in which an attribute is copied. */
    enum AttributeForm {
        PLAIN,
        /** Only the fact that the attribute is set is copied. */
        PRESENCE,
        /** A map, or a list of key-value pairs that becomes a map. */
        PAIRS,
        /** A list of key-value pairs in which a key can repeat. */
        PAIR_LIST,
        BLOCKS,
        /** A list of blocks that have a name. CloudFormation writes it as a map. */
        NAMED_BLOCKS
    }

    static AttributeRule plain(String name, String terraform, String template) {
        return new AttributeRule(name, terraform, template, AttributeForm.PLAIN, List.of());
    }

    /** An attribute that keeps its Terraform name. */
    static AttributeRule plain(String name, String template) {
        return plain(name, name, template);
    }

    static AttributeRule presence(String name, String template) {
        return new AttributeRule(name, name, template, AttributeForm.PRESENCE, List.of());
    }

    /** A map. If keys are given, only those are copied. */
    static AttributeRule pairs(String name, String terraform, String template, String... keys) {
        List<AttributeRule> parts =
                Stream.of(keys).map(each -> plain(each, each)).toList();
        return new AttributeRule(name, terraform, template, AttributeForm.PAIRS, parts);
    }

    static AttributeRule pairList(String name, String terraform, String template) {
        return new AttributeRule(name, terraform, template, AttributeForm.PAIR_LIST, List.of());
    }

    static AttributeRule blocks(String name, String template, AttributeRule... parts) {
        return new AttributeRule(name, name, template, AttributeForm.BLOCKS, List.of(parts));
    }

    static AttributeRule namedBlocks(String name, String template, AttributeRule... parts) {
        return new AttributeRule(name, name, template, AttributeForm.NAMED_BLOCKS, List.of(parts));
    }

    /** Copies the attributes of the rules out of a resource or a block. */
    static Map<String, AttributeValue> select(List<AttributeRule> rules, AttributeValue source, boolean isTemplate) {
        Map<String, AttributeValue> selected = new LinkedHashMap<>();
        selected.put(ORIGINAL, source);
        for (AttributeRule rule : rules) {
            for (String path : (isTemplate ? rule.template : rule.terraform).split("\\|", -1)) {
                AttributeValue value = source;
                for (String step : path.split("\\.", -1)) {
                    value = step.isEmpty() ? AbsentValue.ABSENT : value.field(step);
                }
                if (!(value instanceof AbsentValue)) {
                    selected.putIfAbsent(rule.name, rule.copy(value, isTemplate));
                }
            }
        }
        return selected;
    }

    private AttributeValue copy(AttributeValue value, boolean isTemplate) {
        if (value instanceof UnknownValue) {
            return value;
        }
        return switch (form) {
            case PLAIN -> value;
            case PRESENCE ->
                value.elements().isEmpty()
                                || (value instanceof TextValue text
                                        && text.text().isEmpty())
                        ? AbsentValue.ABSENT
                        : AttributeValue.of("true");
            case PAIRS -> asMap(value);
            case PAIR_LIST ->
                new ListValue(value.elements().stream()
                        .<AttributeValue>map(each -> new MapValue(
                                ImmutableMap.of("key", firstOf(each, KEYS), "value", firstOf(each, VALUES))))
                        .toList());
            case BLOCKS, NAMED_BLOCKS -> asBlocks(value, isTemplate);
        };
    }

    private AttributeValue asBlocks(AttributeValue value, boolean isTemplate) {
        List<AttributeValue> blocks = new ArrayList<>();
        if (form == AttributeForm.NAMED_BLOCKS && value instanceof MapValue map) {
            map.fields().forEach((key, each) -> {
                Map<String, AttributeValue> block = select(parts, each, isTemplate);
                block.put("name", AttributeValue.of(key));
                blocks.add(new MapValue(block));
            });
        } else {
            value.elements().forEach(each -> blocks.add(new MapValue(select(parts, each, isTemplate))));
        }
        return new ListValue(blocks);
    }

    private AttributeValue asMap(AttributeValue value) {
        Map<String, AttributeValue> entries = new LinkedHashMap<>();
        if (value instanceof MapValue map) {
            entries.putAll(map.fields());
        } else {
            for (AttributeValue pair : value.elements()) {
                if (firstOf(pair, KEYS) instanceof TextValue key) {
                    entries.put(key.text(), firstOf(pair, VALUES));
                }
            }
        }
        if (!parts.isEmpty()) {
            entries.keySet().retainAll(parts.stream().map(AttributeRule::name).toList());
        }
        return new MapValue(entries);
    }

    static AttributeValue firstOf(AttributeValue pair, List<String> names) {
        return names.stream()
                .map(pair::field)
                .filter(each -> !(each instanceof AbsentValue))
                .findFirst()
                .orElse(AbsentValue.ABSENT);
    }
}
