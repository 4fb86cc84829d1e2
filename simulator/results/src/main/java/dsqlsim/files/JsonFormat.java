package dsqlsim.files;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/** The settings of every JSON reader and writer. They are part of the file formats, so a change can affect stored files. */
public final class JsonFormat {
    private static final int DEPTH_MAX = 1000;
    private static final int STRING_LENGTH_MAX = 20_000_000;

    static final StreamReadConstraints READ_LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(DEPTH_MAX)
            .maxStringLength(STRING_LENGTH_MAX)
            .build();

    private JsonFormat() {}

    /** Returns the settings for streaming. Byte output escapes each character outside the Basic Multilingual Plane. */
    public static JsonFactoryBuilder factory() {
        return JsonFactory.builderWithJackson2Defaults()
                .streamReadConstraints(READ_LIMITS)
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(DEPTH_MAX)
                        .build());
    }

    /**
     * Returns the settings for records and trees. Keys keep their declared order, and enums use their names. An unknown key is an error,
     * and so is a value of another type. A missing or null primitive is zero, and text after the first value is ignored.
     */
    public static JsonMapper.Builder mapper() {
        return JsonMapper.builder(factory().build())
                .configureForJackson2()
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .withCoercionConfig(
                        LogicalType.Textual,
                        text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                                .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                                .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail));
    }

    /** Returns the text of a scalar, which is {@code "null"} for a null. Any other node gives the empty text. */
    public static String text(JsonNode node) {
        return node.isNull() ? "null" : node.asString("");
    }

    /** Returns the text of an optional scalar. Only a null or a missing node gives the default; an array or an object gives the empty text. */
    public static String text(JsonNode node, String defaultText) {
        return node.isContainer() ? "" : node.asString(defaultText);
    }
}
