package muster.engine.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The order of injection and recovery when many nodes take each phase at the same time. */
class ConcurrentTurnsTest {
    private static final int NODES = 25;

    private final List<Enum<?>> ended = Collections.synchronizedList(new ArrayList<>());

    private void open(InjectionProtocol.Opener opener) throws InterruptedException {
        InjectionProtocol.Part part = new InjectionProtocol.Part(
                phase -> {
                    try {
                        opener.perform(phase);
                    } finally {
                        ended.add(phase);
                    }
                },
                new InjectionProtocol.Closer() {
                    @Override
                    public boolean perform(RecoverPhase phase) {
                        return ended.add(phase);
                    }

                    @Override
                    public void left(RecoverPhase phase) {
                        throw new AssertionError(phase);
                    }
                });
        InjectionProtocol.STANDARD.open(Collections.nCopies(NODES, part), true);
    }

    private void assertAllRecoveredAfter(InjectPhase last) {
        assertThat(ended.lastIndexOf(last) + 1).isEqualTo(ended.indexOf(RecoverPhase.HELD));
        assertThat(Collections.frequency(ended, RecoverPhase.CLOSE_ENTRY)).isEqualTo(NODES);
    }

    @Test
    void nodesOverlap_andPhasesDoNot() throws InterruptedException {
        CountDownLatch two = new CountDownLatch(2);
        open(phase -> {
            if (phase == InjectPhase.INJECT) {
                two.countDown();
                two.await();
            }
        });
        assertThat(ended).hasSize(NODES * InjectPhase.values().length).isSorted();
    }

    @Test
    void oneNodeThatCannotArm_preventsEveryInjection() {
        AtomicInteger armed = new AtomicInteger();
        assertThatThrownBy(() -> open(phase -> {
                    if (phase == InjectPhase.ARM && armed.incrementAndGet() == 3) {
                        throw new IllegalStateException("refused");
                    }
                }))
                .hasMessage("refused");
        assertAllRecoveredAfter(InjectPhase.ARM);
    }

    @Test
    void interrupt_endsEveryInjectionBeforeTheRecovery() {
        Thread runner = Thread.currentThread();
        assertThatThrownBy(() -> open(phase -> {
                    if (phase == InjectPhase.INJECT) {
                        if (!Thread.currentThread().isInterrupted()) {
                            runner.interrupt();
                        }
                        new CountDownLatch(1).await();
                    }
                }))
                .isInstanceOf(InterruptedException.class);
        assertAllRecoveredAfter(InjectPhase.INJECT);
    }
}
