package muster.nodes.program;

import muster.engine.error.ErrorTemplate;

/** The errors of a user's own program, and of the commands around it. */
public enum NodeError implements ErrorTemplate {
    EMPTY_PROGRAM("--program is empty"),
    FOLDER_NOT_EMPTY("{folder} already has {file}; nothing was written"),
    INVALID_RING_SIZE(
            "--nodes {nodes} --fail {fail}: a ring has 2 to {max} nodes, of which at least one fails and one is left"),
    NO_REFERENCE_NODE("Muster has no program of its own for the workload {workload}"),
    NO_SUCH_VARIABLE("--env: there is no variable {name}"),
    NODES_UNREACHABLE("the socket for the nodes cannot be opened: {reason}"),
    PROGRAM_FAILED("{problem}"),
    PROGRAM_IS_SOURCE("--program: {file} is source code or a folder, not a program"),
    PROGRAM_NOT_EXECUTABLE("--program: {file} is not executable"),
    PROGRAM_NOT_FOUND("--program: there is no program {program}"),
    UNCLOSED_QUOTE("--program: a quote is not closed in {program}");

    private final String text;

    NodeError(String text) {
        this.text = text;
    }

    @Override
    public String code() {
        return ErrorTemplate.codeOf(name());
    }

    @Override
    public String text() {
        return text;
    }
}
