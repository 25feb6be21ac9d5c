package muster.cli;

import static muster.cli.ProductClasses.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import muster.engine.command.ShellCommand;
import org.junit.jupiter.api.Test;

/** Rules that the compiler cannot check: only {@link ShellCommand} turns text into a command, and few classes may call its two text methods. */
class CommandRulesTest {

    private static Set<String> callers(Class<?> type, String method) {
        assertThat(ALL.size()).isGreaterThan(250);
        return ALL.stream()
                .flatMap(from -> from.getAccessesFromSelf().stream())
                .filter(access -> access.getTarget().getOwner().isEquivalentTo(type)
                        && access.getTarget().getName().equals(method))
                .map(JavaAccess::getOriginOwner)
                .filter(origin -> !origin.isEquivalentTo(type))
                .map(JavaClass::getSimpleName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void recordedCommands_areUsedOnlyByFaultRecovery() {
        assertThat(callers(ShellCommand.class, "recorded")).containsExactly("FaultRecovery");
    }

    /** These classes write configuration files, scripts for people, and messages. */
    @Test
    void quote_isCalledOnlyByListedClasses() {
        assertThat(callers(ShellCommand.class, "quote"))
                .containsExactly(
                        "CompletionCommand",
                        "LabSettings",
                        "NodeProgram",
                        "PageSettings",
                        "ServerLaunch",
                        "Suggestion",
                        "ToolEnvironment");
    }

    @Test
    void processes_areStartedOnlyByListedClasses() {
        assertThat(callers(ProcessBuilder.class, "<init>"))
                .containsExactly(
                        "InteractiveProgram",
                        "JobRunner",
                        "LabProcess",
                        "LocalShell",
                        "PublishedPort",
                        "RingProcess",
                        "RunPrometheus",
                        "SandboxProcess",
                        "SshProgram",
                        "SystemdTimers");
        assertThat(callers(Runtime.class, "exec")).isEmpty();
    }
}
