package dsqlsim.report;

import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.ClientGroup;
import dsqlsim.report.AssessmentResult.DesignPart;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.ServiceCurve;
import dsqlsim.report.AssessmentResult.TransactionType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The drawings of an assessment: service over time, and the regions with their clients. */
final class AssessmentPictures {
    private static final double CURVE_WIDTH = 330;
    private static final double CURVE_HEIGHT = 112;
    private static final double LEFT = 42;
    private static final double RIGHT = CURVE_WIDTH - 6;
    private static final double TOP = 24;
    private static final double BOTTOM = CURVE_HEIGHT - 20;
    private static final double ENDED_LABEL_WIDTH = 85;

    private static final String BEFORE = "As it is";
    private static final String AFTER = "One run with the remedy";

    private static final double COLUMN = 190;
    private static final double BOX = 160;
    private static final double BOX_HEIGHT = 36;
    private static final double ROW = 56;

    /** The characters that fit into a box. */
    private static final int LABEL_LENGTH = 24;

    private AssessmentPictures() {}

    /** Returns the service during a failure, beside the same after a remedy if {@code after} is not null. Both have one time axis. */
    static String curves(FailureEffect before, FailureEffect after) {
        ServiceCurve one = before.service();
        ServiceCurve other = after == null ? one : after.service();
        double from = Math.min(one.from(), other.from());
        double to = Math.max(end(one), end(other));
        return pair(curve(BEFORE, before, from, to), after == null ? "" : curve(AFTER, after, from, to));
    }

    private static String pair(String before, String after) {
        return "<div class=\"curves\">" + before + after + "</div>";
    }

    private static double end(ServiceCurve curve) {
        return curve.from() + curve.step() * Math.max(1, curve.served().size());
    }

    private static String curve(String title, FailureEffect effect, double from, double to) {
        ServiceCurve curve = effect.service();
        double perSecond = (RIGHT - LEFT) / (to - from);
        double width = curve.step() * perSecond;
        double start = LEFT + (curve.from() - from) * perSecond;
        StringBuilder served = new StringBuilder();
        StringBuilder unserved = new StringBuilder();
        for (int i = 0; i < curve.served().size(); i++) {
            Double share = curve.served().get(i);
            if (share != null) {
                double y = BOTTOM - share * (BOTTOM - TOP);
                bar(served, start + i * width, width, y, BOTTOM);
                bar(unserved, start + i * width, width, TOP, y);
            }
        }
        double ended = LEFT + (end(curve) - from) * perSecond;
        boolean staysDown = effect.detail().permanent() && effect.back() == null;
        if (staysDown && ended < RIGHT) {
            bar(unserved, ended, RIGHT - ended, TOP, BOTTOM);
        }
        double failure = LEFT - from * perSecond;
        Svg svg = new Svg()
                .text("title", "start", LEFT, 14, title)
                .rect("frame", LEFT, TOP, RIGHT - LEFT, BOTTOM - TOP)
                .path("served", served.toString())
                .path("unserved", unserved.toString())
                .line("failure", failure, TOP - 4, failure, BOTTOM + 4)
                .text("axis", "end", LEFT - 4, TOP + 8, "100 %")
                .text("axis", "end", LEFT - 4, BOTTOM, "0")
                .text("axis", "middle", failure, CURVE_HEIGHT - 4, "failure")
                .text("axis", "end", RIGHT, CURVE_HEIGHT - 4, "+" + AssessmentWords.time(Math.rint(to)));
        if (!staysDown && RIGHT - ended > ENDED_LABEL_WIDTH) {
            svg.text("axis", "start", ended + 5, (TOP + BOTTOM) / 2 + 4, "end of the run");
        }
        return svg.picture("curve", CURVE_WIDTH, CURVE_HEIGHT, title + ": " + AssessmentWords.effect(effect));
    }

    private static void bar(StringBuilder path, double x, double width, double top, double bottom) {
        if (bottom > top) {
            path.append('M').append(tenths(x)).append(' ').append(tenths(top));
            path.append('H').append(tenths(x + width)).append('V').append(tenths(bottom));
            path.append('H').append(tenths(x)).append('Z');
        }
    }

    private static String tenths(double value) {
        long tenths = Math.round(value * 10);
        return tenths / 10 + "." + tenths % 10;
    }

