package muster.engine.yaml;

import java.util.BitSet;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.ScalarToken;
import org.snakeyaml.engine.v2.tokens.Token;

/**
 * Rewrites what the YAML readers of Prometheus and Kubernetes accept, and the library refuses: a tab that is neither indentation nor content, and up
 * to 32 escapes {@code \'}. Every line keeps its number.
 */
final class LenientText {

    /** Each takes one more scan of the text. */
    private static final int MOST_ESCAPES = 32;

    private final StringBuilder text;
    private final LoadSettings settings;

    /** The positions in scalars, in block scalars below their headers, and in flow collections, in code points as the library counts. */
    private final BitSet inScalar = new BitSet();

    private final BitSet inBlock = new BitSet();
    private final BitSet inFlow = new BitSet();

    private LenientText(String text, LoadSettings settings) {
        this.text = new StringBuilder(text);
        this.settings = settings;
    }

    static String of(String text, LoadSettings settings) {
        if (!text.contains("\t") && !text.contains("\\'")) {
            return text;
        }
        LenientText lenient = new LenientText(text, settings);
        int escapes = 0;
        while (lenient.scanUntilEscape() && escapes < MOST_ESCAPES) {
            escapes++;
        }
        return lenient.withoutTabs();
    }

    /** Finds the scalars and collections, as far as the text is valid. Returns true if it has replaced an escape instead. */
    private boolean scanUntilEscape() {
        String blank = text.toString().replace('\t', ' ');
        int[] points = blank.codePoints().toArray();
        int depth = 0;
        int end = 0;
        try {
            for (var tokens = new ScannerImpl(settings, new StreamReader(settings, blank)); tokens.hasNext(); ) {
                Token token = tokens.next();
                int start = token.getStartMark().map(Mark::getIndex).orElse(end);
                int next =
                        Math.max(start, token.getEndMark().map(Mark::getIndex).orElse(start));
                if (depth > 0) {
                    inFlow.set(Math.min(end, next), next);
                }
                end = next;
                Token.ID id = token.getTokenId();
                depth += id == Token.ID.FlowMappingStart || id == Token.ID.FlowSequenceStart ? 1 : 0;
                depth -= id == Token.ID.FlowMappingEnd || id == Token.ID.FlowSequenceEnd ? 1 : 0;
                if (token instanceof ScalarToken scalar) {
                    boolean block = scalar.getStyle() == ScalarStyle.LITERAL || scalar.getStyle() == ScalarStyle.FOLDED;
                    while (block && start < end && points[start] != '\n' && points[start] != '\r') {
                        start++;
                    }
                    (block ? inBlock : inScalar).set(start, end);
                }
            }
        } catch (MarkedYamlEngineException e) {
            int at = e.getProblemMark().map(Mark::getIndex).orElse(0);
            if (e.getProblem().startsWith("found unknown escape character '") && at > 0 && at < points.length) {
                text.deleteCharAt(text.offsetByCodePoints(0, at - 1));
                inScalar.clear();
                inBlock.clear();
                inFlow.clear();
                return true;
            }
        } catch (YamlEngineException | IllegalArgumentException _) {
            // The parser reports the problem.
        }
        return false;
    }

    private String withoutTabs() {
        int[] points = text.codePoints().toArray();
        for (int from = 0; from < points.length; from++) {
            int to = from;
            while (to < points.length && (points[to] == ' ' || points[to] == '\t')) {
                to++;
            }
            boolean leads = from == 0 || points[from - 1] == '\n' || points[from - 1] == '\r';
            boolean trails = to == points.length || points[to] == '\n' || points[to] == '\r' || points[to] == '#';
            for (int at = from; at < to; at++) {
                boolean content = inBlock.get(at) || (inScalar.get(at) && !leads);
                boolean indents = leads && !trails && !inFlow.get(at) && !(inScalar.get(at) && points[from] != '\t');
                if (!content && !indents) {
                    points[at] = ' ';
                }
            }
            from = to;
        }
        return new String(points, 0, points.length);
    }
}
