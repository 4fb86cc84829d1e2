package dsqlsim.importer.infrastructure;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dsqlsim.files.JsonFormat;
import dsqlsim.importer.infrastructure.AttributeValue.AbsentValue;
import dsqlsim.importer.infrastructure.AttributeValue.AttributeReference;
import dsqlsim.importer.infrastructure.AttributeValue.TargetUse;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import dsqlsim.importer.infrastructure.AttributeValue.ValueParts;
import dsqlsim.importer.infrastructure.TerraformReader.TerraformInstance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The {@code configuration} of a plan. It follows references through variables and module outputs to resources. */
final class TerraformConfiguration {
    private static final String KEY = "(\\[(?:\\d++|\"(?:[^\"\\\\]|\\\\.)*+\")\\])?";
    private static final Pattern MODULE = Pattern.compile("module\\.([^.\\[]++)" + KEY + "(?:\\.([^.\\[]++))?");
    private static final Pattern MODULE_STEP = Pattern.compile("module\\.([^.\\[]++)" + KEY);
    private static final Pattern NAMED = Pattern.compile("([^.\\[]++)\\.([^.\\[]++)" + KEY);
    private static final Pattern STEP = Pattern.compile("\\.[^.\\[]++|" + KEY);

    /** The end of a reference that identifies its resource. Any other attribute, such as a zone, can be an index. */
    private static final Pattern IDENTITY = Pattern.compile("|\\.(\\w+_)?(id|arn|name|identifier)");

    private final JsonNode root;
    private final String prefix;
    private final Set<String> modules = new LinkedHashSet<>();

    /** The instances of each resource, by its address without a key. */
    private final ListMultimap<String, TerraformInstance> instances = ArrayListMultimap.create();

    /** The configuration of each resource, by its module and its address in that module. */
    private final Map<String, Map<String, JsonNode>> resources = new LinkedHashMap<>();

    /** {@code prefix} starts the address of every resource of this file. */
    TerraformConfiguration(JsonNode root, String prefix, List<TerraformInstance> all) {
        this.root = root;
        this.prefix = prefix;
        for (TerraformInstance each : all) {
            instances.put(join(each.module(), each.type() + "." + each.name()), each);
            for (String module = each.module(); !module.isEmpty(); module = parent(module)) {
                modules.add(module);
            }
        }
    }

    JsonNode expressions(TerraformInstance instance) {
        return resource(instance).path("expressions");
    }

    /** Returns the key of the instance's provider configuration, such as {@code aws.ohio}; empty in a state. */
    String provider(TerraformInstance instance) {
        return JsonFormat.text(resource(instance).path("provider_config_key"));
    }

    /** Returns the region that a provider configuration states as a constant or a variable, or else the empty text. */
    String providerRegion(String provider) {
        JsonNode config = root.path("configuration").path("provider_config").path(provider);
        return constant(
                JsonFormat.text(config.path("module_address")),
                config.path("expressions").path("region"));
    }

    private String constant(String module, JsonNode expression) {
        JsonNode references = expression.path("references");
        if (references.size() != 1 || !references.path(0).asString("").startsWith("var.")) {
            return expression.path("constant_value").asString("");
        }
        return variable(module, references.get(0).asString("").substring("var.".length()));
    }

    /** Returns the value of a variable, or the empty text unless the plan shows it as a scalar. */
    private String variable(String module, String name) {
        if (module.isEmpty()) {
            return root.path("variables").path(name).path("value").asString("");
        }
        JsonNode argument = call(module).path("expressions").path(name);
        return argument.isMissingNode()
                ? module(module).path("variables").path(name).path("default").asString("")
                : constant(parent(module), argument);
    }

    /**
     * Describes a value that is unknown until the plan is applied. If its expressions refer only to known values, they gave null, and
     * the provider computes the attribute. It then counts as not set.
     */
    AttributeValue resolve(TerraformInstance instance, List<JsonNode> expressions) {
        ReferenceSearch search = new ReferenceSearch();
        search.hidden = expressions.isEmpty();
        search.selects = expressions.size() > 1;

        for (JsonNode each : expressions) {
            search.follow(instance.module(), each, resource(instance).path("for_each_expression"));
        }
        if (search.targets.isEmpty() && !search.hidden && !search.external) {
            return AbsentValue.ABSENT;
        }
        List<String> sameKey = search.targets.values().stream()
                .filter(each -> search.keyed && haveSameKey(instance, each))
                .map(each -> prefix + each.address())
                .toList();
        TargetUse use = search.bundled || search.hidden ? TargetUse.PRESUMABLY_ALL : TargetUse.ALL;
        UnknownValue value = new UnknownValue(
                List.copyOf(search.targets.keySet()),
                use,
                sameKey,
                search.hidden && !search.external,
                "",
                new ValueParts(List.copyOf(search.texts), List.copyOf(search.attributes)));
        return search.selects ? value.part() : value;
    }

    /** A name is distinctive, also as the key of a module. An index counts only between resources with equally many instances. */
    private boolean haveSameKey(TerraformInstance instance, TerraformInstance target) {
        String key = instance.key().isEmpty()
                ? lastStep(instance.module()).map(step -> step.group(2)).orElse("")
                : instance.key();
        if (key.startsWith("[\"")) {
            return target.address().contains(key);
        }
        return !key.isEmpty() && target.key().equals(key) && keys(target).equals(keys(instance));
    }

