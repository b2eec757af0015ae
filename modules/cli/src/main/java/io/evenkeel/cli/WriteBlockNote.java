package io.evenkeel.cli;

import static java.util.Objects.requireNonNull;

import io.evenkeel.admin.FleetView;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.BlockState;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.server.config.EvenkeelConfig;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells an operator why the passive cluster of a service rejects writes, and what ends that. It describes what Evenkeel
 * has decided. If a {@code run} process cannot carry that out, WriteBlockStuck says so.
 */
public record WriteBlockNote(ServiceId service, ClusterId cluster, BlockState state) {

    /** Returns a note for each service whose passive cluster should have a write block, or may have one. */
    public static List<WriteBlockNote> readAll(FleetView fleet, List<EvenkeelConfig.Service> services) {
        var notes = new ArrayList<WriteBlockNote>();
        for (var service : services) {
            var status = fleet.service(service.id()).orElse(null);
            if (status != null && status.hasWriteBlock()) {
                var passive = status.active().equals(service.primary()) ? service.standby() : service.primary();
                notes.add(new WriteBlockNote(service.id(), passive, requireNonNull(status.writeBlock())));
            }
        }
        return notes;
    }

    /** Returns a headline, and indented lines with the details. */
    public List<String> lines() {
        String unblock = CommandLine.of(new Remedy.Unblock(service));
        String fences = "Evenkeel fences " + cluster + ": writes to the replicated indices of " + service
                + " get HTTP 403 there.";
        return switch (state) {
            case NONE -> List.of();
            case SWITCH ->
                List.of("A switch has blocked " + cluster + ": direct writes to " + service + " get HTTP 403 there.",
                        "  The block stays until you remove it. When all clients have moved: " + unblock);
            case FENCE -> List.of(fences, "  Traffic has left " + cluster + ", so nobody would find those writes.",
                    "  The fence lifts by itself when " + cluster + " works and no application tries to write to it.",
                    "  To see who still tries, or to lift it sooner: " + unblock);
            case RESTORED_FENCE -> List.of(fences,
                    "  The fence was restored, because " + cluster + " accepted a write after it had lifted.",
                    "  It lifts by itself after several minutes in which no application tries to write there.",
                    "  To see who still tries, or to lift it sooner: " + unblock);
            case PAUSED -> List.of(cluster + " may accept writes to " + service + ", although it is passive.",
                    "  Under a hold and in dry run, Evenkeel neither sets nor renews its write block.");
        };
    }
}
