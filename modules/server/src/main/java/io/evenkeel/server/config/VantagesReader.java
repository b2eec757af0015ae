package io.evenkeel.server.config;

import io.evenkeel.core.cluster.Vantage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the vantage points. In a standalone configuration, {@code vantages} lists only the outside agents. */
final class VantagesReader {

    private VantagesReader() {}

    /** Returns all vantage points, beginning with that of the standalone process. */
    static List<Vantage> read(Section root, Optional<Standalone> standalone) {
        var vantages = new ArrayList<>(standalone.map(Standalone::vantage).stream().toList());
        for (var section : root.sections("vantages")) {
            var vantage = new Vantage(name(section, "name"), name(section, "zone"));
            if (standalone.isPresent() && vantage.name().equals(Vantage.THIS_HOST)) {
                section.reportError("name", "is the name of the standalone process itself. List only outside agents");
            }
            vantages.add(vantage);
        }
        if (vantages.isEmpty()) {
            root.reportError("vantages", "must list at least one vantage with name and zone."
                    + " To run everything on one host, add the section: standalone: {}");
        }
        if (standalone.isPresent() && standalone.get().region() == null && vantages.size() > 1) {
            root.section("standalone")
                    .reportError("zone", "must name the Availability Zone of this host, because vantages lists others");
        }
        return List.copyOf(vantages);
    }

    /** Returns the section that may have the signing key of each vantage point. An embedded broker needs none. */
    static Map<String, Section> sectionsByName(Section root, Optional<Standalone> standalone) {
        var sections = new LinkedHashMap<String, Section>();
        if (standalone.isPresent() && !standalone.get().isEmbedded()) {
            sections.put(Vantage.THIS_HOST, root.section("standalone"));
        }
        root.sections("vantages").forEach(section -> sections.put(section.text("name", ""), section));
        return sections;
    }

    private static String name(Section section, String key) {
        return ConfigReader.checked(section, key, section.text(key), value -> new Vantage(value, "z").name(),
                "missing");
    }
}
