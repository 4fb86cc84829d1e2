package dsqlsim.render.junit;

import dsqlsim.render.narrative.Story;
import dsqlsim.render.summary.ConfirmationReport;
import dsqlsim.render.summary.Gist;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.render.summary.Summary;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.LimitResult;
import dsqlsim.report.OccurredFaults;
import dsqlsim.report.Requirement;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** A result as JUnit XML, so that CI shows a missed expectation, a breached objective or a violated check as a failed test. */
public final class JUnitReport {
    private JUnitReport() {}

    /** The ends of a test case. */
    public enum Ending {
        PASSED,
        FAILED,
        SKIPPED
    }

    public record JUnitCase(String group, String name, Ending ending, String message, String detail) {}

    /** A suite of test cases. Its failed cases quote the property {@code reproduce}. */
    public record JUnitSuite(String name, Map<String, String> properties, List<JUnitCase> cases) {}

    /** One suite; a test case for each expectation, each half of an objective, each promised safety check, and each requirement. */
    public static String render(RunResult result, List<Requirement> requirements) {
        List<JUnitCase> cases = new ArrayList<>();
        Summary summary = new Summarizer(result).summary(requirements);
        result.expectations()
                .forEach(each -> cases.add(ofMiss(summary, StatedLimit.expectation(each.text()), of(result, each))));
        result.faults().forEach(fault -> cases.addAll(of(result, summary, fault)));
        new OccurredFaults(result.faults())
                .absentOf(result.limits())
                .forEach(limit -> cases.add(ofAbsentFault(result, limit)));
        result.safety().stream()
                .filter(check -> check.verdict() != SafetyVerdict.NOT_PROMISED || VerdictRules.isFailure(check))
                .forEach(check -> cases.add(of(check)));
        requirements.forEach(requirement -> cases.add(of(requirement)));
        if (result.verdict() != RunVerdict.MET && cases.stream().noneMatch(each -> each.ending() == Ending.FAILED)) {
            cases.add(elsewhere(result));
        }
        cases.replaceAll(each -> each.ending != Ending.FAILED
                ? each
                : new JUnitCase(
                        each.group,
                        each.name,
                        each.ending,
                        each.message,
                        (each.detail + "\n" + summary.text()).strip()));
        return suite(result.scenario().name(), properties(result), cases);
    }

    /** Returns one suite. Its failed cases quote the property {@code reproduce}. */
    public static String suite(String name, Map<String, String> properties, List<JUnitCase> cases) {
        return suites(List.of(new JUnitSuite(name, properties, cases)));
    }

