package io.evenkeel.server.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.server.run.StallRules.Position;
import io.evenkeel.server.run.StallRules.Sample;
import io.evenkeel.server.run.StallRules.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

final class StallRulesTest {

    private static final Position STANDING = new Position(7, true, true);

    private final StallRules detector = new StallRules(Duration.ofSeconds(60));
    private final List<Long> restarts = new ArrayList<>();
    private long second;

    /** Samples every 5 s, up to and including this second. */
    private Verdict until(long end, LongFunction<Sample> samples) {
        Verdict verdict = new Verdict.Undecided();
        for (; second <= end; second += 5) {
            verdict = detector.observe(samples.apply(second), Duration.ofSeconds(second));
            if (verdict instanceof Verdict.Stalled stalled && stalled.isRestartDue()) {
                restarts.add(second);
            }
        }
        return verdict;
    }

    private static Sample of(Position only) {
        return new Sample(Map.of("a", only), Map.of());
    }

    private static Sample moving(long second) {
        return of(new Position(second, true, true));
    }

    private static Sample restoring(long offset) {
        return new Sample(Map.of("a", STANDING), Map.of("changelog", offset));
    }

    @Test
    void onePartitionThatStandsStillIsAStall() {
        LongFunction<Sample> samples =
                now -> new Sample(Map.of("a", new Position(now, true, true), "b", STANDING), Map.of());

        assertThat(until(55, samples)).isEqualTo(new Verdict.Undecided());
        assertThat(until(60, samples)).isEqualTo(new Verdict.Stalled(List.of("b"), true));
    }

    @Test
    void workOnABacklogIsProgressHoweverSlow() {
        until(3600, now -> moving(now / 55));

        assertThat(restarts).isEmpty();
    }

    @Test
    void aPartWithoutInputIsNeitherStalledNorMoving() {
        assertThat(until(600, _ -> of(new Position(7, false, true)))).isEqualTo(new Verdict.Undecided());
    }

    @Test
    void aProcessJudgesOnlyItsOwnPartitionsAndOnlyForItsOwnTime() {
        assertThat(until(600, _ -> of(new Position(7, true, false)))).isEqualTo(new Verdict.Undecided());

        until(660, _ -> of(STANDING));
        assertThat(restarts).containsExactly(660L);
    }

    @Test
    void aProcessSeesTheProgressOfAnother() {
        assertThat(until(5, now -> of(new Position(now, true, false)))).isEqualTo(new Verdict.Moving());
    }

    @Test
    void restoringStateIsProgressAlsoAfterARestart() {
        until(600, StallRulesTest::restoring);
        until(660, _ -> of(STANDING));
        until(1200, now -> restoring(now - 660));

        assertThat(restarts).containsExactly(660L);
    }

    @Test
    void restoringTheSameStateAgainAndAgainIsNoProgress() {
        until(75, now -> restoring(now % 20));

        assertThat(restarts).containsExactly(75L);
    }

    @Test
    void anOutageOrAPauseDoesNotCount() {
        until(10, _ -> of(STANDING));
        second = 3600;

        assertThat(until(3635, _ -> of(STANDING))).isEqualTo(new Verdict.Undecided());
    }

    @Test
    void eachRestartGetsTwiceTheTimeUpTo32Minutes() {
        until(6000, _ -> of(STANDING));

        assertThat(restarts).containsExactly(60L, 180L, 420L, 900L, 1860L, 3780L, 5700L);
    }

    @Test
    void aLittleProgressDoesNotShortenThePausesButAGoodHourDoes() {
        until(1000, now -> moving(now / 100));
        assertThat(restarts).containsExactly(60L, 180L, 460L, 960L);

        until(5000, StallRulesTest::moving);
        until(5180, _ -> moving(5000));
        assertThat(restarts).endsWith(960L, 5060L, 5180L);
    }
}
