package io.evenkeel.core.notification;

import static io.evenkeel.core.notification.NightWorld.PRIMARY;
import static io.evenkeel.core.notification.NightWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.alert.Titles;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The title of a notification states the worst impact, and agrees with what Evenkeel does. */
class HeadlineTest {

    private static final List<String> TEN = IntStream.range(0, 10).mapToObj(i -> "catalog-search-" + i).toList();

    private static NightWorld dies(NightWorld world, ClusterId cluster) {
        return world.nodes(cluster, NodeState.DOWN).cluster(cluster, ClusterState.FAILED);
    }

    private static Notification last(NightWorld world) {
        return world.sent.stream().filter(sent -> sent.incident().startsWith("primary@")).toList().getLast();
    }

    private static String title(NightWorld world) {
        return last(world).title();
    }

    @ParameterizedTest
    @EnumSource(value = AlertName.class, names = "CLUSTER_FAILED", mode = EnumSource.Mode.EXCLUDE)
    void aFailedClusterComesBeforeEveryOlderPage(AlertName older) {
        var world = NotificationWorld.withOneRoute();
        world.fires(older, "primary/service/search", Severity.PAGE);
        world.pass(Duration.ofMinutes(7));

        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);

        assertThat(world.sent.getLast().title()).startsWith("primary ClusterFailed");
    }

    @Test
    void failingSearchesComeBeforeOlderPagesAboutWritesAndNodes() {
        var world = NotificationWorld.withOneRoute();
        world.fires(AlertName.NODE_UNHEALTHY, "primary/d1", Severity.PAGE);
        world.pass(Duration.ofMinutes(1));
        world.fires(AlertName.INDEX_READ_ONLY, "primary/service/ads", Severity.PAGE);
        assertThat(world.sent.getLast().title()).contains("IndexReadOnly");
        world.pass(Duration.ofMinutes(1));

        world.fires(AlertName.INDEX_UNAVAILABLE, "primary/service/shop", Severity.PAGE);

        assertThat(world.sent.getLast().title()).contains("IndexUnavailable");
    }

    @Test
    void theClusterWithTheClientsComesBeforeAStandbyThatFailedEarlier() {
        var firing = new TreeMap<String, Alert>();
        var world = new NightWorld().onAlert(alert -> firing.put(alert.key(), alert));
        dies(world, STANDBY).at("20:05:00");

        dies(world, PRIMARY).at("20:05:15");

        assertThat(Collections.min(firing.values(), Alert.MOST_URGENT_FIRST).title()).startsWith("search is down");
    }

    @Test
    void theTitleSaysWhichServicesMove() {
        var world = new NightWorld(List.of("ads", "shop")).hold("shop", false, "22:00", "rebuild");

        dies(world, PRIMARY).at("20:00:15");
        assertThat(title(world)).isEqualTo("ads, shop are down. Traffic is NOT moved for shop, but moves for ads");
        assertThat(last(world).alerts().getFirst().command()).startsWith("evenkeel release shop");

        world.at("20:02:00").succeeds().at("20:03:00");
        assertThat(title(world)).startsWith("shop is down. Traffic is NOT moved");
        assertThat(last(world).alerts().getFirst().lines()).contains("Traffic has moved for ads");
    }

    /** A drill and the subject of SNS each put a prefix before the title, which then loses its end. */
    @ParameterizedTest
    @ValueSource(strings = {"ads shop", "products reviews", "catalog-de1 catalog-fr1", "orders reviews catalog"})
    void theTitleKeepsThatTrafficIsNotMovedAlsoIfSearchesCanFallBack(String services) {
        var names = List.of(services.split(" "));
        var world = new NightWorld(names).hold(names.getLast(), false, "22:00", "rebuild").searchesCanFallBack();

        dies(world, PRIMARY).at("20:00:15");

        assertThat(title(world)).contains("searches can fall back").containsPattern("NOT .*for " + names.getLast());
        assertThat(Titles.fit("[page update] " + title(world))).contains("NOT");
    }

    @Test
    void manyServicesAreCountedAndTheDetailsNameThem() {
        var world = new NightWorld(TEN).hold(TEN.getLast(), false, "22:00", "rebuild");

        dies(world, PRIMARY).at("20:00:15");

        assertThat(title(world))
                .isEqualTo("10 services are down. Traffic is NOT moved for catalog-search-9, but moves for 9 services");
        assertThat(String.join("\n", last(world).alerts().getFirst().lines())).contains(TEN)
                .contains("primary is FAILED");
    }

    @Test
    void everyServiceThatWorksAgainIsNamed() {
        var world = new NightWorld(List.of("ads", "shop"));

        dies(world, PRIMARY).at("20:02:00").succeeds().succeeds().at("20:02:30").clientsReach(STANDBY).at("20:10:00");

        assertThat(title(world)).startsWith("ads, shop work again, on standby. Nothing protects them");
    }

    @Test
    void aLongNameIsShortenedInsteadOfThePlan() {
        var world = new NightWorld(List.of("production-eu-central-1-customer-facing-product-catalog-search"));

        dies(world, PRIMARY).at("20:00:15");

        assertThat(title(world)).startsWith("production")
                .contains("search is down. Traffic moves to standby at 20:0")
                .endsWith("UTC");
    }

    @Test
    void aHoldFileStaysTheReasonWhileItStopsTheAttempts() {
        var titles = new LinkedHashSet<String>();
        var world = new NightWorld()
                .reports(RunProblems.holdFile("ip-10-0-1-5.ec2.internal", "/var/lib/evenkeel/HOLD", true));
        dies(world, PRIMARY).at("20:00:15").onAlert(alert -> titles.add(alert.title()));

        world.at("20:02:00").refuses("the hold file exists").at("20:04:00");

        assertThat(titles).filteredOn(title -> title.startsWith("search"))
                .containsExactly(
                        "search is down. Traffic is NOT moved: a HOLD file exists on ip-10-0-1-5.ec2.internal");
    }
}
