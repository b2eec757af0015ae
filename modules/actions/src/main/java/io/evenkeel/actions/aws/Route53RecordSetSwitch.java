package io.evenkeel.actions.aws;

import io.evenkeel.actions.CallFailure;
import io.evenkeel.actions.DnsRouting;
import io.evenkeel.actions.DnsStrategy;
import io.evenkeel.actions.TrafficSwitch;
import io.evenkeel.core.cluster.ClusterId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ChangeAction;
import software.amazon.awssdk.services.route53.model.InvalidChangeBatchException;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/** Moves traffic by replacing the values of the service's simple record. */
final class Route53RecordSetSwitch implements TrafficSwitch {

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{2})");
    private static final int OCTAL = 8;

    private final Route53Client client;
    private final DnsStrategy.RecordSet strategy;
    private final String name;

    /** The record, or why it cannot be used. */
    private record Found(Optional<ResourceRecordSet> record, String problem) {}

    Route53RecordSetSwitch(Route53Client client, DnsStrategy.RecordSet strategy) {
        this.client = client;
        this.strategy = strategy;
        this.name = absolute(strategy.recordName());
    }

    @Override
    public Position position(ClusterId to) {
        try {
            var found = readFor(to);
            if (found.record().isEmpty()) {
                return new Position.Unclear(found.problem());
            }
            var values = values(found.record().get());
            var detail = name + " " + strategy.type() + " " + values;
            return normal(values).equals(normal(wanted(to)))
                    ? new Position.OnTarget(detail)
                    : new Position.Elsewhere(detail);
        } catch (SdkException e) {
            return CallFailures.of(e);
        }
    }

    /**
     * Deletes and creates in one batch, so that AWS refuses it if the record was removed or changed since it was read.
     */
    @Override
    public Switching switchTo(ClusterId to) {
        try {
            var found = readFor(to);
            if (found.record().isEmpty()) {
                return new Switching.Unclear(found.problem());
            }
            var before = found.record().get();
            client.changeResourceRecordSets(request -> request.hostedZoneId(strategy.hostedZoneId())
                    .changeBatch(batch -> batch.comment("evenkeel: " + name + " to " + to)
                            .changes(change(ChangeAction.DELETE, before),
                                    change(ChangeAction.CREATE, record(wanted(to))))));
            return new Switching.Switched(undo(before));
        } catch (InvalidChangeBatchException e) {
            // The SDK sends the batch again if the first answer got lost. Then the record has changed already.
            var now = position(to);
            return now instanceof Position.OnTarget || now instanceof CallFailure
                    ? new CallFailure.Unavailable("Route 53 may have applied the change already", e)
                    : CallFailures.of(e);
        } catch (SdkException e) {
            return CallFailures.of(e);
        }
    }

    @Override
    public DnsRouting route(Runnable turn) {
        try {
            turn.run();
            var found = read();
            if (found.record().isEmpty()) {
                return new DnsRouting("", name, strategy.values(), List.of(found.problem()), List.of());
            }
            var values = values(found.record().get());
            String leadsTo = strategy.values()
                    .entrySet()
                    .stream()
                    .filter(side -> normal(side.getValue()).equals(normal(values)))
                    .map(side -> side.getKey().value())
                    .findFirst()
                    .orElse("");
            return new DnsRouting(leadsTo, name, strategy.values(),
                    leadsTo.isEmpty()
                            ? List.of(name + " is " + values + ", neither dns.primaryValues nor dns.standbyValues")
                            : List.of(),
                    List.of("the IAM permission route53:ChangeResourceRecordSets"));
        } catch (SdkException e) {
            return DnsRouting.unknown(name, CallFailures.of(e));
        }
    }

    /** AWS returns the next record in order when the requested one does not exist. */
    private Found read() {
        var record = client
                .listResourceRecordSets(request -> request.hostedZoneId(strategy.hostedZoneId())
                        .startRecordName(name)
                        .startRecordType(strategy.type())
                        .maxItems("1"))
                .resourceRecordSets()
                .stream()
                .filter(found -> absolute(found.name()).equals(name) && strategy.type().equals(found.typeAsString()))
                .findFirst();
        if (record.isEmpty()) {
            return new Found(record, "hosted zone " + strategy.hostedZoneId() + " has no " + strategy.type()
                    + " record " + name + ". Check dns.hostedZoneId: another zone may have the same name");
        }
        return record.filter(found -> found.setIdentifier() == null && found.aliasTarget() == null).isPresent()
                ? new Found(record, "")
                : new Found(Optional.empty(), name + " has a routing policy or is an alias, not a simple record");
    }

    private Found readFor(ClusterId to) {
        return wanted(to).isEmpty() ? new Found(Optional.empty(), "no dns.values for cluster " + to) : read();
    }

    private List<String> wanted(ClusterId to) {
        return strategy.values().getOrDefault(to, List.of());
    }

    private static Change change(ChangeAction action, ResourceRecordSet record) {
        return Change.builder().action(action).resourceRecordSet(record).build();
    }

    private ResourceRecordSet record(List<String> values) {
        return ResourceRecordSet.builder()
                .name(name)
                .type(strategy.type())
                .ttl(strategy.ttl().toSeconds())
                .resourceRecords(values.stream().map(value -> ResourceRecord.builder().value(value).build()).toList())
                .build();
    }

    private String undo(ResourceRecordSet before) {
        var values =
                values(before).stream().map(value -> "{\"Value\":\"" + value + "\"}").collect(Collectors.joining(","));
        return "aws route53 change-resource-record-sets --hosted-zone-id " + strategy.hostedZoneId()
                + " --change-batch '{\"Changes\":[{\"Action\":\"UPSERT\",\"ResourceRecordSet\":{\"Name\":\"" + name
                + "\",\"Type\":\"" + strategy.type() + "\",\"TTL\":" + before.ttl() + ",\"ResourceRecords\":[" + values
                + "]}}]}'";
    }

    private static List<String> values(ResourceRecordSet found) {
        return found.resourceRecords().stream().map(ResourceRecord::value).toList();
    }

    /** Order says nothing; names come back in lower case and with or without the last dot. */
    private Set<String> normal(List<String> values) {
        return values.stream()
                .map(value -> strategy.type().equals("CNAME") ? absolute(value) : value)
                .collect(Collectors.toSet());
    }

    /** AWS returns other characters than letters, digits and hyphens as octal codes: {@code \052} is an asterisk. */
    static String absolute(String name) {
        var lower = ESCAPE.matcher(name)
                .replaceAll(
                        code -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(code.group(1), OCTAL))))
                .toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower : lower + ".";
    }
}
