package io.evenkeel.server.config;

import io.evenkeel.channels.Secret;
import io.evenkeel.events.signing.Signer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The locations of the keys with which the pipeline and the agents sign their Kafka records. Either all keys are
 * configured, or none. Each process reads only the keys that it needs, and the methods throw {@link ConfigException} if
 * that fails.
 *
 * @param run the key with which {@code evenkeel run} signs its ticks
 * @param vantages the key of each vantage point, by name
 */
public record SigningKeys(Optional<Secret> run, Map<String, Secret> vantages) {

    private static final String KEY = "signingKey";

    static SigningKeys read(Section kafka, Map<String, Section> vantageSections) {
        var secrets = new SecretReader();
        boolean signed = kafka.has(KEY) || vantageSections.values().stream().anyMatch(section -> section.has(KEY));
        if (!signed) {
            return new SigningKeys(Optional.empty(), Map.of());
        }
        var vantages = new LinkedHashMap<String, Secret>();
        vantageSections.forEach((name, section) -> vantages.put(name, secrets.required(section, KEY)));
        return new SigningKeys(Optional.of(secrets.required(kafka, KEY)), vantages);
    }

    public Optional<Signer> ofRun() {
        return run.map(key -> signer(null, key));
    }

    public Optional<Signer> ofVantage(String name) {
        return Optional.ofNullable(vantages.get(name)).map(key -> signer(name, key));
    }

    /** Returns the signers of the pipeline and of all vantage points. */
    List<Signer> all() {
        var all = new ArrayList<>(ofRun().stream().toList());
        vantages.forEach((name, key) -> all.add(signer(name, key)));
        return all;
    }

    private static Signer signer(@Nullable String vantage, Secret key) {
        try {
            return new Signer(vantage, key.value());
        } catch (IllegalArgumentException | IllegalStateException failed) {
            throw new ConfigException(List.of(KEY + ": " + failed.getMessage()));
        }
    }
}
