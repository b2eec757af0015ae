package io.evenkeel.server.config;

import io.evenkeel.channels.aws.AwsChannels;
import io.evenkeel.channels.delivery.DeliveryPolicy;
import io.evenkeel.core.delivery.RateLimit;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads {@code alerts.channels}. */
final class ChannelReader {

    private static final Pattern REGION = Pattern.compile("[a-z]+(-[a-z]+)+-[0-9]+");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final Pattern RATE = Pattern.compile("(\\d{1,4})/(s|m|h)");
    /** The default base URL of PagerDuty's Events API. See "Send an event to PagerDuty" in its API reference. */
    private static final URI PAGER_DUTY = URI.create("https://events.pagerduty.com");

    /** A placeholder for an invalid value, so that reading continues until all errors are reported. */
    private static final String UNKNOWN = "unknown";

    private final SecretReader secrets = new SecretReader();
    private final String deployment;

    /**
     * @param topicPrefix the prefix of the Kafka topics. Without its trailing punctuation, it is the default deployment
     *     name in CloudWatch metrics
     */
    ChannelReader(String topicPrefix) {
        String name = topicPrefix.replaceFirst("[._-]+$", "");
        deployment = name.isEmpty() ? "evenkeel" : name;
    }

    SortedMap<String, Alerts.Channel> read(Section alerts) {
        var sections = alerts.sectionMap("channels");
        var channels = new TreeMap<String, Alerts.Channel>();
        sections.forEach((name, section) -> {
            if (!NAME.matcher(name).matches()) {
                alerts.reportError("channels",
                        "a channel's name must be 1 to 64 letters, digits, '.', '_' and '-', was '" + name + "'");
            } else {
                channels.put(name, channel(section));
            }
        });
        checkBackups(sections, channels);
        return channels;
    }

    private Alerts.Channel channel(Section section) {
        var terms = new DeliveryPolicy(section.optionalText("backup"),
                section.duration("backupAfter", DeliveryPolicy.DEFAULT.backupAfter(), Duration.ofSeconds(1),
                        Duration.ofHours(1)),
                section.parsed("rate", RateLimit.DEFAULT,
                        "must be 1 to 9999 per second, minute or hour, such as 1/s or 30/m", ChannelReader::rate));
        if (!section.has("type")) {
            section.reportError("type", "is missing");
        }
        var config = config(section, section.choice("type", UNKNOWN, "pagerduty", "slack", "webhook", "sns",
                "eventbridge", "heartbeat", "cloudwatch"));
        return new Alerts.Channel(terms, config);
    }

    private static Optional<RateLimit> rate(String text) {
        var parts = RATE.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(1)) == 0) {
            return Optional.empty();
        }
        var per = switch (parts.group(2)) {
            case "s" -> Duration.ofSeconds(1);
            case "m" -> Duration.ofMinutes(1);
            default -> Duration.ofHours(1);
        };
        return Optional.of(new RateLimit(per.dividedBy(Integer.parseInt(parts.group(1))), RateLimit.DEFAULT.burst()));
    }

    private ChannelConfig config(Section section, String type) {
        var config = switch (type) {
            case "pagerduty" -> new ChannelConfig.PagerDuty(section.optionalUrl("url").orElse(PAGER_DUTY),
                    secrets.required(section, "routingKey"));
            case "slack" -> new ChannelConfig.Slack(secrets.required(section, "url"));
            case "webhook" ->
                new ChannelConfig.Webhook(secrets.address(section, "url"), secrets.required(section, "secret"));
            case "sns" -> new ChannelConfig.Sns(section.text("topicArn"), section.textOrNull("role"));
            case "eventbridge" -> new ChannelConfig.EventBridge(section.text("bus"), section.textOrNull("role"));
            case "heartbeat" -> new ChannelConfig.DeadManSwitch(secrets.required(section, "url"));
            case "cloudwatch" -> new ChannelConfig.CloudWatch(metric(section),
                    section.optionalText("region").isEmpty()
                            ? null
                            : section.parsed("region", UNKNOWN, "must be a Region, such as us-east-2",
                                    text -> Optional.of(text).filter(REGION.asMatchPredicate())));
            default -> {
                section.acceptAllKeys();
                yield new ChannelConfig.Sns(UNKNOWN, null);
            }
        };
        return config;
    }

    private AwsChannels.Metric metric(Section section) {
        return new AwsChannels.Metric(
                section.parsed("namespace", "Evenkeel",
                        "must be at most 255 letters, digits and ./_#-, and must not begin with AWS/",
                        text -> accepted(() -> new AwsChannels.Metric(text, "m", "d").namespace())),
                section.parsed("metric", "PipelineHeartbeat", "must be at most 255 printable ASCII characters",
                        text -> accepted(() -> new AwsChannels.Metric("n", text, "d").name())),
                section.parsed("deployment", deployment,
                        "must be at most 1024 printable ASCII characters, and must not begin with a colon",
                        text -> accepted(() -> new AwsChannels.Metric("n", "m", text).deployment())));
    }

    private static Optional<String> accepted(Supplier<String> value) {
        try {
            return Optional.of(value.get());
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }

    private static void checkBackups(Map<String, Section> sections, Map<String, Alerts.Channel> channels) {
        channels.forEach((name, channel) -> channel.terms().backup().ifPresent(backup -> {
            var section = sections.get(name);
            if (section != null) {
                complaint(name, backup, channels).ifPresent(rule -> section.reportError("backup", rule));
            }
        }));
    }

    private static Optional<String> complaint(String name, String backup, Map<String, Alerts.Channel> channels) {
        var next = channels.get(backup);
        if (next == null) {
            return Optional.of("must name another channel in this file (" + String.join(", ", channels.keySet())
                    + "), was '" + backup + "'");
        }
        if (next.config().takesHeartbeatsOnly()) {
            return Optional.of("must not be a channel for heartbeats only, was '" + backup + "'");
        }
        var chain = new ArrayList<>(List.of(name));
        for (var step = Optional.of(backup); step.isPresent(); step =
                Optional.ofNullable(channels.get(step.get())).flatMap(channel -> channel.terms().backup())) {
            boolean again = chain.contains(step.get());
            chain.add(step.get());
            if (again) {
                return Optional.of("must not form a loop: " + String.join(" -> ", chain));
            }
        }
        return Optional.empty();
    }
}