    private List<String> keys(TerraformInstance instance) {
        return instances.get(join(instance.module(), instance.type() + "." + instance.name())).stream()
                .map(TerraformInstance::key)
                .toList();
    }

    /** The resources that some expressions reach. */
    private final class ReferenceSearch {
        private final Map<String, TerraformInstance> targets = new LinkedHashMap<>();
        private final Set<String> visited = new LinkedHashSet<>();
        private final Set<AttributeReference> attributes = new LinkedHashSet<>();

        /** The values of the variables that were reached. */
        private final Set<String> texts = new LinkedHashSet<>();

        /** True if a local was reached. A plan does not show its definition. */
        private boolean hidden;

        /** True if a data source was reached, which can name something outside the plan. */
        private boolean external;

        /** True if an expression uses the key of its own instance. */
        private boolean keyed;

        /** True if an expression has an index, or an input that can serve as an index or a condition. */
        private boolean selects;

        /** True if one reference stands for several resources. */
        private boolean bundled;

        /** The number of times that a resource was reached. */
        private int reached;

        void follow(String module, JsonNode expression, JsonNode forEach) {
            List<String> references = new ArrayList<>();
            expression
                    .findValues("references")
                    .forEach(list -> list.forEach(each -> references.add(JsonFormat.text(each))));
            for (String each : references) {
                if (!isOnlyPrefix(each, references) && visited.add(module + " " + each)) {
                    int before = reached;
                    followReference(module, each, forEach);
                    selects |= reached == before;
                    bundled |= reached > before + 1;
                }
            }
        }

        /** Terraform also lists every prefix of a reference. A further occurrence of a prefix is a reference of its own. */
        private static boolean isOnlyPrefix(String reference, List<String> all) {
            List<String> endings = all.stream()
                    .filter(each -> each.startsWith(reference + ".") || each.startsWith(reference + "["))
                    .map(each -> each.substring(reference.length()))
                    .toList();
            long explained = endings.stream().filter(STEP.asMatchPredicate()).count();
            return !endings.isEmpty() && Collections.frequency(all, reference) <= Math.max(1, explained);
        }

        private void followReference(String module, String reference, JsonNode forEach) {
            Matcher named = NAMED.matcher(reference);
            if (!named.lookingAt()) {
                return;
            }
            switch (named.group(1)) {
                case "var" -> {
                    selects |= named.end(2) < reference.length();
                    if (named.end(2) == reference.length()) {
                        texts.add(variable(module, named.group(2)));
                    }
                    if (!module.isEmpty()) {
                        JsonNode call = call(module);
                        follow(
                                parent(module),
                                call.path("expressions").path(named.group(2)),
                                call.path("for_each_expression"));
                    }
                }
                case "module" -> followOutput(module, reference);
                case "local" -> hidden = true;
                case "data" -> external = true;
                case "each", "count" -> {
                    keyed = true;
                    selects = true;
                    if (named.group(2).equals("value")) {
                        follow(module, forEach, MissingNode.getInstance());
                    }
                }
                default -> {
                    selects |=
                            !IDENTITY.matcher(reference.substring(named.end())).matches();
                    for (TerraformInstance each : instances.get(join(module, named.group(1) + "." + named.group(2)))) {
                        if (named.group(3) == null || each.key().equals(named.group(3))) {
                            targets.put(prefix + each.address(), each);
                            attributes.add(new AttributeReference(
                                    prefix + each.address(),
                                    reference.substring(named.end()).replaceFirst("^\\.", "")));
                            reached++;
                        }
                    }
                }
            }
        }

        private void followOutput(String module, String reference) {
            Matcher matcher = MODULE.matcher(reference);
            if (!matcher.lookingAt()) {
                return;
            }
            selects |= matcher.end() < reference.length();
            String call = join(module, "module." + matcher.group(1));
            String keyed = call + "[";
            for (String child : modules) {
                boolean meant = matcher.group(2) == null
                        ? (child.equals(call) || child.startsWith(keyed))
                                && parent(child).equals(module)
                        : child.equals(call + matcher.group(2));
                if (meant) {
                    JsonNode outputs = module(child).path("outputs");
                    follow(
                            child,
                            matcher.group(3) == null ? outputs : outputs.path(matcher.group(3)),
                            MissingNode.getInstance());
                }
            }
        }
    }

    private JsonNode resource(TerraformInstance instance) {
        return resources
                .computeIfAbsent(instance.module(), this::resourcesOf)
                .getOrDefault(instance.type() + "." + instance.name(), MissingNode.getInstance());
    }

    private Map<String, JsonNode> resourcesOf(String module) {
        Map<String, JsonNode> byAddress = new LinkedHashMap<>();
        for (JsonNode each : module(module).path("resources")) {
            byAddress.putIfAbsent(JsonFormat.text(each.path("address")), each);
        }
        return byAddress;
    }

    private JsonNode module(String address) {
        return address.isEmpty()
                ? root.path("configuration").path("root_module")
                : call(address).path("module");
    }

    private JsonNode call(String address) {
        return lastStep(address)
                .map(step -> module(parent(address)).path("module_calls").path(step.group(1)))
                .orElse(MissingNode.getInstance());
    }

    private static String parent(String address) {
        return address.substring(
                0, lastStep(address).map(step -> Math.max(0, step.start() - 1)).orElse(0));
    }

    private static Optional<MatchResult> lastStep(String address) {
        return MODULE_STEP.matcher(address).results().reduce((first, second) -> second);
    }

    private static String join(String module, String name) {
        return module.isEmpty() ? name : module + "." + name;
    }
}
