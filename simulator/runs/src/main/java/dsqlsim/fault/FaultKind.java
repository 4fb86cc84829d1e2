package dsqlsim.fault;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.yaml.Cursor;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * A kind of fault: its name in scenarios, what it does, and how it is read.
 *
 * @param example of how it is written
 * @param meanings what it does to each part of a design; one that it means nothing for is left out
 */
public record FaultKind(
        String name,
        String summary,
        String example,
        Map<Family, Meaning> meanings,
        BiFunction<Cursor, FaultScope, Action> parser) {

    /** Its effect in a product, in one region and in several; null where it means nothing. */
    public record Meaning(String oneRegion, String several) {}

    /** Its effect in a design; null where it means nothing. */
    public String meaningFor(Architecture design) {
        if (design.family() == Family.OTHER) {
            return summary;
        }
        Meaning meaning = meanings.get(design.family());
        if (meaning == null) {
            return null;
        }
        return design.span().several() ? meaning.several : meaning.oneRegion;
    }

    static FaultKind of(String name, String summary, String example, BiFunction<Cursor, FaultScope, Action> parser) {
        return new FaultKind(name, summary, example, new LinkedHashMap<>(), parser);
    }

    FaultKind dsql(String meaning) {
        return dsql(meaning, meaning);
    }

    FaultKind dsql(String singleRegion, String multiRegion) {
        return means(Family.DSQL, singleRegion, multiRegion);
    }

    FaultKind aurora(String meaning) {
        return aurora(meaning, meaning);
    }

    FaultKind aurora(String multiAz, String global) {
        return means(Family.AURORA, multiAz, global);
    }

    FaultKind global(String meaning) {
        return aurora(null, meaning);
    }

    FaultKind selfManaged(String meaning) {
        return means(Family.SELF_MANAGED, meaning, meaning);
    }

    FaultKind lww(String meaning) {
        return means(Family.ACTIVE_ACTIVE, meaning, meaning);
    }

    private FaultKind means(Family family, String oneRegion, String several) {
        meanings.put(family, new Meaning(oneRegion, several));
        return this;
    }

    /** The same in every architecture: it is about clients or links. */
    FaultKind everywhere(String meaning) {
        return dsql(meaning).aurora(meaning).selfManaged(meaning).lww(meaning);
    }
}
