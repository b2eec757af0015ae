package io.evenkeel.drills.report;

import java.util.List;
import java.util.function.ToIntFunction;

/** An SVG chart of a client's success rate per second: how often both its search and its write succeeded in time. */
record SuccessChart(List<ClientFigures.Second> seconds) {

    static final String LEGEND = """
            <p class="legend">
            <span><i class="served"></i>served</span>
            <span><i class="outdated"></i>served, with outdated results</span>
            <span><i class="unwritten"></i>only the write failed</span>
            <span><i class="failed"></i>the search failed</span>
            </p>""";

    private static final int LEFT = 72;
    private static final int WIDTH = 704;
    private static final int TOP = 8;
    private static final int HEIGHT = 72;
    private static final List<Integer> STEPS = List.of(5, 10, 30, 60, 120, 300, 600, 1_800);

    String svg() {
        if (seconds.isEmpty()) {
            return "";
        }
        return "<svg viewBox=\"0 0 800 110\" role=\"img\" aria-label=\"Share of the calls that were served in each second\">"
                + area("failed", ClientFigures.Second::rounds) + area("unwritten", ClientFigures.Second::answered)
                + area("outdated", ClientFigures.Second::served)
                + area("served", second -> Math.max(0, second.served() - second.outdated())) + axes() + "</svg>\n";
    }

    private String area(String style, ToIntFunction<ClientFigures.Second> count) {
        var path = new StringBuilder("M" + LEFT + " " + (TOP + HEIGHT));
        int level = -1;
        for (var second : seconds) {
            int y = TOP + HEIGHT - HEIGHT * count.applyAsInt(second) / second.rounds();
            if (y != level) {
                path.append("H").append(x(second.at())).append("V").append(y);
                level = y;
            }
        }
        return "<path class=\"" + style + "\" d=\"" + path + "H" + (LEFT + WIDTH) + "V" + (TOP + HEIGHT) + "Z\"/>";
    }

    private String axes() {
        var axes =
                new StringBuilder(label(LEFT - 6, TOP + 8, "end", "100%") + label(LEFT - 6, TOP + HEIGHT, "end", "0%"));
        int step = STEPS.stream().filter(each -> span() / each < 10).findFirst().orElse(3_600);
        for (long at = 0; at <= seconds.getLast().at(); at += step) {
            axes.append(label(x(at), TOP + HEIGHT + 23, "middle", at == 0 ? "fault" : at + " s"));
        }
        return axes + "<path class=\"fault\" d=\"M" + x(0) + " 0V" + (TOP + HEIGHT + 4) + "\"/>";
    }

    private static String label(long x, int y, String anchor, String text) {
        return "<text x=\"" + x + "\" y=\"" + y + "\" text-anchor=\"" + anchor + "\">" + text + "</text>";
    }

    private long span() {
        return seconds.getLast().at() + 1 - seconds.getFirst().at();
    }

    private long x(long at) {
        return LEFT + WIDTH * (at - seconds.getFirst().at()) / span();
    }
}
