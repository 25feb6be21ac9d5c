package muster.pages.picture;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.check.node.FaultPeriod;
import muster.engine.evidence.Evidence.FaultRecord;
import muster.engine.history.OperationList;
import muster.engine.member.Prediction;
import muster.engine.report.Findings;
import muster.engine.report.Findings.Gap;
import muster.engine.report.Findings.RolePeriod;
import muster.engine.report.Report;

/**
 * A picture of one run with a common time axis, whose zero is the injection. From top to bottom, it shows the role of each member, the
 * latency of each call, and the acknowledged writes per second.
 *
 * @param report the run
 * @param title describes the picture for screen readers
 * @param fromNanos the time at the left edge, since the start of the run
 * @param toNanos the time at the right edge, since the start of the run
 */
public record Picture(Report report, String title, long fromNanos, long toNanos) {

    private static final double FAULT_BAR = 20;
    private static final double PANEL_TITLE = 26;
    private static final double AXIS = 40;
    private static final int NARROW = 500;
    private static final long SHORTEST_NANOS = 1_000_000_000;
    private static final double LABEL = 22;

    /** Returns a picture of the whole run, from its first step on. */
    public static Picture ofRun(Report report) {
        Findings findings = report.findings();
        long steps = report.evidence().stepsBeginNanos();
        long from = steps > Long.MIN_VALUE ? steps : beginNanos(report);
        long to = Math.max(findings.endNanos(), from + SHORTEST_NANOS);
        return new Picture(report, "The run from start to end", from, to);
    }

    private static long beginNanos(Report report) {
        OperationList calls = report.evidence().calls();
        return LongStream.concat(
                        report.findings().lanes().stream()
                                .flatMap(lane -> lane.stretches().stream())
                                .mapToLong(RolePeriod::fromNanos),
                        IntStream.range(0, calls.size()).mapToLong(calls::dueNanos))
                .min()
                .orElse(0);
    }

    /**
     * Returns an enlarged picture of the longest time without acknowledged writes. The result is empty if that time is not longer than
     * ordinary jitter, or if it is large enough in the picture of the whole run.
     */
    public static Optional<Picture> ofOutage(Report report) {
        Picture run = ofRun(report);
        Optional<Interval> outage = report.findings().gaps().stream()
                .filter(gap -> gap.of().equals("all") && gap.kind().equals("writes") && gap.window() != null)
                .map(Gap::window)
                .map(Objects::requireNonNull)
                .findFirst();
        if (outage.isEmpty()
                || outage.get().widthNanos() < Prediction.NO_GAP_LIMIT.toNanos()
                || outage.get().widthNanos() * 4 > run.toNanos() - run.fromNanos()) {
            return Optional.empty();
        }
        Interval gap = outage.get();
        long margin = Math.max(gap.widthNanos() / 4, 20_000_000);
        return Optional.of(new Picture(
                report,
                "The write outage in detail",
                Math.max(run.fromNanos(), gap.fromNanos() - margin),
                Math.min(run.toNanos(), gap.toNanos() + margin)));
    }

    /**
     * Draws the picture as one {@code svg} element.
     *
     * @param width the width in pixels; a width below 500 selects the layout for phones
     * @param id an ID that is unique within the page
     */
    public String draw(int width, String id) {
        boolean narrow = width < NARROW;
        List<PictureFrame.Row> rows = PictureFrame.rows(report);
        double left = narrow ? 50 : Math.clamp(LanePicture.nameWidth(rows), 64, 110);
        TimeAxis axis = new TimeAxis(fromNanos, toNanos, report.findings().zeroNanos(), left, width - 10);
        PictureFrame injectionContext = new PictureFrame(report, axis, id);
        PhaseMarkers markers = new PhaseMarkers(injectionContext);
        Legend legend = new Legend(injectionContext);
        double lanesTop = FAULT_BAR + markers.height() + 6;
        double lanesBottom = lanesTop + LanePicture.height(rows.size());
        Box latency = new Box(left, lanesBottom + PANEL_TITLE, width - 10 - left, narrow ? 170 : 210);
        Box rate = new Box(left, latency.bottom() + PANEL_TITLE + 8, width - 10 - left, narrow ? 70 : 84);
        double height = rate.bottom() + AXIS + legend.height(width) + 4;

        Svg svg = open(width, height, id, description());
        fault(svg, axis, rate.bottom());
        time(svg, axis, lanesTop, rate.bottom());
        markers.draw(svg, FAULT_BAR + 2, rate.bottom());
        new LanePicture(injectionContext, lanesTop).draw(svg);
        svg.text(
                left,
                latency.y() - 8,
                "panel",
                narrow ? "latency of each call" : "latency of each call, at its scheduled time");
        new LatencyPlot(injectionContext, latency).draw(svg);
        ThroughputPlot throughput = new ThroughputPlot(injectionContext, rate);
        svg.text(left, rate.y() - 8, "panel", "acknowledged writes per second");
        throughput.draw(svg);
        legend.draw(svg, rate.bottom() + AXIS, width);
        return svg.close().toString();
    }