    /** Returns one column for each region. Its rows are the traffic switch, the application, the database, the backups and the operator. */
    static String regions(AssessedArchitecture system) {
        Set<String> names = new LinkedHashSet<>(system.regions());
        system.clients().forEach(each -> names.add(each.region()));
        system.design().forEach(each -> names.add(each.region()));
        names.add(system.witness());
        names.remove(null);
        List<String> columns = List.copyOf(names);
        Svg svg = new Svg();
        double clientsTop =
                system.design().stream().anyMatch(each -> each.kind().equals("switch")) ? ROW + 2 : 2;
        double databaseTop = clientsTop + ROW;
        double backupsTop = databaseTop + BOX_HEIGHT + 8;
        double operatorTop = backupsTop + BOX_HEIGHT + 8;
        double middle = databaseTop + BOX_HEIGHT / 2;
        int last = system.witness() == null ? system.regions().size() - 1 : columns.indexOf(system.witness());
        svg.line("replication", centre(0), middle, centre(Math.max(0, last)), middle);
        for (ClientGroup clients : system.clients()) {
            for (int i = 0; i < clients.endpoints().size(); i++) {
                int to = system.regions().indexOf(clients.endpoints().get(i));
                double from = centre(columns.indexOf(clients.region()));
                svg.line(
                        i == 0 ? "home" : "failover",
                        from,
                        clientsTop + BOX_HEIGHT,
                        centre(Math.max(0, to)),
                        databaseTop);
            }
        }
        double standby = 0;
        for (DesignPart each : system.design()) {
            double x = each.region() == null ? 0 : centre(columns.indexOf(each.region()));
            if (each.kind().equals("switch")) {
                svg.line("home", x, BOX_HEIGHT, x, clientsTop).line("failover", x, BOX_HEIGHT + 2, standby, clientsTop);
            } else if (each.kind().equals("standby") && each.region() != null) {
                standby = x;
                svg.line(
                        "failover",
                        x,
                        clientsTop + BOX_HEIGHT,
                        system.regions().contains(each.region()) ? x : centre(0),
                        databaseTop);
            }
        }
        for (int i = 0; i < columns.size(); i++) {
            String region = columns.get(i);
            List<DesignPart> parts = system.design().stream()
                    .filter(each -> region.equals(each.region()))
                    .toList();
            List<String> workloads = system.clients().stream()
                    .filter(each -> each.region().equals(region))
                    .map(ClientGroup::name)
                    .toList();
            double rate = system.transactions().stream()
                    .filter(each -> workloads.contains(each.workload()))
                    .mapToDouble(TransactionType::rate)
                    .sum();
            if (workloads.isEmpty()) {
                part(svg, parts, "standby", i, clientsTop);
            } else {
                box(svg, "clients", i, clientsTop, String.join(", ", workloads), Figures.rate(rate) + " in " + region);
            }
            if (system.regions().contains(region)) {
                box(
                        svg,
                        "database",
                        i,
                        databaseTop,
                        region,
                        parts.isEmpty() ? "database" : parts.get(0).label());
            } else if (region.equals(system.witness())) {
                box(svg, "witness", i, databaseTop, region, "witness");
            }
            part(svg, parts, "switch", i, 2);
            part(svg, parts, "backups", i, backupsTop);
            part(svg, parts, "operator", i, operatorTop);
        }
        double height = (system.design().isEmpty() ? databaseTop : operatorTop) + BOX_HEIGHT + 2;
        return svg.picture("regions", columns.size() * COLUMN, height, "The system by region");
    }

    private static void part(Svg svg, List<DesignPart> parts, String kind, int column, double top) {
        parts.stream()
                .filter(each -> each.kind().equals(kind))
                .findFirst()
                .ifPresent(each -> box(svg, kind, column, top, title(each), each.label()));
    }

    static String title(DesignPart part) {
        return switch (part.kind()) {
            case "standby" -> "Standby application";
            case "switch" -> "Traffic switch";
            default -> Story.capitalized(part.kind());
        };
    }

    private static double centre(int column) {
        return (column + 0.5) * COLUMN;
    }

    private static void box(Svg svg, String style, int column, double top, String title, String detail) {
        svg.rect(style, centre(column) - BOX / 2, top, BOX, BOX_HEIGHT)
                .text("title", "middle", centre(column), top + 15, clipped(title, LABEL_LENGTH - 3))
                .text("axis", "middle", centre(column), top + 29, clipped(detail, LABEL_LENGTH + 2));
    }

    static String clipped(String text, int length) {
        return text.codePointCount(0, text.length()) <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(0, length - 3)) + "...";
    }
}
