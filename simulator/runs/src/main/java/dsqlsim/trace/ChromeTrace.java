package dsqlsim.trace;

import dsqlsim.files.JsonFormat;
import dsqlsim.trace.TracedAttempt.TracedMessage;
import dsqlsim.txn.Attempt;
import dsqlsim.world.Node;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/**
 * A recording in Chrome's trace event format, which Perfetto and chrome://tracing open: a process for each region with a track
 * for each node, messages as flows between them, attempts and their commits as spans, faults as a track of their own.
 */
public final class ChromeTrace {
    private static final int FAULTS = 1_000;
    private static final int WORKLOADS = 2_000;
    /** A message is handled in no time; so long a slice can be seen and clicked. */
    private static final long SLICE_NANOS = 1_000;

    /** A message at one end of its way. */
    private record MessageEnd(TracedMessage hop, int id, boolean sending) {
        long at() {
            return sending ? hop.departAt : hop.arrivedAt;
        }

        Node node() {
            return sending ? hop.from : hop.to;
        }
    }

    private final Recording recording;
    private final JsonGenerator json;

    private ChromeTrace(Recording recording, JsonGenerator json) {
        this.recording = recording;
        this.json = json;
    }

    /** Writes it. */
    public static void write(Recording recording, OutputStream to) throws IOException {
        JsonFactory factory = JsonFormat.factory()
                .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .build();
        try (JsonGenerator json = factory.createGenerator(ObjectWriteContext.empty(), to)) {
            new ChromeTrace(recording, json).write();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private void write() {
        json.writeStartObject();
        json.writeStringProperty("displayTimeUnit", "ms");
        json.writeArrayPropertyStart("traceEvents");
        tracks();
        messages();
        attempts();
        faults();
        happenings();
        json.writeEndArray();
        json.writeEndObject();
        json.writeRaw('\n');
    }

    // ---- tracks

    private void tracks() {
        for (int region = 0; region < recording.world.geography().regions().size(); region++) {
            named("process_name", region + 1, 0, recording.world.geography().regionName(region));
        }
        named("process_name", FAULTS, 0, "faults");
        for (int i = 0; i < recording.labels.faults().size(); i++) {
            named("thread_name", FAULTS, i + 1, recording.labels.faults().get(i));
        }
        for (int i = 0; i < recording.labels.workloads().size(); i++) {
            named(
                    "process_name",
                    WORKLOADS + i,
                    0,
                    "transactions of " + recording.labels.workloads().get(i));
        }
        for (Node node : recording.world.nodes()) {
            named("thread_name", node.region + 1, node.id + 1, node.name);
        }
    }

    private void named(String what, int process, int thread, String name) {
        begin("M", what, process, thread);
        json.writeObjectPropertyStart("args");
        json.writeStringProperty("name", name);
        json.writeEndObject();
        json.writeEndObject();
    }

    // ---- messages

    private void messages() {
        List<MessageEnd> ends = new ArrayList<>();
        for (int i = 0; i < recording.hops.size(); i++) {
            TracedMessage hop = recording.hops.get(i);
            ends.add(new MessageEnd(hop, i + 1, true));
            if (hop.arrived()) {
                ends.add(new MessageEnd(hop, i + 1, false));
            }
        }
        ends.sort(Comparator.<MessageEnd>comparingInt(end -> end.node().id).thenComparingLong(MessageEnd::at));
        for (int i = 0; i < ends.size(); i++) {
            MessageEnd end = ends.get(i);
            boolean last = i + 1 == ends.size() || ends.get(i + 1).node().id != end.node().id;
            long room = last ? SLICE_NANOS : ends.get(i + 1).at() - end.at();
            slice(end, Math.min(SLICE_NANOS, room));
            flow(end);
        }
    }

    private void slice(MessageEnd end, long nanos) {
        TracedMessage hop = end.hop();
        at("X", (end.sending() ? "send " : "get ") + hop.name(), end.node(), end.at());
        json.writeStringProperty("cat", "message");
        json.writeName("dur");
        json.writeNumber(micros(nanos));
        json.writeObjectPropertyStart("args");
        json.writeStringProperty(end.sending() ? "to" : "from", end.sending() ? hop.to.name : hop.from.name);
        json.writeStringProperty("says", hop.words());
        long attempt = recording.about.get(end.id() - 1);
        if (attempt != 0) {
            json.writeStringProperty("attempt", Long.toHexString(attempt));
        }
        if (hop.lost()) {
            json.writeStringProperty("fate", "lost");
        } else if (hop.heldAt >= 0) {
            json.writeStringProperty("fate", "held on its way");
        }
        json.writeEndObject();
        json.writeEndObject();
    }

    private void flow(MessageEnd end) {
        if (end.hop().arrived()) {
            at(end.sending() ? "s" : "f", end.hop().name(), end.node(), end.at());
            json.writeStringProperty("cat", "message");
            json.writeNumberProperty("id", end.id());
            if (!end.sending()) {
                json.writeStringProperty("bp", "e");
            }
            json.writeEndObject();
        }
    }

    // ---- the rest

    private void attempts() {
        for (Attempt each : recording.attempts) {
            span(each, "b", each.plan.readOnly() ? "read" : "write", each.startedAt);
            if (each.commitSentAt >= 0) {
                span(each, "b", "commit", each.commitSentAt);
                span(each, "e", "commit", each.endedAt);
            }
            span(each, "e", each.plan.readOnly() ? "read" : "write", each.endedAt);
        }
    }

    private void span(Attempt attempt, String phase, String name, long at) {
        begin(phase, name, WORKLOADS + attempt.plan.workload, 1);
        time(at);
        json.writeStringProperty("cat", "attempt");
        json.writeStringProperty("id", Long.toHexString(attempt.id));
        json.writeObjectPropertyStart("args");
        json.writeStringProperty("outcome", attempt.outcome.label());
        json.writeNumberProperty("try", attempt.number);
        json.writeStringProperty("from", recording.world.geography().regionName(attempt.region));
        json.writeEndObject();
        json.writeEndObject();
    }

    private void faults() {
        for (Recording.FaultPeriod each : recording.allFaults()) {
            long from = Math.max(each.from(), recording.start());
            long until = each.until() < 0 ? recording.end() : Math.min(each.until(), recording.end());
            begin("X", recording.labels.faults().get(each.fault()), FAULTS, each.fault() + 1);
            time(from);
            json.writeStringProperty("cat", "fault");
            json.writeName("dur");
            json.writeNumber(micros(Math.max(0, until - from)));
            json.writeEndObject();
        }
    }

    private void happenings() {
        for (Recording.NodeEvent each : recording.happenings) {
            if (each.node() >= 0) {
                at("i", each.what(), recording.world.node(each.node()), each.at());
                json.writeStringProperty("s", "t");
            } else {
                begin("i", each.what(), FAULTS, 0);
                time(each.at());
                json.writeStringProperty("s", "g");
            }
            json.writeStringProperty("cat", "event");
            json.writeObjectPropertyStart("args");
            if (each.shard() >= 0) {
                json.writeNumberProperty("shard", each.shard());
            }
            if (each.epoch() >= 0) {
                json.writeNumberProperty("epoch", each.epoch());
            }
            json.writeEndObject();
            json.writeEndObject();
        }
    }

    private void at(String phase, String name, Node node, long at) {
        begin(phase, name, node.region + 1, node.id + 1);
        time(at);
    }

    private void begin(String phase, String name, int process, int thread) {
        json.writeRaw('\n');
        json.writeStartObject();
        json.writeStringProperty("ph", phase);
        json.writeStringProperty("name", name);
        json.writeNumberProperty("pid", process);
        json.writeNumberProperty("tid", thread);
    }

    private void time(long nanos) {
        json.writeName("ts");
        json.writeNumber(micros(nanos));
    }

    /** Microseconds, exactly. */
    private static BigDecimal micros(long nanos) {
        return BigDecimal.valueOf(nanos, 3);
    }
}
