package dsqlsim.importer.infrastructure;

import java.util.List;
import java.util.Map;

/** The value of a resource's attribute, in either input format. */
sealed interface AttributeValue {
    static AttributeValue of(String text) {
        return new TextValue(text, false);
    }

    /** Returns a field of a map or of a Terraform block, which is a list of one map. Every field of an unknown value is unknown. */
    default AttributeValue field(String name) {
        if (this instanceof MapValue map) {
            return map.fields().getOrDefault(name, AbsentValue.ABSENT);
        }
        if (this instanceof ListValue list && !list.items().isEmpty()) {
            return list.items().get(0).field(name);
        }
        return this instanceof UnknownValue ? this : AbsentValue.ABSENT;
    }

    /** Returns the elements of a list. Any other value that is present is a list of itself. */
    default List<AttributeValue> elements() {
        if (this instanceof ListValue list) {
            return list.items();
        }
        return this instanceof AbsentValue ? List.of() : List.of(this);
    }

    /** An attribute that is not set. */
    enum AbsentValue implements AttributeValue {
        ABSENT
    }

    /** A scalar. A sensitive one may be compared, but never reaches an output. */
    record TextValue(String text, boolean sensitive) implements AttributeValue {}

    /** A list. */
    record ListValue(List<AttributeValue> items) implements AttributeValue {}

    /** A map. */
    record MapValue(Map<String, AttributeValue> fields) implements AttributeValue {}

    /** The part of an expression's mentioned resources that its value holds. */
    enum TargetUse {
        /** The expression lists each one. */
        ALL,
        /** Nothing shows a selection, but the files could hide one. A plan shows no functions, such as {@code slice}. */
        PRESUMABLY_ALL,
        /** An index or a condition may select among them. */
        SOME
    }

    /** An attribute of a resource. The attribute is {@code Ref} for that function, and empty if a plan does not show it. */
    record AttributeReference(String address, String attribute) {}

    /** The known texts and the references that make up a value. A text can be sensitive, and has a star for each unknown part. */
    record ValueParts(List<String> texts, List<AttributeReference> references) {
        static final ValueParts NONE = new ValueParts(List.of(), List.of());

        /** Leaves out the other instances of the resources that have an instance among some addresses. */
        ValueParts within(List<String> addresses) {
            List<String> resources =
                    addresses.stream().map(ValueParts::withoutKeys).toList();
            return new ValueParts(
                    texts,
                    references.stream()
                            .filter(each -> addresses.contains(each.address())
                                    || !resources.contains(withoutKeys(each.address())))
                            .toList());
        }

        private static String withoutKeys(String address) {
            return address.replaceAll("\\[[^]]*+]", "");
        }
    }

    /**
     * A value that the files do not state.
     *
     * @param targets addresses of the resources that the value's expression mentions
     * @param sameKey the targets that have the referring resource's own {@code count} or {@code for_each} key
     * @param hidden true if the value may also come from resources that a plan does not name, as through a Terraform local
     * @param flag the option that supplies the value, or empty if that is {@code --value}
     */
    record UnknownValue(
            List<String> targets, TargetUse use, List<String> sameKey, boolean hidden, String flag, ValueParts parts)
            implements AttributeValue {
        /** A value from outside the files. */
        static UnknownValue external(String flag) {
            return new UnknownValue(List.of(), TargetUse.ALL, List.of(), false, flag, ValueParts.NONE);
        }

        static UnknownValue from(String address, String attribute) {
            return new UnknownValue(
                    List.of(address),
                    TargetUse.ALL,
                    List.of(),
                    false,
                    "",
                    new ValueParts(List.of(), List.of(new AttributeReference(address, attribute))));
        }

        UnknownValue with(ValueParts other) {
            return new UnknownValue(targets, use, sameKey, hidden, flag, other);
        }

        /** Returns an unknown part of this value. */
        UnknownValue part() {
            return targets.size() > 1 ? new UnknownValue(targets, TargetUse.SOME, sameKey, hidden, flag, parts) : this;
        }
    }
}
