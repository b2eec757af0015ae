package io.evenkeel.cli.writer;

import static java.util.Objects.requireNonNull;

import io.evenkeel.cli.config.EvenkeelConfig;
import io.evenkeel.cli.config.Writes;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.Login;
import io.evenkeel.probe.http.TlsTrust;
import io.evenkeel.writer.ClusterAccess;
import io.evenkeel.writer.WriterSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Turns the configuration into the settings of the module {@code writer}. */
public final class WriterSetup {

    private WriterSetup() {}

    public static WriterSettings forWriter(EvenkeelConfig config) {
        return settings(config, Set.of(), Writes.Target::login);
    }

    static WriterSettings forRestore(EvenkeelConfig config, ClusterId cluster) {
        return settings(config, Set.of(cluster), Writes.Target::restoreLogin);
    }

    /** Leaves out clusters that are not used, because their certificates may not be on this machine. */
    private static WriterSettings settings(EvenkeelConfig config, Set<ClusterId> extra,
            Function<Writes.Target, Login> login) {
        var used = new HashSet<>(extra);
        config.writes().indices().forEach(index -> used.addAll(List.of(index.primary(), index.standby())));
        var clusters = new HashMap<ClusterId, ClusterAccess>();
        for (var id : used) {
            var target = requireNonNull(config.writes().targets().get(id));
            var credentials = new Credentials(login.apply(target), target.caCertificate().orElse(null));
            clusters.put(id,
                    new ClusterAccess(target.urls(), credentials.login()::header, TlsTrust.context(credentials)));
        }
        return new WriterSettings(new KafkaSettings(config.kafka().clientSettings()),
                new Topics(config.kafka().topicPrefix()), config.writes().indices(), clusters,
                WriterSettings.CHECKPOINT_INTERVAL);
    }
}
