package dsqlsim.importer.infrastructure;

import dsqlsim.importer.infrastructure.AttributeValue.MapValue;
import dsqlsim.yaml.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One deployed or planned resource, in a form that does not depend on the input format. */
final class CloudResource {
    /**
     * The place of a declaration. For Terraform, whose JSON is one line, the line is 0 and the stack is empty. Errors give {@code path} as
     * it was typed, and reports give {@code file}, which is never absolute.
     */
    record Declaration(String path, String file, int line, String stack, String address, String type) {
        boolean isInTemplate() {
            return !stack.isEmpty();
        }

        Problem problem(String message) {
            return new Problem(path, line, line == 0 ? 0 : 1, address + ": " + message);
        }
    }

    private final Declaration declaration;
    private final ResourceKind kind;
    private final ResourceAttribute attributes;

    /** {@code source} holds the attributes as the file states them. */
    CloudResource(
            Declaration declaration,
            ResourceKind kind,
            AttributeValue source,
            AttributeValue region,
            SuppliedValues supplied) {
        this.declaration = declaration;
        this.kind = kind;
        AttributeUse use = new AttributeUse();
        AttributeValue tracked = use.track(source);
        use.markRead(tracked.field("region"));
        Map<String, AttributeValue> selected = kind.select(tracked, declaration.isInTemplate());
        selected.put("region", region);
        attributes = new ResourceAttribute(declaration, "", new MapValue(selected), supplied, use);
    }

    /** Returns the attributes that are set, have not been read so far, and are not known to be harmless. */
    List<String> reportedAttributes() {
        return attributes.use().unread(kind, HarmlessAttributes.UNREPORTED);
    }

    /** Returns the reported attributes that can turn a FAIL into a PASS, and have no finding yet. */
    List<String> unverifiedAttributes() {
        return attributes.use().unread(kind, HarmlessAttributes.UNREPORTED, HarmlessAttributes.WITH_CAVEAT).stream()
                .filter(each -> !TemplateProperties.isUnknown(declaration.type(), each))
                .toList();
    }

    Declaration declaration() {
        return declaration;
    }

    String address() {
        return declaration.address();
    }

    ResourceKind kind() {
        return kind;
    }

    ResourceAttribute get(String name) {
        return attributes.get(name);
    }

    String region() {
        return get("region").region();
    }

    /** Returns false only if the resource is known to be in another region. */
    boolean mayBeIn(String region) {
        return get("region").comparable().map(region::equals).orElse(true);
    }

    /** Returns true if AWS generates the name, and another stack can receive it as a parameter. The two cannot be compared. */
    boolean hasGeneratedNameFor(Declaration other) {
        return !declaration.stack().equals(other.stack())
                && get("name").comparable().isEmpty();
    }

    /** Returns the value of a tag, including the default tags of a Terraform provider. */
    Optional<String> tag(String key) {
        return get("tags_all").get(key).comparable().or(() -> {
            ResourceAttribute own = get("tags").get(key);
            return own.isPresent() ? Optional.of(own.compared()) : Optional.empty();
        });
    }
}