    /** Returns one document with several suites. */
    public static String suites(List<JUnitSuite> suites) {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuites");
            for (JUnitSuite each : suites) {
                write(each.name, each.properties, each.cases, xml);
            }
            end(xml);
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IllegalStateException("writing to memory failed", e);
        }
        return text.append('\n').toString();
    }

    private static JUnitCase of(RunResult result, ExpectationResult expectation) {
        String found = "measured " + Story.found(result, expectation);
        String where = expectation.line() == 0 ? "command line" : "line " + expectation.line();
        return switch (expectation.verdict()) {
            case MET -> new JUnitCase("expectations", expectation.text(), Ending.PASSED, found, where);
            case MISSED -> new JUnitCase("expectations", expectation.text(), Ending.FAILED, found, where);
            case UNKNOWN ->
                new JUnitCase(
                        "expectations",
                        expectation.text(),
                        Ending.FAILED,
                        "unknown: " + (expectation.found() == null ? "no samples" : expectation.found()),
                        where);
        };
    }

    /** The message of the miss that decided is the title of the first screen. Another miss quotes its row. */
    private static JUnitCase ofMiss(Summary summary, StatedLimit limit, JUnitCase plain) {
        return summary.screen()
                .missOf(limit)
                .map(message -> new JUnitCase(plain.group, plain.name, plain.ending, message, plain.detail))
                .orElse(plain);
    }

    private static List<JUnitCase> of(RunResult result, Summary summary, FaultResult fault) {
        ObjectiveResult objective = fault.objective();
        if (objective == null) {
            return List.of();
        }
        List<JUnitCase> cases = new ArrayList<>();
        String unverified = fault.findings().whyUnverified();
        String story = (unverified == null ? "" : "Not verified: " + unverified + ". ") + Story.loss(fault) + " "
                + String.join(" ", Story.recovery(result, fault));
        if (objective.rto() != null) {
            cases.add(half(
                    summary,
                    fault,
                    LimitForm.RTO,
                    objective.rto(),
                    VerdictRules.rtoVerdict(objective),
                    seeds(result, fault, LimitForm.RTO) + story));
        }
        if (objective.rpo() != null) {
            String growing = fault.findings().questions().whyLossCanGrow();
            String loss = unverified == null && growing != null && VerdictRules.rpoVerdict(objective) == Verdict.UNKNOWN
                    ? "Not verified: " + growing + ". " + story
                    : story;
            cases.add(half(
                    summary,
                    fault,
                    LimitForm.RPO,
                    objective.rpo(),
                    VerdictRules.rpoVerdict(objective),
                    seeds(result, fault, LimitForm.RPO) + loss));
        }
        return cases;
    }

    /** The fault can have occurred in other runs, which then decide the verdict. */
    private static JUnitCase ofAbsentFault(RunResult result, LimitResult half) {
        String name =
                half.limit().kind() + " of " + half.limit().subject() + " at most " + Figures.duration(half.bound());
        String message = (half.verdict() == Verdict.UNKNOWN ? "Not verified. " : "")
                + (half.verdict() == Verdict.MISSED ? "Another seed misses it. " : "")
                + "The fault did not occur with seed " + result.run().seed() + ".";
        Ending ending = half.verdict() == Verdict.MET ? Ending.PASSED : Ending.FAILED;
        return new JUnitCase("objectives", name, ending, message, "");
    }

    /** Returns the sentences that precede the story of a run whose pass further seeds reversed; otherwise empty. */
    private static String seeds(RunResult result, FaultResult fault, LimitForm half) {
        return new ConfirmationReport(result)
                .reason(half, List.of(fault))
                .map(each -> each + ". With seed " + result.run().seed() + ", which passed: ")
                .orElse("");
    }

    private static JUnitCase half(
            Summary summary, FaultResult fault, LimitForm what, Double allowed, Verdict verdict, String story) {
        String name =
                what + " of " + fault.id() + " at most " + Figures.duration(allowed) + " (" + fault.disruption() + ")";
        Ending ending = verdict == Verdict.MET ? Ending.PASSED : Ending.FAILED;
        return ofMiss(summary, new StatedLimit(what, fault.id()), new JUnitCase("objectives", name, ending, story, ""));
    }

    private static JUnitCase of(SafetyResult check) {
        String detail = String.join("\n", check.evidence());
        String examined = Figures.count(check.examined()) + " examined";
        String message = check.anomalies().isEmpty() ? examined : examined + ", found " + check.anomalies();
        Ending ending = VerdictRules.isFailure(check)
                ? Ending.FAILED
                : check.verdict() == SafetyVerdict.UNKNOWN ? Ending.SKIPPED : Ending.PASSED;
        return new JUnitCase("safety", check.check(), ending, message, detail);
    }

    private static JUnitCase of(Requirement requirement) {
        if (requirement.isMet()) {
            return new JUnitCase("requirements", requirement.name(), Ending.PASSED, "met", "");
        }
        String detail = String.join("\n", requirement.unmet());
        return new JUnitCase("requirements", requirement.name(), Ending.FAILED, requirement.firstUnmet(), detail);
    }

    /** All cases are of the first replication; another may have failed. */
    private static JUnitCase elsewhere(RunResult result) {
        String verdict = result.verdict().name().toLowerCase(Locale.ROOT);
        return new JUnitCase("run", "overall result", Ending.FAILED, verdict, String.join("\n", Gist.failures(result)));
    }

    private static void write(String name, Map<String, String> properties, List<JUnitCase> cases, XMLStreamWriter xml)
            throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeStartElement("testsuite");
        attribute(xml, "name", "dsqlsim " + name);
        attribute(xml, "tests", Integer.toString(cases.size()));
        attribute(xml, "failures", count(cases, Ending.FAILED));
        attribute(xml, "errors", "0");
        attribute(xml, "skipped", count(cases, Ending.SKIPPED));
        attribute(xml, "time", "0");
        xml.writeCharacters("\n");
        xml.writeStartElement("properties");
        for (Map.Entry<String, String> each : properties.entrySet()) {
            property(xml, each.getKey(), each.getValue());
        }
        end(xml);
        for (JUnitCase one : cases) {
            write(name, properties.get("reproduce"), one, xml);
        }
        end(xml);
    }

    private static Map<String, String> properties(RunResult result) {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("architecture", result.run().architecture());
        properties.put("seed", Long.toString(result.run().seed()));
        properties.put("fingerprint", result.run().fingerprint());
        properties.put("version", result.run().version());
        if (result.run().model() != null) {
            properties.put("model", result.run().model());
        }
        if (result.run().measured() != null) {
            properties.put("measured", "true");
        }
        properties.put("reproduce", result.again());
        return properties;
    }

    private static void property(XMLStreamWriter xml, String name, String value) throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeEmptyElement("property");
        attribute(xml, "name", name);
        attribute(xml, "value", value);
    }

    private static void write(String suite, String reproduce, JUnitCase one, XMLStreamWriter xml)
            throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeStartElement("testcase");
        attribute(xml, "classname", "dsqlsim." + suite + "." + one.group());
        attribute(xml, "name", one.name());
        attribute(xml, "time", "0");
        String element =
                one.ending() == Ending.FAILED ? "failure" : one.ending() == Ending.SKIPPED ? "skipped" : "system-out";
        xml.writeStartElement(element);
        if (one.ending() == Ending.PASSED) {
            xml.writeCharacters(valid(one.message()));
        } else {
            attribute(xml, "message", one.message());
            xml.writeCharacters(valid(body(one) + "\nReproduce: " + reproduce));
        }
        xml.writeEndElement();
        end(xml);
    }

    /** The body repeats the message, because GitLab shows only the body. */
    private static String body(JUnitCase one) {
        return one.detail().isEmpty() ? one.message() : one.message() + "\n" + one.detail();
    }

    private static void end(XMLStreamWriter xml) throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeEndElement();
    }

    private static void attribute(XMLStreamWriter xml, String name, String value) throws XMLStreamException {
        xml.writeAttribute(name, Words.safe(valid(value)));
    }

    private static String count(List<JUnitCase> cases, Ending ending) {
        return Long.toString(
                cases.stream().filter(one -> one.ending() == ending).count());
    }

    /** XML 1.0 has no way to write most control characters and halves of surrogate pairs. */
    private static String valid(String text) {
        StringBuilder valid = new StringBuilder(text.length());
        text.codePoints().forEach(c -> valid.appendCodePoint(isValid(c) ? c : '?'));
        return valid.toString();
    }

    private static boolean isValid(int c) {
        return c == '\n' || c == '\t' || (c >= 0x20 && c <= 0xD7FF) || (c >= 0xE000 && c <= 0xFFFD) || c >= 0x10000;
    }
}
