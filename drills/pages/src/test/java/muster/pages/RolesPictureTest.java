package muster.pages;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RolesPictureTest {

    @Test
    void injectedFault_isABandWithItsName() {
        assertThat(Pages.roles(Runs.leaderKill()))
                .containsPattern("<title>kill of m\\d</title>")
                .containsPattern("class=\"fault-label\"[^>]*>kill of m\\d<");
    }

    @Test
    void runWithoutAnInjection_hasNoBand() {
        assertThat(Pages.roles(Runs.observed())).contains("<svg").doesNotContain("fault-bar");
    }
}
