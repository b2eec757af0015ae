package io.evenkeel.channels.delivery;

import io.evenkeel.channels.Channel;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.RestartingWorker;
import io.evenkeel.events.serde.EventSerdes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Delivers notifications. Each channel has a thread and a consumer group of its own (topic prefix, {@code channel-} and
 * its name), so that a slow receiver delays no other channel. At least once: the receipt is written before the offset,
 * and a process that dies before that repeats one notification per channel. Other processes stand by.
 */
public final class Deliverer implements AutoCloseable {

    private final List<RestartingWorker> workers = new ArrayList<>();
    private final List<Channel> opened = new ArrayList<>();

    /** @param adapter opens one for each thread: that of the channel, and of each channel that it takes over from */
    public record ConfiguredChannel(DeliveryPolicy policy, Supplier<Channel> adapter) {}

    /**
     * Reads nothing before {@link #start}. The caller closes the serdes.
     *
     * @param channels by name
     * @param longestCall how long a call to a receiver may take; {@link #close} waits for one
     * @throws IllegalArgumentException if a backup names an unknown channel, or leads back to where it began
     */
    public Deliverer(KafkaSettings kafka, Topics topics, EventSerdes serdes, Map<String, ConfiguredChannel> channels,
            Duration longestCall) {
        var clients = new KafkaClients(kafka, "evenkeel-channels");
        var sorted = new TreeMap<>(channels);
        for (var name : sorted.keySet()) {
            var adapters = backups(name, sorted).stream().map(each -> adapter(each, find(each, sorted))).toList();
            var parts = new DeliveryLoop.Parts(name, clients, topics, serdes, adapters, name.equals(sorted.firstKey()));
            workers.add(new RestartingWorker("channel-" + name, () -> new DeliveryLoop(parts), longestCall));
        }
    }

    private DeliveryLoop.Adapter adapter(String name, ConfiguredChannel configured) {
        var channel = configured.adapter().get();
        opened.add(channel);
        return new DeliveryLoop.Adapter(name, configured.policy(), channel);
    }

    /** The channel, the one that takes over from it, and so on. */
    private static List<String> backups(String name, SortedMap<String, ConfiguredChannel> channels) {
        var names = new ArrayList<String>();
        for (var next = Optional.of(name); next.isPresent(); next = find(next.get(), channels).policy().backup()) {
            if (names.contains(next.get())) {
                throw new IllegalArgumentException("backup of channel " + name + " leads back to " + next.get());
            }
            names.add(next.get());
        }
        return names;
    }

    private static ConfiguredChannel find(String name, SortedMap<String, ConfiguredChannel> channels) {
        var channel = channels.get(name);
        if (channel == null) {
            throw new IllegalArgumentException("there is no channel " + name);
        }
        return channel;
    }

    public void start() {
        workers.forEach(RestartingWorker::start);
    }

    /** Ends within 15 s and the longest call. The next process delivers what is left. */
    @Override
    public void close() {
        workers.forEach(RestartingWorker::stop);
        workers.forEach(RestartingWorker::close);
        opened.forEach(Channel::close);
    }
}
