package io.evenkeel.events.kafka;

import io.evenkeel.events.file.FileReferences;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;

/**
 * A SASL callback handler for PLAIN and SCRAM that authenticates with the current content of the files that
 * {@code sasl.jaas.config} refers to. Without it, Kafka clients keep the password that they started with. Kafka
 * instantiates it by class name.
 */
public final class ReloadingSaslCallbackHandler implements AuthenticateCallbackHandler {

    private String jaas = "";

    @Override
    public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
        jaas = FileReferences.unresolved(settings, SaslConfigs.SASL_JAAS_CONFIG).orElse(jaas);
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        var options = JaasContext
                .loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(FileReferences.quoted(jaas))))
                .configurationEntries()
                .getFirst()
                .getOptions();
        for (var callback : callbacks) {
            switch (callback) {
                case NameCallback name -> name.setName(String.valueOf(options.get("username")));
                case PasswordCallback password ->
                    password.setPassword(String.valueOf(options.get("password")).toCharArray());
                case ScramExtensionsCallback _ -> {
                    // Extensions are only used for delegation tokens, which do not come from files.
                }
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
