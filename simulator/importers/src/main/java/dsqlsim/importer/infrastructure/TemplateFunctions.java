package dsqlsim.importer.infrastructure;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import dsqlsim.files.JsonFormat;
import dsqlsim.importer.infrastructure.AttributeValue.AbsentValue;
import dsqlsim.importer.infrastructure.AttributeValue.ListValue;
import dsqlsim.importer.infrastructure.AttributeValue.MapValue;
import dsqlsim.importer.infrastructure.AttributeValue.TextValue;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import dsqlsim.importer.infrastructure.AttributeValue.ValueParts;
import dsqlsim.text.UserText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Evaluates the intrinsic functions and conditions of one stack. A result that depends on something unknown is unknown. */
final class TemplateFunctions {
    private static final int DEPTH_MAX = 400;
    private static final int STEPS_MAX = 2_000_000;
    private static final int TEXT_MAX = 1 << 20;
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*+)\\}");
    private static final UnknownValue OUTSIDE = UnknownValue.external("");

    /** The length of the list that a function takes. */
    private static final Map<String, Integer> ARGUMENTS =
            Map.of("Fn::If", 3, "Fn::Equals", 2, "Fn::Not", 1, "Fn::Join", 2, "Fn::Split", 2, "Fn::Select", 2);

    /** Stands for the account within a text. ARNs are compared without it. */
    private static final String ANY_ACCOUNT = "000000000000";

    private final TemplateStack stack;
    private final Map<String, AttributeValue> conditions = new LinkedHashMap<>();

    /** The definitions of all conditions, once one has been sought among the loops. */
    private final Map<String, JsonNode> loopConditions = new LinkedHashMap<>();

    private int depth;
    private int steps;

    TemplateFunctions(TemplateStack stack) {
        this.stack = stack;
    }

    AttributeValue evaluate(JsonNode node) {
        if (depth >= DEPTH_MAX || ++steps > STEPS_MAX) {
            throw stack.error("the template's functions or aliases form a cycle, or expand too far");
        }
        depth++;
        try {
            return node.isObject() ? object(node) : node.isArray() ? list(node) : scalar(node);
        } finally {
            depth--;
        }
    }

    /** Evaluates the {@code Condition} of a resource or an output, which is true if it has none. */
    AttributeValue exists(JsonNode entry) {
        return entry.hasNonNull("Condition") ? condition(entry.get("Condition").asString("")) : truth(true);
    }

    /** Returns the text {@code true} or {@code false}, or an unknown value. */
    private AttributeValue condition(String name) {
        JsonNode definition = stack.section("Conditions").path(name);
        if (definition.isMissingNode()) {
            if (loopConditions.isEmpty()) {
                loopConditions.putAll(stack.entries(stack.section("Conditions")));
            }
            definition = loopConditions.get(name);
        }
        if (definition == null) {
            throw stack.error("the condition " + UserText.quoted(name) + " is not defined");
        }
        if (!conditions.containsKey(name)) {
            AttributeValue value = evaluate(definition);
            if (!(value instanceof UnknownValue
                    || (value instanceof TextValue text && text.text().matches("(?i)true|false")))) {
                throw stack.error("the condition " + UserText.quoted(name) + " must be true or false");
            }
            conditions.put(name, value);
        }
        return conditions.get(name);
    }

    static boolean isTrue(AttributeValue value) {
        return value instanceof TextValue text && text.text().equalsIgnoreCase("true");
    }

    private static AttributeValue scalar(JsonNode node) {
        if (!node.isValueNode() || node.isNull()) {
            return AbsentValue.ABSENT;
        }
        return text(node.asString(""), false);
    }

    /** A dynamic reference names a secret or a stored parameter, which AWS looks up during the deployment. */
    static AttributeValue text(String text, boolean sensitive) {
        return text.contains("{{resolve:")
                ? OUTSIDE.with(new ValueParts(List.of(text), List.of()))
                : new TextValue(text, sensitive);
    }

    private AttributeValue list(JsonNode node) {
        List<AttributeValue> items = new ArrayList<>();
        node.forEach(each -> items.add(evaluate(each)));
        items.removeIf(AbsentValue.class::isInstance);
        return new ListValue(items);
    }

    private AttributeValue object(JsonNode node) {
        String only = node.size() == 1 ? node.propertyNames().iterator().next() : "";
        if (only.equals("Ref")
                || (only.startsWith("Fn::") && !only.startsWith(TemplateStack.LOOP_PREFIX))
                || (only.equals("Condition") && node.get(only).isString())) {
            return call(only, node.get(only));
        }
        Map<String, AttributeValue> fields = new LinkedHashMap<>();
        stack.entries(node).forEach((name, each) -> fields.put(name, evaluate(each)));
        fields.values().removeIf(AbsentValue.class::isInstance);
        return new MapValue(fields);
    }

    private AttributeValue call(String function, JsonNode argument) {
        if (ARGUMENTS.containsKey(function) && !(argument.isArray() && argument.size() == ARGUMENTS.get(function))) {
            throw stack.error(function + " takes a list of length " + ARGUMENTS.get(function));
        }
        return switch (function) {
            case "Ref" -> known(argument, stack::reference);
            case "Fn::GetAtt" ->
                known(
                        argument.isArray() ? argument.path(0) : argument,
                        name -> attribute(name, JsonFormat.text(argument.path(1))));
            case "Fn::GetStackOutput" ->
                known(
                        argument.path("StackName"),
                        name -> known(
                                argument.path("Region"),
                                region -> known(
                                        argument.path("OutputName"),
                                        output -> stack.stackOutput(name, region, output))));
            case "Condition" -> condition(argument.asString(""));
            case "Fn::If" -> {
                AttributeValue holds = condition(JsonFormat.text(argument.path(0)));
                yield holds instanceof UnknownValue ? holds : evaluate(argument.path(isTrue(holds) ? 1 : 2));
            }
            case "Fn::Equals" ->
                known(argument.path(0), left -> known(argument.path(1), right -> truth(left.equals(right))));
            case "Fn::Not" -> known(argument.path(0), holds -> truth(!holds.equalsIgnoreCase("true")));
            case "Fn::And", "Fn::Or" -> connective(argument, function.equals("Fn::Or"));
            case "Fn::FindInMap" -> findInMap(argument);
            case "Fn::Sub" -> substitute(argument);
            case "Fn::Join" ->
                join(
                        JsonFormat.text(argument.path(0)),
                        evaluate(argument.path(1)).elements());
            case "Fn::Split" -> split(JsonFormat.text(argument.path(0)), evaluate(argument.path(1)));
            case "Fn::Select" -> known(argument.path(0), index -> select(index, evaluate(argument.path(1))));
            case "Fn::Length" -> {
                AttributeValue list = evaluate(argument);
                yield list instanceof UnknownValue unknown
                        ? UnknownValue.external(unknown.flag())
                        : AttributeValue.of(String.valueOf(list.elements().size()));
            }
            case "Fn::GetAZs" -> split(",", AttributeValue.of("Ra,Rb,Rc".replace("R", stack.region())));
            case "Fn::ImportValue" -> known(argument, stack::imported);
            default -> OUTSIDE;
        };
    }

    /** Applies a function to an argument that is a known text. */
    private AttributeValue known(JsonNode argument, Function<String, AttributeValue> function) {
        AttributeValue value = evaluate(argument);
        if (value instanceof TextValue text) {
            return function.apply(text.text());
        }
        if (value instanceof UnknownValue unknown) {
            return UnknownValue.external(unknown.flag());
        }
        return value instanceof AbsentValue ? function.apply("") : OUTSIDE;
    }

    /** {@code name} is a resource or a parameter, or has the form {@code RESOURCE.ATTRIBUTE}. */
    private AttributeValue attribute(String name, String attribute) {
        int dot = name.indexOf('.');
        return dot < 0
                ? stack.attribute(name, attribute)
                : stack.attribute(name.substring(0, dot), name.substring(dot + 1));
    }

    private static AttributeValue truth(boolean holds) {
        return AttributeValue.of(String.valueOf(holds));
    }

    /** One operand that equals {@code deciding} settles the result, even if others are unknown. */
    private AttributeValue connective(JsonNode operands, boolean deciding) {
        AttributeValue result = truth(!deciding);
        for (JsonNode each : operands) {
            AttributeValue value = evaluate(each);
            if (value instanceof UnknownValue) {
                result = value;
            } else if (isTrue(value) == deciding) {
                return truth(deciding);
            }
        }
        return result;
    }

    private AttributeValue findInMap(JsonNode argument) {
        JsonNode found = stack.section("Mappings");
        for (int i = 0; i < 3; i++) {
            AttributeValue key = known(argument.path(i), AttributeValue::of);
            if (!(key instanceof TextValue text)) {
                return key;
            }
            found = entry(found, text.text());
        }
        found = found.isMissingNode() ? argument.path(3).path("DefaultValue") : found;
        return found.isMissingNode() ? OUTSIDE : evaluate(found);
    }

    /** Keys keep their spelling, so an unquoted {@code yes} that has become {@code true} must still find the key {@code yes}. */
    private static JsonNode entry(JsonNode map, String key) {
        return map.properties().stream()
                .filter(each ->
                        !map.has(key) && TemplateScalars.resolve(each.getKey()).equals(key))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(map.path(key));
    }

    private AttributeValue substitute(JsonNode argument) {
        String text = JsonFormat.text(argument.isArray() ? argument.path(0) : argument);
        JsonNode own = argument.path(1);
        List<AttributeValue> parts = new ArrayList<>();
        int end = 0;
        for (Matcher variable = VARIABLE.matcher(text); variable.find(); end = variable.end()) {
            String name = variable.group(1).strip();
            parts.add(AttributeValue.of(text.substring(end, variable.start())));
            if (name.startsWith("!")) {
                parts.add(AttributeValue.of("${" + name.substring(1) + "}"));
            } else {
                parts.add(own.has(name) ? evaluate(own.get(name)) : attribute(name, ""));
            }
        }
        parts.add(AttributeValue.of(text.substring(end)));
        return join("", parts);
    }

    private AttributeValue join(String separator, List<AttributeValue> parts) {
        List<String> texts = new ArrayList<>();
        List<UnknownValue> unknown = new ArrayList<>();
        boolean sensitive = false;
        long length = 0;
        for (AttributeValue each : parts) {
            if (each instanceof TextValue text) {
                texts.add(text.text());
                sensitive |= text.sensitive();
                length += text.text().length() + separator.length();
            } else if (each.equals(TemplateStack.ACCOUNT)) {
                texts.add(ANY_ACCOUNT);
            } else {
                UnknownValue value = each instanceof UnknownValue own ? own : OUTSIDE;
                unknown.add(value);
                texts.add(
                        value.parts().texts().isEmpty()
                                ? "*"
                                : value.parts().texts().getFirst());
                length += texts.getLast().length();
            }
        }
        if (length > TEXT_MAX) {
            throw stack.error("a function of the template gives a text of more than " + TEXT_MAX + " characters");
        }
        if (unknown.isEmpty()) {
            return text(String.join(separator, texts), sensitive);
        }
        return new UnknownValue(
                unknown.stream()
                        .flatMap(each -> each.targets().stream())
                        .distinct()
                        .toList(),
                unknown.stream()
                        .map(UnknownValue::use)
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                List.of(),
                false,
                unknown.stream()
                        .map(UnknownValue::flag)
                        .filter(each -> !each.isEmpty())
                        .findFirst()
                        .orElse(""),
                new ValueParts(
                        List.of(String.join(separator, texts)),
                        unknown.stream()
                                .flatMap(each -> each.parts().references().stream())
                                .distinct()
                                .toList()));
    }

    static AttributeValue split(String separator, AttributeValue value) {
        if (!(value instanceof TextValue text) || separator.isEmpty()) {
            return value;
        }
        return new ListValue(Splitter.on(separator)
                .trimResults()
                .splitToStream(text.text())
                .<AttributeValue>map(each -> new TextValue(each, text.sensitive()))
                .toList());
    }

    private static AttributeValue select(String index, AttributeValue list) {
        Integer at = Ints.tryParse(index);
        if (list instanceof UnknownValue unknown) {
            return unknown.part();
        }
        return at == null || at < 0 || at >= list.elements().size()
                ? OUTSIDE
                : list.elements().get(at);
    }
}
