package muster.cli.exam;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.error.UserException;
import muster.study.exam.Drawings;
import muster.study.exam.Essays;
import muster.study.exam.Exercise;

/** Finds the exercise that {@code --task} names. */
public final class ExerciseChoice {

    private ExerciseChoice() {}

    /** The names of the essays, for help and completion. */
    public static final class EssayNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Essays.ALL.stream().map(Exercise::id).iterator();
        }
    }

    /** The names of the whiteboard exercises, for help and completion. */
    public static final class DrawingNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Drawings.ALL.stream().map(Exercise::id).iterator();
        }
    }

    /**
     * Returns the exercise with this name or number.
     *
     * @throws UserException a usage error if there is none
     */
    public static Exercise find(CliContext context, List<Exercise> all, String task) {
        return IntStream.range(0, all.size())
                .filter(index -> all.get(index).id().equalsIgnoreCase(task) || task.equals(Integer.toString(index + 1)))
                .mapToObj(all::get)
                .findFirst()
                .orElseThrow(() -> UserException.usage(
                        task.matches("-?[0-9]+")
                                ? CliError.TASK_OUT_OF_RANGE.with(task, all.size())
                                : CliError.UNKNOWN_TASK.with(
                                        task, all.stream().map(Exercise::id).collect(Collectors.joining(", "))),
                        context.typed().without("--task").withSwitch("--list").suggestion()));
    }
}