    /** Like {@link #draw}, with the faults and the roles alone, on the clock of the page: the report of a client program counts from the fault, an exam from its start. */
    public String drawRoles(int width, String id) {
        List<PictureFrame.Row> rows = PictureFrame.rows(report);
        double left = width < NARROW ? 50 : Math.clamp(LanePicture.nameWidth(rows), 64, 110);
        long zero = report.findings().ofClientProgram() ? report.findings().zeroNanos() : fromNanos;
        long until = Math.max(
                fromNanos + SHORTEST_NANOS, Math.min(toNanos, report.evidence().stepsEndNanos()));
        PictureFrame frame = new PictureFrame(report, new TimeAxis(fromNanos, until, zero, left, width - 10), id);
        Legend legend = Legend.ofRoles(frame);
        List<FaultPeriod> faults = FaultPeriod.of(report.evidence()).stream()
                .filter(fault -> !fault.nested() && fault.overlaps(fromNanos, until))
                .toList();
        double top = faults.isEmpty() ? 0 : FAULT_BAR;
        double bottom = top + LanePicture.height(rows.size());
        Svg svg = open(
                width,
                bottom + AXIS + legend.height(width),
                id,
                "Roles: %s.".formatted(rows.stream().map(Picture::parts).collect(Collectors.joining("; "))));
        faults.forEach(fault -> band(svg, frame.axis(), fault, bottom));
        time(svg, frame.axis(), top, bottom);
        new LanePicture(frame, top).draw(svg);
        legend.draw(svg, bottom + AXIS, width);
        return svg.close().toString();
    }

    private Svg open(int width, double height, String id, String description) {
        Svg svg = new Svg();
        svg.open(
                "svg",
                "class",
                "picture",
                "role",
                "img",
                "viewBox",
                "0 0 %d %s".formatted(width, Svg.number(height)),
                "aria-labelledby",
                id + "-title " + id + "-desc");
        svg.textElement("title", title, "id", id + "-title");
        svg.textElement("desc", description, "id", id + "-desc");
        svg.open("defs");
        List.of(RolePattern.values()).forEach(part -> part.define(svg, id));
        svg.close();
        return svg;
    }

    private void fault(Svg svg, TimeAxis axis, double bottom) {
        Interval fault = report.findings().fault();
        if (fault == null || fault.toNanos() < fromNanos || fault.fromNanos() > toNanos) {
            return;
        }
        double x = axis.x(fault.fromNanos());
        double width = Math.max(1, axis.x(fault.toNanos()) - x);
        svg.rectangle(x, 0, width, bottom, "class", "fault");
        svg.rectangle(x, 0, width, FAULT_BAR - 4, "class", "fault-bar");
        String text = describeFault();
        boolean inside = text.length() * 7 + 12 < width;
        double room = axis.right() - x - width;
        if (inside) {
            svg.text(x + 6, 12, "fault-label", text);
        } else if (text.length() * 7 + 6 < room) {
            svg.text(x + width + 6, 12, "fault-beside", text);
        } else if (text.length() * 7 + 6 < x) {
            svg.text(x - 6, 12, "fault-beside end", text);
        } else {
            svg.text(x + 6, 12, "fault-label", "faults");
        }
    }

    /** Draws one of several faults. A label beside the bar would run into the next one, so it is shortened or left to the tooltip. */
    private static void band(Svg svg, TimeAxis axis, FaultPeriod fault, double bottom) {
        double x = axis.x(fault.fromNanos());
        double width = Math.max(1, axis.x(fault.untilNanos()) - x);
        svg.open("g").textElement("title", fault.describe());
        svg.rectangle(x, 0, width, bottom, "class", "fault");
        svg.rectangle(x, 0, width, FAULT_BAR - 4, "class", "fault-bar");
        Stream.of(fault.describe(), fault.fault())
                .filter(text -> text.length() * 7 + 12 < width)
                .findFirst()
                .ifPresent(text -> svg.text(x + 6, 12, "fault-label", text));
        svg.close();
    }

    private String describeFault() {
        if (!report.evidence().provocations().isEmpty()) {
            return "the workload's fault";
        }
        String faults = report.evidence().faults().stream()
                .filter(fault -> fault.injected() != null)
                .collect(Collectors.groupingBy(
                        FaultRecord::fault,
                        LinkedHashMap::new,
                        Collectors.mapping(FaultRecord::member, Collectors.toCollection(LinkedHashSet::new))))
                .entrySet()
                .stream()
                .map(entry -> entry.getKey() + " " + String.join(", ", entry.getValue()))
                .collect(Collectors.joining("; "));
        return faults.isEmpty() ? "fault, inferred" : faults;
    }

    private static void time(Svg svg, TimeAxis axis, double top, double bottom) {
        for (TimeAxis.Tick tick : axis.ticks()) {
            String x = Svg.number(axis.x(tick.atNanos()));
            svg.leaf(
                    "line",
                    "x1",
                    x,
                    "x2",
                    x,
                    "y1",
                    Svg.number(top),
                    "y2",
                    Svg.number(bottom + 4),
                    "class",
                    tick.atNanos() == axis.zeroNanos() ? "rule zero" : "rule");
            boolean last = axis.x(tick.atNanos()) > axis.right() - LABEL;
            svg.text(
                    last ? axis.right() : axis.x(tick.atNanos()),
                    bottom + 18,
                    last ? "muted end" : "muted middle",
                    tick.label());
        }
    }

    private String description() {
        String lanes = PictureFrame.rows(report).stream().map(Picture::parts).collect(Collectors.joining("; "));
        return "Three panels on one time axis that counts from %s. Roles: %s. Beneath: the latency of %d calls on a logarithmic axis, and acknowledged writes per second. The tables that follow hold the same figures."
                .formatted(
                        report.findings().fault() == null ? "the start of the run" : "the injection",
                        lanes.isEmpty() ? "no member was polled" : lanes,
                        report.evidence().stepCalls().size());
    }

    private static String parts(PictureFrame.Row row) {
        List<String> parts = new ArrayList<>();
        for (RolePeriod period : row.lane().stretches()) {
            String label = RolePattern.of(period.state()).label(row.terms());
            if (parts.isEmpty() || !parts.getLast().equals(label)) {
                parts.add(label);
            }
        }
        return row.name() + " " + String.join(", then ", parts);
    }
}
