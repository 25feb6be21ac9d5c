package muster.pages.picture;

import java.util.List;
import java.util.stream.Stream;
import muster.engine.workload.QuorumSplit;

/** Draws the nodes in a row, with the cut between them, and below them the quorums of a write and of a read. */
public record QuorumPicture(QuorumSplit split) {
    private static final double LEFT = 96;
    private static final double TOP = 20;
    private static final double ROW = 32;
    private static final double WIDEST_COLUMN = 96;
    private static final int ROWS = 4;

    /** Draws the picture as one {@code svg} element. The parameters are those of {@link Picture#draw}. */
    public String draw(int width, String id) {
        List<String> nodes = Stream.concat(split.writerSide().stream(), split.readerSide().stream())
                .toList();
        double column = Math.min(WIDEST_COLUMN, (width - LEFT) / nodes.size());
        double bottom = TOP + ROWS * ROW;
        Svg svg = new Svg()
                .open(
                        "svg",
                        "class",
                        "picture",
                        "role",
                        "img",
                        "viewBox",
                        "0 0 %d %s".formatted(width, Svg.number(bottom)),
                        "aria-labelledby",
                        id)
                .textElement("title", split.describe(), "id", id);
        List<String> titles = List.of("nodes", "key's replicas", "write reaches", "read reaches");
        List<List<String>> rows = List.of(nodes, split.replicas(), split.written(), split.read());
        List<String> styles = List.of("", "follower", "leader", "leader");
        for (int row = 0; row < ROWS; row++) {
            double y = TOP + row * ROW;
            svg.text(2, y + 17, "muted", titles.get(row));
            for (String node : rows.get(row)) {
                double x = LEFT + nodes.indexOf(node) * column;
                svg.rectangle(x + 4, y, column - 8, ROW - 7, "class", "bar " + styles.get(row))
                        .text(x + column / 2, y + 17, "middle part " + styles.get(row), node);
            }
        }
        double x = LEFT + split.writerSide().size() * column;
        svg.path("M%s %sV%s".formatted(Svg.number(x), Svg.number(TOP - 4), Svg.number(bottom)), "curve predicted")
                .text(x, 12, "fault-beside middle", "the cut");
        return svg.close().toString();
    }
}
